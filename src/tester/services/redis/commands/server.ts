import { syntaxError } from '../data/command-error.ts';
import type { Database } from '../data/database.ts';
import { createGlob } from '../data/glob.ts';
import { Collection, OK, VerbatimText } from '../protocol/reply.ts';
import { MAX_BULK_LENGTH } from '../protocol/request-parser.ts';
import { readInteger } from './arguments.ts';
import type { CommandTable } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS, READ, WRITE } from './define-command.ts';
import { getEncoding } from './encoding.ts';
import { formatInfo } from './info.ts';

/** The settings that CONFIG GET reports. CONFIG SET is not supported. */
const CONFIGURATION: Readonly<Record<string, string>> = {
  appendonly: 'no',
  databases: '16',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  'notify-keyspace-events': '',
  'proto-max-bulk-len': `${MAX_BULK_LENGTH}`,
  save: '',
  timeout: '0',
};

/** The Redis commands for administration and introspection. */
export const SERVER_COMMANDS: CommandTable = {
  dbsize: exactArgs(0, READ, ({ db }) => db.size),
  flushdb: minArgs(0, WRITE, ({ db }, options) => flush([db], options)),
  flushall: minArgs(0, WRITE, ({ server }, options) => flush(server.keyspace.databases, options)),
  swapdb: exactArgs(2, WRITE, ({ server }, [first, second]) => {
    const firstIndex = readInteger(first, 'ERR invalid first DB index');
    const secondIndex = readInteger(second, 'ERR invalid second DB index');
    const firstDb = server.keyspace.select(firstIndex);
    const secondDb = server.keyspace.select(secondIndex);
    if (firstDb !== secondDb) firstDb.swap(secondDb);
    return OK;
  }),
  time: exactArgs(0, NO_FLAGS, ({ now }) => [`${Math.floor(now / 1000)}`, `${(now % 1000) * 1000}`]),
  info: minArgs(0, NO_FLAGS, ({ server }, sections) => new VerbatimText(formatInfo(server, sections))),
  'config|get': minArgs(1, NO_FLAGS, (_context, patterns) => {
    const globs = patterns.map((pattern) => createGlob(pattern.toLowerCase()));
    const matchingEntries = Object.entries(CONFIGURATION).filter(([name]) =>
      globs.some((matches) => matches(name)),
    );
    return new Collection('map', matchingEntries.flat());
  }),
  'config|resetstat': exactArgs(0, NO_FLAGS, () => OK),
  'object|encoding': exactArgs(1, READ, ({ db }, [key]) => {
    const value = db.get(key);
    return value === undefined ? null : getEncoding(value);
  }),
  'object|refcount': exactArgs(1, READ, ({ db }, [key]) => (db.get(key) === undefined ? null : 1)),
};

/** FLUSHDB or FLUSHALL. The options SYNC and ASYNC are accepted and ignored. */
function flush(databases: readonly Database[], options: readonly string[]) {
  if (options.length > 1 || !/^(a?sync)?$/i.test(options[0] ?? '')) throw syntaxError();
  for (const database of databases) database.clear();
  return OK;
}
