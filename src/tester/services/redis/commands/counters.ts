import { CommandError, notInteger } from '../data/command-error.ts';
import { addDecimals, readDecimal } from '../data/long-double.ts';
import { isInteger64, parseBigInteger } from '../data/numbers.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, WRITE } from './define-command.ts';

/** The Redis commands that increment or decrement a number stored as a string. */
export const COUNTER_COMMANDS: CommandTable = {
  incr: exactArgs(1, WRITE, (context, [key]) => increment(context, key, 1n)),
  decr: exactArgs(1, WRITE, (context, [key]) => increment(context, key, -1n)),
  incrby: exactArgs(2, WRITE, (context, [key, amount]) => increment(context, key, readBigInteger(amount))),
  decrby: exactArgs(2, WRITE, (context, [key, amount]) => {
    const decrement = readBigInteger(amount);
    if (!isInteger64(-decrement)) throw new CommandError('ERR decrement would overflow');
    return increment(context, key, -decrement);
  }),
  incrbyfloat: exactArgs(2, WRITE, ({ db }, [key, amount]) => {
    const errorMessage = 'ERR value is not a valid float';
    const sum = addDecimals(
      readDecimal(db.getString(key) ?? '0', errorMessage),
      readDecimal(amount, errorMessage),
    );
    db.setKeepingTtl(key, sum);
    return sum;
  }),
};

function increment({ db }: CommandContext, key: string, amount: bigint): bigint {
  const sum = addInteger(db.getString(key), amount, notInteger);
  db.setKeepingTtl(key, `${sum}`);
  return sum;
}

/** Adds `amount` to a stored 64-bit integer, treating a missing value as 0. Throws on overflow. */
export function addInteger(
  oldValue: string | undefined,
  amount: bigint,
  createParseError: () => CommandError,
): bigint {
  const value = oldValue === undefined ? 0n : parseBigInteger(oldValue);
  if (value === undefined) throw createParseError();
  if (!isInteger64(value + amount)) throw new CommandError('ERR increment or decrement would overflow');
  return value + amount;
}

export function readBigInteger(text: string): bigint {
  const value = parseBigInteger(text);
  if (value === undefined) throw notInteger();
  return value;
}
