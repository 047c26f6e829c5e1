/** Which keys a command of Redis reads and writes. `@ioredis/commands` has the output of its `COMMAND`. */
import { exists, getKeyIndexes, hasFlag } from '@ioredis/commands';
import { cut } from '../../../base/lib/readable-text.ts';
import type { Command, DataAccess, ExchangeRole, Meaning } from './exchange.ts';
import { MASK, MAX_TEXT_LENGTH, toLine } from './values.ts';

/** They may use keys that they do not name. */
const SCRIPT_NAME = /^(?:EVAL|FCALL|SORT)/;
/** They write their first key, and read the others. */
const COMBINING_NAME = /STORE$|^(?:PFMERGE|BITOP)$/;
const DATALESS_NAME =
  /^(?:MULTI|EXEC|DISCARD|(?:UN)?WATCH|TIME|ECHO|WAIT|WAITAOF|S?PUBLISH|[PS]?(?:UN)?SUBSCRIBE)$/;
const SETUP_NAME = /^(?:AUTH|HELLO|CLIENT|SELECT|INFO|PING|QUIT|COMMAND|CONFIG|ACL|READONLY|RESET|SCRIPT)$/;
const ROLES = new Map<string, ExchangeRole>([
  ['MULTI', 'begin'],
  ['EXEC', 'commit'],
  ['DISCARD', 'rollback'],
]);
const MEANINGS: readonly (readonly [name: RegExp, Meaning])[] = [
  [/^(?:SET|P?SETEX)$/, { verb: 'set' }],
  [/^(?:DEL|UNLINK|HDEL|SREM|ZREM)$/, { verb: 'delete' }],
  [/^EXISTS$/, { aggregate: 'exists' }],
];
const BLOCKING_NAME = /^(?:B[LRZ]\w*(?:POP|MOVE)\w*|WAIT|WAITAOF)$/;
/** Their second argument is the only field of a hash that they touch. */
const FIELD_NAME = /^H(?:GET|EXISTS|SET|SETNX|INCRBY|INCRBYFLOAT)$/;
/** After such a word come passwords. */
const SECRET_WORD = /^(?:AUTH2?|SETUSER|requirepass|masterauth)$/i;
/** Limits within a summary. */
const MAX_WORD_LENGTH = 100;
const MAX_SCRIPT_LENGTH = 30;

interface Keys {
  readonly reads?: readonly string[];
  readonly writes?: readonly string[];
  readonly isOpaque?: boolean;
}

function findKeys(name: string, args: string[]): Keys {
  // These commands of RedisJSON use their key as the plain ones do.
  if (/^JSON\.(?:GET|SET|DEL)$/.test(name)) return findKeys(name.slice('JSON.'.length), args.slice(0, 1));
  const id = name.toLowerCase();
  if (id in Object.prototype || !exists(id)) return { isOpaque: true };
  // The library trusts an argument that counts keys, however large it is.
  const bounded = args.map((word) => (Number(word) > args.length ? args.length : word));
  const keys = getKeyIndexes(id, bounded).flatMap((index) => args[index] ?? []);
  const isOpaque = keys.length === 0 || SCRIPT_NAME.test(name);
  const isPlainSort = name === 'SORT' && !args.some((word) => /^store$/i.test(word));
  if (hasFlag(id, 'readonly') || isPlainSort) return { reads: keys, isOpaque };
  if (COMBINING_NAME.test(name)) return { reads: keys.slice(1), writes: keys.slice(0, 1), isOpaque };
  if (hasFlag(id, 'write')) return { writes: keys, isOpaque };
  return SCRIPT_NAME.test(name) ? { reads: keys, writes: keys, isOpaque } : { isOpaque: true };
}

/** @param words the name of the command, and its arguments */
export function describeRedisCommand(words: readonly string[]): Command {
  const name = words[0]?.toUpperCase() ?? '';
  const isSetup = SETUP_NAME.test(name);
  const secretIndex = isSetup || name === 'MIGRATE' ? words.findIndex((word) => SECRET_WORD.test(word)) : -1;
  const args = words.map((word, index) => (secretIndex >= 0 && index > secretIndex ? MASK : word)).slice(1);
  const keys = isSetup || DATALESS_NAME.test(name) ? {} : findKeys(name, args);
  const field = FIELD_NAME.test(name) && args.length <= 3 ? args[1] : undefined;
  const toAccess = (key: string): DataAccess => ({
    name: key,
    where: field === undefined ? [] : [['field', field]],
  });
  const [reads, writes] = [keys.reads?.map(toAccess) ?? [], keys.writes?.map(toAccess) ?? []];
  const quote = (word: string): string => (/^[^\s"]+$/.test(word) ? word : JSON.stringify(word));
  const key = (writes[0] ?? reads[0])?.name;
  const isBlocking =
    BLOCKING_NAME.test(name) || (name.startsWith('XREAD') && args.some((word) => /^block$/i.test(word)));
  return {
    role: isSetup ? 'setup' : (ROLES.get(name) ?? 'command'),
    text: cut([name, ...args.map(quote)].join(' '), MAX_TEXT_LENGTH),
    parameters: args,
    summary: toLine(
      [
        name,
        ...args.map((word, index) =>
          quote(cut(word, index === 0 && name.startsWith('EVAL') ? MAX_SCRIPT_LENGTH : MAX_WORD_LENGTH)),
        ),
      ].join(' '),
    ),
    // A part of a key that has a digit is probably an ID.
    shape:
      key === undefined
        ? name
        : `${name} ${key.replaceAll(/[\w-]+/g, (part) => (/\d/.test(part) ? '?' : part))}`,
    reads,
    writes,
    ...MEANINGS.find(([names]) => names.test(name))?.[1],
    ...(keys.isOpaque && { isOpaque: true }),
    expects: isBlocking ? 'event' : 'reply',
  };
}
