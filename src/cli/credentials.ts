/** Keeps tokens and passwords out of the command lines that this program prints. */

/** Flags whose values are secret. */
const SECRET_FLAGS = ['token', 'read-token', 'queue'];
/** Flags whose values are addresses, which may hold a password before an @. */
const ADDRESS_FLAGS = ['at', 'otlp-endpoint'];
const MASK = '***';

/** Masks tokens and passwords in the arguments of a command line, so that it can be printed. */
export function maskCredentials(args: readonly string[]): readonly string[] {
  return args.map((word, index) => {
    // `--token secret`
    const precedingFlag = parseFlagName(args[index - 1] ?? '');
    if (precedingFlag !== undefined && isSecret(precedingFlag, word)) return MASK;
    // `--token=secret`
    const equalsIndex = word.indexOf('=');
    const flag = equalsIndex === -1 ? undefined : parseFlagName(word.slice(0, equalsIndex));
    return flag !== undefined && isSecret(flag, word) ? `${word.slice(0, equalsIndex)}=${MASK}` : word;
  });
}

/** Whether a secret flag is given. An unexpected argument may then be a part of its value. */
export function hasCredentials(args: readonly string[]): boolean {
  return args.some((word) => SECRET_FLAGS.includes(parseFlagName(word.split('=')[0] ?? '') ?? ''));
}

function isSecret(name: string, value: string): boolean {
  return SECRET_FLAGS.includes(name) || (ADDRESS_FLAGS.includes(name) && value.includes('@'));
}

/** `--read-token` and `--readToken`, which the parser treats alike, as `read-token`; undefined if it is not a flag. */
function parseFlagName(word: string): string | undefined {
  const [, name] = /^--([^=]+)$/.exec(word) ?? [];
  return name?.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
