/** Reads the keys of Redis, as one table for each shape of key. Source: its "Serialization protocol". */
import { addValue, type Row, SOON_MS, type Table, toKeyShape, toRow } from '../../base/model/stored-data.ts';
import { type Account, checkRowCount, StoreError, type Wire } from './wire.ts';

type Reply = string | null | readonly Reply[];

const READ_COMMANDS: Readonly<Record<string, (key: string) => readonly string[]>> = {
  string: (key) => ['GET', key],
  hash: (key) => ['HGETALL', key],
  list: (key) => ['LRANGE', key, '0', '-1'],
  set: (key) => ['SMEMBERS', key],
  zset: (key) => ['ZRANGE', key, '0', '-1', 'WITHSCORES'],
  stream: (key) => ['XRANGE', key, '-', '+'],
};

export function readRedis(connect: () => Wire, { greetings }: Account): readonly Table[] {
  const wire = connect();
  const sent = greetings.map((bytes) => bytes.toString('latin1')).join('');
  // The application's own password, from AUTH or HELLO: all arguments up to the next command or option.
  const [, login] = /\r\nauth\r\n((?:\$\d+\r\n(?!setname\r).*\r\n){1,2})/i.exec(sent) ?? [];
  if (login !== undefined)
    call(wire, [['AUTH', ...login.split('\r\n').filter((_, index) => index % 2 === 1)]]);
  const databases = new Set([
    '0',
    ...[...sent.matchAll(/\r\nselect\r\n\$\d+\r\n(\d+)/gi)].map(([, number]) => `${number}`),
  ]);
  const tables = new Map<string, Table & { readonly rows: Row[] }>();
  for (const database of databases) {
    if (database !== '0') call(wire, [['SELECT', database]]);
    const keys = call(wire, [['KEYS', '*']])
      .flat()
      .map(String);
    checkRowCount('Redis', keys.length);
    const types = call(
      wire,
      keys.map((key) => ['TYPE', key]),
    ).map(String);
    const lives = call(
      wire,
      keys.map((key) => ['PTTL', key]),
    );
    // A key may have expired meanwhile, and a module may have types of its own.
    const values = call(
      wire,
      keys.map((key, index) => READ_COMMANDS[types[index] ?? '']?.(key) ?? ['TYPE', key]),
    );
    for (const [index, key] of keys.entries()) {
      const type = types[index] ?? '';
      const lasting = type === 'string' ? ({ lifetime: 'maybe-cached' } as const) : {};
      const fields = {
        name: toKeyShape(key),
        key: ['key'],
        ...(lives[index] === '-1'
          ? lasting
          : ({ lifetime: Number(lives[index]) > SOON_MS ? 'expires-late' : 'expires-soon' } as const)),
      };
      const table = tables.get(JSON.stringify(fields)) ?? { ...fields, rows: [] };
      tables.set(JSON.stringify(fields), table);
      table.rows.push([['key', key], ...toColumns(type, values[index] ?? null)]);
    }
  }
  return [...tables.values()];
}

function toColumns(type: string, value: Reply): Row {
  if (typeof value === 'string' || value === null) return toRow({ value });
  // What a stream's entries hold depends on timing, such as when a worker found its queue empty.
  if (type === 'stream') return toRow({ entries: value.length > 0 ? 'some' : 'none' });
  if (type === 'list' || type === 'set') return toRow({ items: value });
  const row: Row[number][] = [];
  for (let index = 0; index < value.length; index += 2) {
    if (type === 'hash') addValue(row, `${value[index]}`, value[index + 1]);
    else addValue(row, 'members[]', { key: value[index], score: value[index + 1] });
  }
  return row;
}

/** Sends commands in one go, and returns their replies. */
function call(wire: Wire, commands: readonly (readonly string[])[]): readonly Reply[] {
  const encode = (words: readonly string[]): string =>
    `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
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
