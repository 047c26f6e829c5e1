const CAUSE_PATTERN = /(?:error|exception)\b|\b(?:fatal|panic|panicked|emerg|assertion)\b/i;

/**
 * Whether a line of a program's output may say why the program has ended. The frames of a stack trace are indented, and
 * do not count even if they have such a word in a name.
 */
export function isCauseLine(line: string): boolean {
  return /^\S/.test(line) && CAUSE_PATTERN.test(line);
}
