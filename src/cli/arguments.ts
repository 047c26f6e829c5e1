/** Workarounds for the quirks of yargs, which `command-line.ts` applies before and after parsing. */
import { badUsage } from './user-error.ts';

/**
 * Prefix for operands after `--`, so that yargs does not parse them as flags. A real argument cannot contain
 * NUL.
 */
const OPERAND_MARK = '\0';
/** Operands that are paths. All others, such as keys and values, are passed on exactly as typed. */
const PATH_OPERANDS = ['testcases', 'testcase', 'scenario', 'run', 'history', 'file'];

/** Removes `--` from the arguments, and prefixes each operand after it with `OPERAND_MARK`. */
export function markOperands(args: readonly string[]): string[] {
  const separatorIndex = args.indexOf('--');
  if (separatorIndex === -1) return [...args];
  return [
    ...args.slice(0, separatorIndex),
    ...args.slice(separatorIndex + 1).map((arg) => OPERAND_MARK + arg),
  ];
}

/**
 * Undoes `markOperands` in the parsed flags, in place. A marked path that starts with `-` is prefixed with
 * `./`, so that other programs do not mistake it for a flag.
 */
export function restoreOperands(flags: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(flags)) {
    const restore = (operand: unknown) =>
      typeof operand === 'string' ? restoreOperand(operand, PATH_OPERANDS.includes(name)) : operand;
    flags[name] = Array.isArray(value) ? value.map(restore) : restore(value);
  }
}

/** Removes every `OPERAND_MARK` from `text`, such as an error message from yargs. */
export function removeMarks(text: string): string {
  return text.replaceAll(OPERAND_MARK, '');
}

function restoreOperand(text: string, isPath: boolean): string {
  const operand = removeMarks(text);
  return isPath && text !== operand && operand.startsWith('-') ? `./${operand}` : operand;
}

/** Operands that take several values. */
const REPEATABLE_OPERANDS = ['_', 'testcases', 'names', 'history', 'args'];

/**
 * Throws if a flag is given more than once, which yargs would turn into an array. Returns `true` for
 * `yargs.check`.
 */
export function checkRepeatedFlags(flags: object): true {
  for (const [name, value] of Object.entries(flags)) {
    if (Array.isArray(value) && !REPEATABLE_OPERANDS.includes(name))
      throw badUsage(`--${name} is given ${value.length} times; allowed is once`);
  }
  return true;
}

/** A yargs method that is missing from its type declarations. */
export interface OptionsSource {
  readonly getOptions: () => unknown;
}

/** Extracts the names of all flags, and of the boolean flags (switches), from the result of `getOptions`. */
export function listFlags(options: unknown): {
  readonly names: readonly string[];
  readonly switches: readonly string[];
} {
  const { key: flagsByName, boolean: switches } = options as {
    readonly key: Readonly<Record<string, unknown>>;
    readonly boolean: readonly string[];
  };
  return { names: Object.keys(flagsByName), switches };
}

/**
 * Throws if a boolean flag has a value other than `true` or `false`, which yargs would silently read as
 * false.
 */
export function checkSwitches(args: readonly string[], switchNames: readonly string[]): void {
  for (const arg of args) {
    // Matches `--name=value` and `--no-name=value`. `flag` is everything before the `=`.
    const [, flag = '', name = '', value] = /^(--(?:no-)?([^=]+))=(.*)$/s.exec(arg) ?? [];
    if (value !== undefined && switchNames.includes(name) && !['true', 'false'].includes(value))
      throw badUsage(`${flag} is '${value}'; allowed: ${flag} alone, or with true or false`);
  }
}

/**
 * For `check`, replaces the operand `-`, which yargs would drop, with `STANDARD_INPUT`. A `-` after
 * `--absent` or `--initial` is a flag value and is kept.
 */
export function nameStandardInput(args: readonly string[]): readonly string[] {
  if (args[0] !== 'check') return args;
  return args.map((arg, i) =>
    arg === '-' && !/^--(absent|initial)$/.test(args[i - 1] ?? '') ? STANDARD_INPUT : arg,
  );
}

/** Placeholder for the operand `-`. */
export const STANDARD_INPUT = '/dev/stdin';
