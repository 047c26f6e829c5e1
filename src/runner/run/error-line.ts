import type { ErrorFacts } from '../../systems/sandbox/custom-protocol-error.ts';

/** Such as `TypeError: no name`. Node prints the line of source that has thrown before it. */
const NAMED_ERROR = /^(?:[\w.$]*(?:Error|Exception)\b[^:\n]*|panic): .*$/m;
const ANY_ERROR = /^.*(?:Error|Exception|panic|FATAL)\b.*$/m;
const STACK_FRAME = /\(([^()\n]+:\d+):\d+\)$/m;

/** Returns the line of a program's last output that says why it ended. */
export function findErrorLine(output: string): string | undefined {
  return (NAMED_ERROR.exec(output) ?? ANY_ERROR.exec(output))?.[0].trim();
}

/** Returns `file:line` of an error. For a command, that is the first frame of the stack that it has printed. */
export function findErrorSource({ place, errorOutput = '' }: ErrorFacts): string | undefined {
  return toFileAndLine(place) ?? STACK_FRAME.exec(errorOutput)?.[1];
}

/** Drops the column of a source position. Undefined if the position has no line. */
export function toFileAndLine(place = ''): string | undefined {
  return /^(.+?:\d+)(?::\d+)?$/.exec(place)?.[1];
}
