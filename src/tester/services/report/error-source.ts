import type { ErrorFacts } from '../../../systems/sandbox/custom-protocol-error.ts';

const STACK_FRAME = /\(([^()\n]+:\d+):\d+\)$/m;

/** Returns `file:line` of an error. For a command, that is the first frame of the stack that it has printed. */
export function findErrorSource({ place, errorOutput = '' }: ErrorFacts): string | undefined {
  return toFileAndLine(place) ?? STACK_FRAME.exec(errorOutput)?.[1];
}

/** Drops the column of a source position. Undefined if the position has no line. */
export function toFileAndLine(place = ''): string | undefined {
  return /^(.+?:\d+)(?::\d+)?$/.exec(place)?.[1];
}
