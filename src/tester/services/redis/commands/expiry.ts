import { CommandError } from '../data/command-error.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, READ, WRITE } from './define-command.ts';
import { readExpiry, type TimeUnit } from './expiry-time.ts';

/** The Redis commands that set, remove or query a key's time to live. */
export const EXPIRY_COMMANDS: CommandTable = {
  expire: minArgs(2, WRITE, (context, args) => expire(context, args, 'EX')),
  pexpire: minArgs(2, WRITE, (context, args) => expire(context, args, 'PX')),
  expireat: minArgs(2, WRITE, (context, args) => expire(context, args, 'EXAT')),
  pexpireat: minArgs(2, WRITE, (context, args) => expire(context, args, 'PXAT')),
  persist: exactArgs(1, WRITE, ({ db }, [key]) => {
    if (db.get(key) === undefined || db.expiryOf(key) === undefined) return 0;
    db.setExpiry(key, undefined);
    return 1;
  }),
  ttl: exactArgs(1, READ, (context, [key]) =>
    queryExpiry(context, key, (expiresAtMs) => roundToSeconds(expiresAtMs - context.now)),
  ),
  pttl: exactArgs(1, READ, (context, [key]) =>
    queryExpiry(context, key, (expiresAtMs) => expiresAtMs - context.now),
  ),
  expiretime: exactArgs(1, READ, (context, [key]) => queryExpiry(context, key, roundToSeconds)),
  pexpiretime: exactArgs(1, READ, (context, [key]) =>
    queryExpiry(context, key, (expiresAtMs) => expiresAtMs),
  ),
};

/** EXPIRE key time [NX | XX | GT | LT], and its variants. Returns 1 if the expiry was applied, or else 0. */
function expire(
  context: CommandContext,
  [key, time, ...options]: readonly [string, string, ...string[]],
  unit: TimeUnit,
): number {
  const { db, now } = context;
  const conditions = readConditions(options);
  const expiresAtMs = readExpiry(context, time, unit);
  if (db.get(key) === undefined) return 0;
  // For GT and LT, a key without a TTL counts as expiring infinitely late.
  const currentExpiresAtMs = db.expiryOf(key) ?? Number.POSITIVE_INFINITY;
  const hasExpiry = currentExpiresAtMs !== Number.POSITIVE_INFINITY;
  if (conditions.has('NX') && hasExpiry) return 0;
  if (conditions.has('XX') && !hasExpiry) return 0;
  if (conditions.has('GT') && expiresAtMs <= currentExpiresAtMs) return 0;
  if (conditions.has('LT') && expiresAtMs >= currentExpiresAtMs) return 0;
  if (expiresAtMs <= now) db.delete(key);
  else db.setExpiry(key, expiresAtMs);
  return 1;
}

function readConditions(options: readonly string[]): ReadonlySet<string> {
  const conditions = new Set(options.map((option) => option.toUpperCase()));
  const invalidOption = options.find((option) => !['NX', 'XX', 'GT', 'LT'].includes(option.toUpperCase()));
  if (invalidOption !== undefined) throw new CommandError(`ERR Unsupported option ${invalidOption}`);
  if (conditions.has('NX') && conditions.size > 1)
    throw new CommandError('ERR NX and XX, GT or LT options at the same time are not compatible');
  if (conditions.has('GT') && conditions.has('LT'))
    throw new CommandError('ERR GT and LT options at the same time are not compatible');
  return conditions;
}

/** Returns the converted expiry time or, as in Redis, -2 for a missing key and -1 for one without a TTL. */
function queryExpiry({ db }: CommandContext, key: string, convert: (expiresAtMs: number) => number): number {
  if (db.get(key) === undefined) return -2;
  const expiresAtMs = db.expiryOf(key);
  return expiresAtMs === undefined ? -1 : convert(expiresAtMs);
}

function roundToSeconds(milliseconds: number): number {
  return Math.floor((milliseconds + 500) / 1000);
}
