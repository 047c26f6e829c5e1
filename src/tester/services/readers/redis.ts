/** Reads the keys of Redis, as one table for each shape of key. Source: its "Serialization protocol". */

import { isUtf8 } from 'node:buffer';
import { addValue, type Row, SOON_MS, toKeyShape, toRow } from '../traffic/stored-data.ts';
import { formatBytes } from '../traffic/values.ts';
import { dropInternalFields, findQueuePrefix, isBookkeeping } from './bullmq.ts';
import { MAX_SMALL_ROWS, type StoredTable, type StoreReader } from './reader.ts';
import { type Account, StoreError, type Wire } from './wire.ts';

type Reply = string | null | readonly Reply[];

interface StoredKey {
  readonly key: string;
  readonly type: string;
  /** It is -1 if the key does not expire. */
  readonly lifeMs: number;
  readonly value: Reply;
}

const READ_COMMANDS: Readonly<Record<string, (key: string) => readonly string[]>> = {
  string: (key) => ['GET', key],
  hash: (key) => ['HGETALL', key],
  list: (key) => ['LRANGE', key, '0', '-1'],
  set: (key) => ['SMEMBERS', key],
  zset: (key) => ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
  stream: (key) => ['XRANGE', key, '-', '+'],
  'ReJSON-RL': (key) => ['JSON.GET', key],
};

export function openRedis(connect: () => Wire, { greetings }: Account): StoreReader {
  const wire = connect();
  const sent = greetings.map((bytes) => bytes.toString('latin1')).join('');
  // The application's own password, from AUTH or HELLO: all arguments up to the next command or option.
  const [, login] = /\r\nauth\r\n((?:\$\d+\r\n(?!setname\r).*\r\n){1,2})/i.exec(sent) ?? [];
  if (login !== undefined)
    call(wire, [['AUTH', ...login.split('\r\n').filter((_, index) => index % 2 === 1)]]);
  return {
    listTables(since) {
      const [keyspace] = call(wire, [['INFO', 'keyspace']]);
      // Only servers that have HPTTL count such hashes. The second name is that of Valkey.
      const hasExpiringFields = /(?:subexpiry|keys_with_volatile_items)=[1-9]/.test(`${keyspace}`);
      return [...`${keyspace}`.matchAll(/^db(\d+):(?:keys=(\d+))?/gm)].flatMap(([, database = '', count]) => {
        if (database !== '0') call(wire, [['SELECT', database]]);
        const earlier = since?.tables.filter((table) => table.database === database) ?? [];
        const large = earlier.filter((table) => getKeys(table).size > MAX_SMALL_ROWS);
        const small = earlier.flatMap((table) => (large.includes(table) ? [] : [...getKeys(table).keys()]));
        if (since !== undefined && large.length > 0 && !hasExpiringFields) {
          const keys = [...new Set([...since.keys, ...small])];
          const tables = toTables(database, keys, readKeys(wire, keys), large);
          // Otherwise keys have expired, or have been written by something else.
          if (tables.reduce((sum, table) => sum + getKeys(table).size, 0) === Number(count)) return tables;
        }
        const keys = call(wire, [['KEYS', '*']])
          .flat()
          .map(String);
        const found = readKeys(wire, keys);
        return toTables(database, keys, hasExpiringFields ? splitHashes(wire, found) : found, []);
      });
    },
    readRecords: (wanted) => wanted.map((table) => [...getKeys(table).values()].flat()),
    close: () => wire.write(Buffer.from(encode(['QUIT']))),
  };
}

/** The records of each key. They are read together with the list of tables. */
const contents = new WeakMap<StoredTable, Map<string, readonly string[]>>();

function getKeys(table: StoredTable | undefined): Map<string, readonly string[]> {
  return (table && contents.get(table)) ?? new Map();
}

/** @param kept tables whose other keys are as they were. They are not changed */
function toTables(
  database: string,
  keys: readonly string[],
  found: readonly StoredKey[],
  kept: readonly StoredTable[],
): readonly StoredTable[] {
  const tables = new Map(kept.map((table) => [table.path, table]));
  const edit = ({
    schema,
    rawType,
  }: Pick<StoredTable, 'schema' | 'rawType'>): Map<string, readonly string[]> => {
    const path = `${database} ${schema.lifetime} ${schema.name}`;
    const old = tables.get(path);
    if (old !== undefined && !kept.includes(old)) return getKeys(old);
    const table = { schema, rawType, database, scope: database, path, toRow: parseRecord };
    tables.set(path, table);
    contents.set(table, new Map(getKeys(old)));
    return getKeys(table);
  };
  for (const table of kept) for (const key of keys) if (getKeys(table).has(key)) edit(table).delete(key);
  const queues = found.flatMap(({ key, value }) => findQueuePrefix(key, value) ?? []);
  for (const { key, type, lifeMs, value } of found) {
    const queue = queues.find((prefix) => key.startsWith(prefix));
    const expiring = lifeMs > SOON_MS ? 'expires-late' : 'expires-soon';
    const lifetime = lifeMs === -1 ? type === 'string' && 'maybe-cached' : expiring;
    const table = edit({
      schema: {
        name: toKeyShape(formatBytes(key)),
        key: ['key'],
        ...(lifetime && { lifetime }),
        ...((type === 'list' || type === 'stream' || queue !== undefined) && { isQueue: true }),
      },
      rawType: type in READ_COMMANDS ? undefined : type,
    });
    const records = (type === 'stream' ? listEntries(value) : [sortMembers(type, value)])
      .filter((part) => queue === undefined || !isBookkeeping(key.slice(queue.length), part))
      .map((part) => JSON.stringify([key, type, part, queue !== undefined]));
    table.set(key, [...(table.get(key) ?? []), ...records]);
  }
  return [...tables.values()];
}

