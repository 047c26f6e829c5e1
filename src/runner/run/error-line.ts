/** Such as `TypeError: no name`. Node prints the line of source that has thrown before it. */
const NAMED_ERROR = /^(?:[\w.$]*(?:Error|Exception)\b[^:\n]*|panic): .*$/m;
const ANY_ERROR = /^.*(?:Error|Exception|panic|FATAL)\b.*$/m;

/** Returns the line of a program's last output that says why it ended. */
export function findErrorLine(output: string): string | undefined {
  return (NAMED_ERROR.exec(output) ?? ANY_ERROR.exec(output))?.[0].trim();
}
