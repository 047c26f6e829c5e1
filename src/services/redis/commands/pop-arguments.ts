/** Argument parsing shared by the pop commands for Redis lists and sorted sets. */
import { CommandError, syntaxError } from '../data/command-error.ts';
import { parseDouble, parseInteger } from '../data/numbers.ts';
import { OptionReader } from './arguments.ts';

/** Parses a blocking command's timeout in seconds, and returns it in milliseconds. 0 means no timeout. */
export function readTimeout(text: string): number {
  const seconds = parseDouble(text);
  if (seconds === undefined || !Number.isSafeInteger(Math.ceil(seconds * 1000)))
    throw new CommandError('ERR timeout is not a float or out of range');
  if (seconds < 0) throw new CommandError('ERR timeout is negative');
  return Math.ceil(seconds * 1000);
}

/** Parses `numkeys key [key ...] side [COUNT count]`, the arguments of LMPOP and ZMPOP. */
export function readMultiPop<Side extends string>(
  [numkeys, ...args]: readonly [string, ...string[]],
  sides: readonly Side[],
): { readonly keys: readonly string[]; readonly side: Side; readonly count: number } {
  const { keys, rest } = readKeys(numkeys, args);
  const options = new OptionReader(rest);
  const keyword = options.nextKeyword();
  const side = sides.find((candidate) => candidate === keyword);
  if (side === undefined) throw syntaxError();
  let count: number | undefined;
  while (options.remaining > 0) {
    if (options.nextKeyword() !== 'COUNT' || count !== undefined) throw syntaxError();
    count = parseInteger(options.nextValue()) ?? 0;
    if (count <= 0) throw new CommandError('ERR count should be greater than 0');
  }
  return { keys, side, count: count ?? 1 };
}

/** Splits `args` into the first `numkeys` keys and the rest. */
function readKeys(
  numkeys: string,
  args: readonly string[],
): { readonly keys: readonly string[]; readonly rest: readonly string[] } {
  const count = parseInteger(numkeys) ?? 0;
  if (count <= 0) throw new CommandError('ERR numkeys should be greater than 0');
  if (count > args.length) throw syntaxError();
  return { keys: args.slice(0, count), rest: args.slice(count) };
}