function readKeys(wire: Wire, keys: readonly string[]): readonly StoredKey[] {
  const facts = call(
    wire,
    keys.flatMap((key) => [
      ['TYPE', key],
      ['PTTL', key],
    ]),
  );
  // A key may have expired meanwhile, and a module may have types of its own.
  const found = keys
    .map((key, index) => ({ key, type: `${facts[2 * index]}`, lifeMs: Number(facts[2 * index + 1]) }))
    .filter(({ type }) => type !== 'none');
  const values = call(
    wire,
    found.map(({ key, type }) => READ_COMMANDS[type]?.(key) ?? ['DUMP', key]),
  );
  return found.map((one, index) => ({ ...one, value: values[index] ?? null }));
}

/** Makes each field that expires a row of its own, with its lifetime. */
function splitHashes(wire: Wire, found: readonly StoredKey[]): readonly StoredKey[] {
  const hashes = found.filter(({ type, value }) => type === 'hash' && toList(value).length > 0);
  const lives = call(
    wire,
    hashes.map(({ key, value }) => {
      const fields = toPairs(value).map(([field]) => field);
      return ['HPTTL', key, 'FIELDS', `${fields.length}`, ...fields];
    }),
  );
  const parts = hashes.flatMap((hash, index) => {
    const fields = toPairs(hash.value).map((value, at) => ({
      ...hash,
      value,
      lifeMs: Number(lives[index]?.[at]),
    }));
    const lasting = fields.flatMap(({ lifeMs, value }) => (lifeMs === -1 ? value : []));
    return [
      ...(lasting.length > 0 ? [{ ...hash, value: lasting }] : []),
      ...fields.filter(({ lifeMs }) => lifeMs >= 0),
    ];
  });
  return [...found.filter(({ type }) => type !== 'hash'), ...parts];
}

/** Leaves out the IDs, which are times. */
function listEntries(stream: Reply): readonly Reply[] {
  return toList(stream).map((entry) => entry?.[1] ?? null);
}

/** The order in a hash table is no data. */
function sortMembers(type: string, value: Reply): Reply {
  if (type === 'set') return toList(value).toSorted();
  return type === 'hash' ? toPairs(value).toSorted().flat() : value;
}

function toList(value: Reply): readonly Reply[] {
  return Array.isArray(value) ? value : [];
}

function toPairs(value: Reply): readonly (readonly [string, string])[] {
  return toList(value).flatMap((item, index, items) =>
    index % 2 === 0 ? [[`${item}`, `${items[index + 1]}`] as const] : [],
  );
}

function parseRecord(record: string): Row {
  const decode = (_: string, item: unknown): unknown => {
    const bytes = typeof item === 'string' && Buffer.from(item, 'latin1');
    return bytes && isUtf8(bytes) ? bytes.toString() : item;
  };
  const [key, type, value, isOfQueue] = JSON.parse(record, decode) as readonly [
    string,
    string,
    Reply,
    boolean,
  ];
  const row: Row[number][] = [['key', key]];
  if (!Array.isArray(value)) return [...row, ...toRow({ value })];
  if (type === 'list' || type === 'set') return [...row, ...toRow({ items: value })];
  for (const [name, item] of toPairs(value)) {
    if (type === 'zset') addValue(row, 'members[]', { key: name, score: item });
    else addValue(row, name, item);
  }
  return isOfQueue ? dropInternalFields(row) : row;
}

function encode(words: readonly string[]): string {
  return `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** Sends commands in one go, and returns their replies. */
function call(wire: Wire, commands: readonly (readonly string[])[]): readonly Reply[] {
  wire.write(Buffer.from(commands.map(encode).join(''), 'latin1'));
  return commands.map(() => readReply(wire));
}

function readReply(wire: Wire): Reply {
  const line = wire.readLine();
  const rest = line.slice(1);
  if (line.startsWith('-')) throw new StoreError(rest);
  if (!line.startsWith('$') && !line.startsWith('*')) return rest;
  if (rest === '-1') return null;
  if (line.startsWith('*')) return Array.from({ length: Number(rest) }, () => readReply(wire));
  return wire.read(Number(rest) + 2).toString('latin1', 0, Number(rest));
}
