import { CommandError, syntaxError } from '../data/command-error.ts';
import { addDecimals, readDecimal } from '../data/long-double.ts';
import { pickOne, pickSeveral } from '../data/sample.ts';
import { Collection, OK, type Reply } from '../protocol/reply.ts';
import { readInteger, readPairs } from './arguments.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { addInteger, readBigInteger } from './counters.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';

/** The Redis commands for hashes. */
export const HASH_COMMANDS: CommandTable = {
  hset: minArgs(3, WRITE, setFields),
  hmset: minArgs(3, WRITE, (context, args) => {
    setFields(context, args);
    return OK;
  }),
  hsetnx: exactArgs(3, WRITE, ({ db }, [key, field, value]) => {
    const hash = db.getHash(key) ?? new Map<string, string>();
    if (hash.has(field)) return 0;
    db.setKeepingTtl(key, hash.set(field, value));
    return 1;
  }),
  hget: exactArgs(2, READ, ({ db }, [key, field]) => db.getHash(key)?.get(field) ?? null),
  hmget: minArgs(2, READ, ({ db }, [key, ...fields]) => {
    const hash = db.getHash(key);
    return fields.map((field) => hash?.get(field) ?? null);
  }),
  hgetall: exactArgs(1, READ, ({ db }, [key]) => new Collection('map', [...(db.getHash(key) ?? [])].flat())),
  hkeys: exactArgs(1, READ, ({ db }, [key]) => [...(db.getHash(key)?.keys() ?? [])]),
  hvals: exactArgs(1, READ, ({ db }, [key]) => [...(db.getHash(key)?.values() ?? [])]),
  hlen: exactArgs(1, READ, ({ db }, [key]) => db.getHash(key)?.size ?? 0),
  hexists: exactArgs(2, READ, ({ db }, [key, field]) => (db.getHash(key)?.has(field) ? 1 : 0)),
  hstrlen: exactArgs(2, READ, ({ db }, [key, field]) => db.getHash(key)?.get(field)?.length ?? 0),
  hdel: minArgs(2, WRITE, ({ db }, [key, ...fields]) => {
    const hash = db.getHash(key);
    const deletedCount = fields.filter((field) => hash?.delete(field)).length;
    if (hash !== undefined && deletedCount > 0) db.setKeepingTtl(key, hash);
    return deletedCount;
  }),
  hincrby: exactArgs(3, WRITE, ({ db }, [key, field, amount]) => {
    const increment = readBigInteger(amount);
    const hash = db.getHash(key) ?? new Map<string, string>();
    const sum = addInteger(
      hash.get(field),
      increment,
      () => new CommandError('ERR hash value is not an integer'),
    );
    db.setKeepingTtl(key, hash.set(field, `${sum}`));
    return sum;
  }),
  hincrbyfloat: exactArgs(3, WRITE, ({ db }, [key, field, amount]) => {
    const increment = readDecimal(amount, 'ERR value is not a valid float');
    if (increment === 'infinity') throw new CommandError('ERR value is NaN or Infinity');
    const hash = db.getHash(key) ?? new Map<string, string>();
    const sum = addDecimals(readDecimal(hash.get(field) ?? '0', 'ERR hash value is not a float'), increment);
    db.setKeepingTtl(key, hash.set(field, sum));
    return sum;
  }),
  hrandfield: minArgs(1, READ, pickFields),
};

/** HSET key field value [field value ...]. Returns the number of new fields. */
function setFields({ db, name }: CommandContext, [key, ...args]: readonly [string, ...string[]]): number {
  const pairs = readPairs(args, name);
  const hash = db.getHash(key) ?? new Map<string, string>();
  const previousSize = hash.size;
  for (const [field, value] of pairs) hash.set(field, value);
  db.setKeepingTtl(key, hash);
  return hash.size - previousSize;
}

/** HRANDFIELD key [count [WITHVALUES]] */
function pickFields(
  { db, client }: CommandContext,
  [key, count, ...args]: readonly [string, ...string[]],
): Reply {
  if (count === undefined) {
    const hash = db.getHash(key);
    return pickOne(hash?.keys() ?? [], hash?.size ?? 0) ?? null;
  }
  const sampleSize = readInteger(count);
  const [option, ...more] = args;
  if (more.length > 0 || (option !== undefined && option.toUpperCase() !== 'WITHVALUES')) throw syntaxError();
  const fields = pickSeveral(db.getHash(key) ?? [], sampleSize);
  if (option === undefined) return fields.map(([field]) => field);
  // RESP3 has pairs of field and value, and RESP2 a flat list.
  return client.respVersion === 3 ? fields : fields.flat();
}
