import { CommandError } from '../data/command-error.ts';
import { readInteger } from './arguments.ts';
import type { CommandContext } from './command.ts';

/** Redis stores times as signed 64-bit integers. */
const TIME_LIMIT_MS = 2 ** 63;

/** The expiry options of SET: seconds (EX) or milliseconds (PX), from now or, with AT, since 1970. */
export type TimeUnit = 'EX' | 'PX' | 'EXAT' | 'PXAT';

export function isTimeUnit(word: string): word is TimeUnit {
  return word === 'EX' || word === 'PX' || word === 'EXAT' || word === 'PXAT';
}

/** Parses an expiry argument into milliseconds since 1970. The result may be in the past. */
export function readExpiry({ now, name }: CommandContext, text: string, unit: TimeUnit): number {
  const value = readInteger(text) * (unit.startsWith('EX') ? 1000 : 1);
  const expiresAtMs = unit.endsWith('AT') ? value : now + value;
  if (Math.abs(value) >= TIME_LIMIT_MS || expiresAtMs >= TIME_LIMIT_MS) throw invalidExpiry(name);
  return expiresAtMs;
}

/** Like `readExpiry`, but rejects an argument of zero or less. */
export function readPositiveExpiry(context: CommandContext, text: string, unit: TimeUnit): number {
  if (readInteger(text) <= 0) throw invalidExpiry(context.name);
  return readExpiry(context, text, unit);
}

function invalidExpiry(name: string): CommandError {
  return new CommandError(`ERR invalid expire time in '${name}' command`);
}
