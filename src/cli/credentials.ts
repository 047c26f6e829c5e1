/** Keeps tokens and passwords out of the command lines that this program prints. */

/** Flags whose values are secret. */
const SECRET_FLAGS = ['token', 'read-token', 'queue'];
/** Flags whose values are addresses, which may include credentials before an `@`. */
const ADDRESS_FLAGS = ['at', 'otlp-endpoint'];
const MASK = '***';

/** Masks tokens and passwords in the arguments of a command line, so that it can be printed. */
export function maskCredentials(args: readonly string[]): readonly string[] {
  return args.map((arg, index) => {
    // `--token secret`
    const precedingFlag = parseFlagName(args[index - 1] ?? '');
    if (precedingFlag !== undefined && isSecret(precedingFlag, arg)) return MASK;
    // `--token=secret`
    const equalsIndex = arg.indexOf('=');
    const flag = equalsIndex === -1 ? undefined : parseFlagName(arg.slice(0, equalsIndex));
    return flag !== undefined && isSecret(flag, arg) ? `${arg.slice(0, equalsIndex)}=${MASK}` : arg;
  });
}

/** Whether `args` has a secret flag. A stray argument may then be part of the secret, and is not echoed. */
export function hasCredentials(args: readonly string[]): boolean {
  return args.some((arg) => SECRET_FLAGS.includes(parseFlagName(arg.split('=')[0] ?? '') ?? ''));
}

function isSecret(name: string, value: string): boolean {
  return SECRET_FLAGS.includes(name) || (ADDRESS_FLAGS.includes(name) && value.includes('@'));
}

/** Returns a flag's name in kebab case (`read-token` for `--readToken`); `undefined` if `arg` is no flag. */
function parseFlagName(arg: string): string | undefined {
  const [, name] = /^--([^=]+)$/.exec(arg) ?? [];
  return name?.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
