/** Workarounds for the quirks of yargs, which `command-line.ts` applies before and after parsing. */
import { badUsage } from '../base/os/user-error.ts';

/** Prefix for operands after `--`, so that yargs does not parse them as flags. No real argument has a NUL. */
const OPERAND_MARK = '\0';
/** Operands that are paths. All others, such as keys and values, are passed on exactly as typed. */
const PATH_OPERANDS = ['testcases', 'testcase', 'scenario', 'run', 'history', 'file'];
/** Operands that take several values. */
const REPEATABLE_OPERANDS = ['_', 'testcases', 'names', 'history', 'args'];
/** Placeholder for the operand `-`, which yargs would drop. */
export const STANDARD_INPUT = '/dev/stdin';

/** The value of `put` that stands for standard input: a `-`, unless it follows `--`. */
export const PIPED_VALUE = `${OPERAND_MARK}-${OPERAND_MARK}`;

/** The commands whose operands are keys and values. `-` is one of those too. */
const KEY_COMMANDS = ['get', 'put', 'delete', 'list', 'watch'];

/** Removes `--` from the arguments, and prefixes each operand after it with `OPERAND_MARK`. */
export function markOperands(typedArgs: readonly string[]): string[] {
  const commandIndex = typedArgs[0] === 'store' ? 1 : 0;
  const takesKeys = KEY_COMMANDS.includes(typedArgs[commandIndex] ?? '');
  const separatorIndex = typedArgs.includes('--') ? typedArgs.indexOf('--') : typedArgs.length;
  const mark = (arg: string, index: number): string => {
    if (takesKeys && arg === '-') return PIPED_VALUE;
    // yargs takes a last operand `help` for `--help`, which is right only just after the command.
    return takesKeys && arg === 'help' && index > commandIndex + 1 ? OPERAND_MARK + arg : arg;
  };
  return [
    ...typedArgs.slice(0, separatorIndex).map(mark),
    ...typedArgs.slice(separatorIndex + 1).map((arg) => OPERAND_MARK + arg),
  ];
}

/**
 * Undoes `markOperands` in the parsed flags, in place. A marked path that starts with `-` is prefixed with
 * `./`, so that other programs do not mistake it for a flag.
 */
export function restoreOperands(flags: Record<string, unknown>): void {
  for (const [name, value] of Object.entries(flags)) {
    if (name === 'value' && value === PIPED_VALUE) continue;
    const restore = (operand: unknown) =>
      typeof operand === 'string' ? restoreOperand(operand, PATH_OPERANDS.includes(name)) : operand;
    flags[name] = Array.isArray(value) ? value.map(restore) : restore(value);
  }
}

/** Removes every `OPERAND_MARK` from `text`, such as an error message from yargs. */
export function removeOperandMarks(text: string): string {
  return text.replaceAll(OPERAND_MARK, '');
}

function restoreOperand(text: string, isPath: boolean): string {
  const operand = removeOperandMarks(text);
  const wasMarked = text !== operand;
  return isPath && wasMarked && operand.startsWith('-') ? `./${operand}` : operand;
}

/** Throws if a flag is repeated, which yargs would turn into an array. Returns `true` for `yargs.check`. */
export function checkRepeatedFlags(flags: object): true {
  for (const [name, value] of Object.entries(flags)) {
    if (Array.isArray(value) && !REPEATABLE_OPERANDS.includes(name) && name !== 'set')
      throw badUsage(`--${name} is given ${value.length} times; give it only once`);
  }
  return true;
}

/** The flags that the current command accepts. yargs has this table, but its type declarations omit it. */
export interface FlagTable {
  /** All flags, by name. */
  readonly key: Readonly<Record<string, unknown>>;
  /** The names of the boolean flags. */
  readonly boolean: readonly string[];
}

/** Throws if a boolean flag has a value other than `true` or `false`. yargs would read it as false. */
export function checkSwitches(args: readonly string[], switchNames: readonly string[]): void {
  for (const arg of args) {
    // Matches `--name=value` and `--no-name=value`. `flag` is everything before the `=`.
    const [, flag = '', name = '', value] = /^(--(?:no-)?([^=]+))=(.*)$/s.exec(arg) ?? [];
    if (value !== undefined && switchNames.includes(name) && !['true', 'false'].includes(value))
      throw badUsage(`${flag} is '${value}'; allowed: ${flag} alone, or with true or false`);
  }
}

/** Throws if `--no-` stands before a flag that takes a value. yargs would give the command `false` for that value. */
export function checkNegations(flags: Readonly<Record<string, unknown>>, table: FlagTable): void {
  for (const name of Object.keys(table.key))
    if (!table.boolean.includes(name) && [flags[name]].flat().includes(false))
      throw badUsage(
        `there is no flag --no-${name}, because --${name} takes a value; give one, or leave it out`,
      );
}

/** For commands that take a pipe, replaces each `-` with `STANDARD_INPUT`, unless it is the value of a flag. */
export function replaceDashWithStdin(args: readonly string[]): readonly string[] {
  const command = args[0] === 'store' ? args[1] : args[0];
  if (!['check', 'snapshot', 'restore'].includes(command ?? '')) return args;
  return args.map((arg, i) =>
    arg === '-' && !/^--(absent|initial|token|cluster|data)$/.test(args[i - 1] ?? '') ? STANDARD_INPUT : arg,
  );
}
