import { badUsage } from './user-error.ts';

/** Precedes operands after `--`, which yargs might otherwise take for flags. No argument of a process can hold it. */
const MARK = '\0';
/** Operands that are paths; all others, such as keys and values, stay as typed. */
const PATH_OPERANDS = ['testcases', 'testcase', 'scenario', 'run', 'history', 'file'];

/** Removes `--` from a command line, and marks the operands after it. */
export function markOperands(args: readonly string[]): string[] {
  const separatorIndex = args.indexOf('--');
  if (separatorIndex === -1) return [...args];
  return [...args.slice(0, separatorIndex), ...args.slice(separatorIndex + 1).map((arg) => MARK + arg)];
}

/** Removes the marks. A path that begins with `-` gets the prefix `./`, so that no other program takes it for a flag. */
export function restoreOperands(flags: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(flags)) {
    const restore = (operand: unknown) =>
      typeof operand === 'string' ? restoreOperand(operand, PATH_OPERANDS.includes(name)) : operand;
    flags[name] = Array.isArray(value) ? value.map(restore) : restore(value);
  }
}

/** Removes the marks from a message of the parser. */
export function removeMarks(text: string): string {
  return text.replaceAll(MARK, '');
}

function restoreOperand(text: string, isPath: boolean): string {
  const word = removeMarks(text);
  return isPath && text !== word && word.startsWith('-') ? `./${word}` : word;
}

/** Operands that take several values. */
const REPEATABLE_OPERANDS = ['_', 'testcases', 'names', 'history', 'args'];

/** Refuses a flag that is given twice. yargs would pass a list of its values. */
export function checkRepeatedFlags(flags: object): true {
  for (const [name, value] of Object.entries(flags)) {
    if (Array.isArray(value) && !REPEATABLE_OPERANDS.includes(name))
      throw badUsage(`--${name} is given ${value.length} times; allowed is once`);
  }
  return true;
}

/** A method of yargs that is missing in its types. */
export interface OptionsSource {
  readonly getOptions: () => unknown;
}

/** The names of all flags of a command, and of its boolean ones. */
export function listFlags(options: unknown): {
  readonly names: readonly string[];
  readonly switches: readonly string[];
} {
  const { key, boolean } = options as {
    readonly key: Readonly<Record<string, unknown>>;
    readonly boolean: readonly string[];
  };
  return { names: Object.keys(key), switches: boolean };
}

/** Refuses odd values of boolean flags, which yargs would read as false. @param names of the boolean flags */
export function checkSwitches(args: readonly string[], names: readonly string[]): void {
  for (const arg of args) {
    const [, flag = '', name = '', value] = /^(--(?:no-)?([^=]+))=(.*)$/s.exec(arg) ?? [];
    if (value !== undefined && names.includes(name) && !['true', 'false'].includes(value))
      throw badUsage(`${flag} is '${value}'; allowed: ${flag} alone, or with true or false`);
  }
}

/** Replaces the operand `-`, which yargs would drop. After `--absent` and `--initial` it is a value. */
export function nameStandardInput(args: readonly string[]): readonly string[] {
  if (args[0] !== 'check') return args;
  return args.map((arg, i) =>
    arg === '-' && !/^--(absent|initial)$/.test(args[i - 1] ?? '') ? STANDARD_INPUT : arg,
  );
}

/** Stands for the operand `-` while yargs parses. */
export const STANDARD_INPUT = '/dev/stdin';
