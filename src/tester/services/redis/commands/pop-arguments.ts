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

/** A request to pop up to `count` items from one side of the first non-empty key. */
export type MultiPop<Side> = {
  readonly keys: readonly string[];
  readonly side: Side;
  readonly count: number;
};

/** Parses `numkeys key [key ...] side [COUNT count]`, the arguments of LMPOP and ZMPOP. */
export function readMultiPop<Side extends string>(
  [numkeys, ...args]: readonly [string, ...string[]],
  sides: readonly Side[],
): MultiPop<Side> {
  const keyCount = parseInteger(numkeys) ?? 0;
  if (keyCount <= 0) throw new CommandError('ERR numkeys should be greater than 0');
  // With too few keys, no side is left to read, which is a syntax error.
  const options = new OptionReader(args.slice(keyCount));
  const keyword = options.nextKeyword();
  const side = sides.find((candidate) => candidate.toUpperCase() === keyword);
  if (side === undefined) throw syntaxError();
  let count: number | undefined;
  while (options.remaining > 0) {
    if (options.nextKeyword() !== 'COUNT' || count !== undefined) throw syntaxError();
    count = parseInteger(options.nextValue()) ?? 0;
    if (count <= 0) throw new CommandError('ERR count should be greater than 0');
  }
  return { keys: args.slice(0, keyCount), side, count: count ?? 1 };
}
