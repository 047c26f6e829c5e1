/** Reads the tables of PostgreSQL. Source: its manual, "Frontend/Backend Protocol". */
import { type Table, toRow } from '../../base/model/stored-data.ts';
import { createFinalMessage, createFirstMessage } from './scram.ts';
import { spreadSequences } from './sequences.ts';
import { type Account, checkRowCount, encodeInt32, MAX_ROWS, StoreError, type Wire } from './wire.ts';

const PROTOCOL_3 = 0x3_0000;
const AUTH = { ok: 0, sasl: 10, saslContinue: 11, saslFinal: 12 };
const LIST_TABLES = `
SELECT c.oid::regclass::text AS path, c.relname AS name,
  (SELECT string_agg(attname, ',') FROM pg_attribute WHERE attrelid = c.oid AND (attidentity <> '' OR attnum IN
    (SELECT adnum FROM pg_attrdef WHERE adrelid = c.oid AND pg_get_expr(adbin, adrelid) LIKE 'nextval%'))) AS serials,
  (SELECT json_agg(attname) FROM pg_constraint JOIN pg_attribute ON attrelid = conrelid AND attnum = ANY (conkey) WHERE conrelid = c.oid AND contype = 'p') AS key,
  (SELECT json_agg(ARRAY[a.attname::text, t.relname || '.' || b.attname]) FROM pg_constraint, pg_attribute a, pg_attribute b, pg_class t
    WHERE conrelid = c.oid AND t.oid = confrelid AND a.attrelid = conrelid AND conkey = ARRAY[a.attnum] AND b.attrelid = confrelid AND b.attnum = confkey[1]) AS refs
FROM pg_class c WHERE relkind IN ('r', 'p') AND NOT relispartition AND relpersistence <> 't' AND oid >= 16384
  AND oid NOT IN (SELECT objid FROM pg_depend WHERE deptype = 'e') ORDER BY 1`;

type Result = readonly Readonly<Record<string, string | null>>[];

const LIST_SEQUENCES = `
SELECT seqrelid AS id, seqincrement AS step, coalesce(pg_sequence_last_value(seqrelid)::numeric + seqincrement, seqstart) AS next,
  CASE WHEN seqincrement > 0 THEN seqmax ELSE seqmin END AS last
FROM pg_sequence JOIN pg_class c ON c.oid = seqrelid WHERE relpersistence <> 't' ORDER BY 1`;

export function advancePostgres(connect: () => Wire, account: Account): void {
  for (const wire of openDatabases(connect, account)) {
    const sequences = query(wire, LIST_SEQUENCES)
      .flat()
      .map(({ id, next, step, last }) => ({
        id,
        next: BigInt(next ?? 1),
        step: BigInt(step ?? 1),
        limit: BigInt(last ?? 1),
      }));
    query(
      wire,
      spreadSequences(sequences)
        .map(({ id, next }) => `SELECT setval(${id}, ${next}, false);`)
        .join(''),
    );
  }
}

function openDatabases(connect: () => Wire, account: Account): readonly Wire[] {
  const logins = new Map(
    account.greetings.flatMap(parseStartup).map((login) => [login.database, login.user]),
  );
  if (logins.size === 0) throw new StoreError('its connections are encrypted; use: postgres decrypts them');
  return [...logins].flatMap(([database, user]) => {
    const wire = connect();
    logIn(wire, account.user ?? user, database, account.password);
    return wire;
  });
}

export function readPostgres(connect: () => Wire, account: Account): readonly Table[] {
  return openDatabases(connect, account).flatMap((wire) => {
    const [tables = []] = query(wire, LIST_TABLES);
    const results = query(
      wire,
      tables.map(({ path }) => `SELECT * FROM ${path} LIMIT ${MAX_ROWS + 1};`).join(''),
    );
    return tables.map(({ name, serials, key, refs }, index): Table => {
      const rows = results[index] ?? [];
      checkRowCount(`${name}`, rows.length);
      return {
        name: `${name}`,
        rows: rows.map(toRow),
        serials: serials?.split(',') ?? [],
        key: JSON.parse(key ?? '[]'),
        references: JSON.parse(refs ?? '[]'),
      };
    });
  });
}

function parseStartup(bytes: Buffer): readonly { readonly user: string; readonly database: string }[] {
  // A refused request for TLS or GSS takes 8 bytes.
  if (bytes.length > 8 && bytes.readInt32BE(0) === 8) return parseStartup(bytes.subarray(8));
  if (bytes.length < 8 || (bytes.readInt32BE(4) & ~0xffff) !== PROTOCOL_3) return [];
  const words = bytes.toString('utf8', 8, bytes.readInt32BE(0)).split('\0');
  const find = (name: string) => words.find((_, index) => index % 2 === 1 && words[index - 1] === name);
  const user = find('user') ?? '';
  return [{ user, database: find('database') || user }];
}

function send(wire: Wire, type: string, ...parts: readonly (Buffer | string)[]): void {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  wire.write(Buffer.concat([Buffer.from(type), encodeInt32(body.length + 4, 'BE'), body]));
}

function receive(wire: Wire): { readonly type: string; readonly body: Buffer } {
  const head = wire.read(5);
  const message = { type: head.toString('latin1', 0, 1), body: wire.read(head.readInt32BE(1) - 4) };
  if (message.type === 'E')
    throw new StoreError(/\0M([^\0]*)/.exec(message.body.toString())?.[1] ?? 'an error');
  return message;
}

function logIn(wire: Wire, user: string, database: string, password: string): void {
  send(wire, '', encodeInt32(PROTOCOL_3, 'BE'), `user\0${user}\0database\0${database}\0\0`);
  const first = createFirstMessage('');
  for (let { type, body } = receive(wire); type !== 'Z'; { type, body } = receive(wire)) {
    const step = type === 'R' ? body.readInt32BE(0) : AUTH.ok;
    if (step === AUTH.sasl) send(wire, 'p', 'SCRAM-SHA-256\0', encodeInt32(first.length, 'BE'), first);
    else if (step === AUTH.saslContinue)
      send(wire, 'p', createFinalMessage(first, body.toString('utf8', 4), password));
    else if (step !== AUTH.ok && step !== AUTH.saslFinal)
      throw new StoreError('it asks for a password, but not by SCRAM');
  }
}

/** Returns the rows of each statement. */
function query(wire: Wire, statements: string): readonly Result[] {
  send(wire, 'Q', `${statements}\0`);
  const results: Result[number][][] = [];
  let columns: readonly string[] = [];
  for (let { type, body } = receive(wire); type !== 'Z'; { type, body } = receive(wire)) {
    if (type === 'T') {
      columns = parseColumns(body);
      results.push([]);
    } else if (type === 'D') results.at(-1)?.push(parseRow(body, columns));
  }
  return results;
}

function parseColumns(body: Buffer): readonly string[] {
  const DESCRIPTION_BYTES = 18;
  let offset = 2;
  return Array.from({ length: body.readInt16BE(0) }, () => {
    const end = body.indexOf(0, offset);
    const name = body.toString('utf8', offset, end);
    offset = end + 1 + DESCRIPTION_BYTES;
    return name;
  });
}

function parseRow(body: Buffer, columns: readonly string[]): Result[number] {
  let offset = 2;
  return Object.fromEntries(
    columns.map((column) => {
      const length = body.readInt32BE(offset);
      offset += 4 + Math.max(0, length);
      return [column, length < 0 ? null : body.toString('utf8', offset - length, offset)];
    }),
  );
}
