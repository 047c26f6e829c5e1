import { removeTerminalCodes } from '../../base/lib/terminal-codes.ts';
import type { ErrorFacts } from '../../systems/sandbox/custom-protocol-error.ts';

/** Such as `TypeError: no name`. Node prints the line of source that has thrown before it. */
const NAMED_ERROR = /^(?:[\w.$]*(?:Error|Exception)\b[^:\n]*|panic): .*$/m;
const ANY_ERROR = /^.*(?:Error|Exception|panic|FATAL)\b.*$/m;
const JSON_MESSAGE = /"(?:message|msg|error)": ?"((?:[^"\\]|\\.)*)"/;
const STACK_FRAME = /\(([^()\n]+:\d+):\d+\)$/m;

/** Returns the first error in a program's last output, which says why it ended. Accepted keys of `explore` contain it as it is. */
export function findErrorLine(output: string): string | undefined {
  return (NAMED_ERROR.exec(output) ?? ANY_ERROR.exec(output))?.[0].trim();
}

/** Returns the last error in a log, since a program has survived the earlier ones. A line may be a record in JSON. */
export function findLastError(log: readonly string[]): string | undefined {
  const lines = removeTerminalCodes(log.join('\n'))
    .split('\n')
    .filter((line) => !/^\s+at /.test(line))
    .map((line) => {
      const message =
        line.startsWith('{') && /"err|"level":[56]0/i.test(line) ? JSON_MESSAGE.exec(line) : null;
      return message === null ? line : `Error: ${message[1]?.replaceAll(/\\n.*|\\(.)/g, '$1')}`;
    });
  return findErrorLine(lines.reverse().join('\n'));
}

/** Returns `file:line` of an error. For a command, that is the first frame of the stack that it has printed. */
export function findErrorSource({ place, errorOutput = '' }: ErrorFacts): string | undefined {
  return toFileAndLine(place) ?? STACK_FRAME.exec(errorOutput)?.[1];
}

/** Drops the column of a source position. Undefined if the position has no line. */
export function toFileAndLine(place = ''): string | undefined {
  return /^(.+?:\d+)(?::\d+)?$/.exec(place)?.[1];
}
