/** Reads the tables of MySQL and MariaDB. Source: MariaDB's "Client/Server Protocol". */
import { createHash } from 'node:crypto';
import { type Table, toRow } from '../../base/model/stored-data.ts';
import { xor } from './scram.ts';
import { spreadSequences } from './sequences.ts';
import { type Account, checkRowCount, encodeInt32, MAX_ROWS, StoreError, type Wire } from './wire.ts';

/** LONG_PASSWORD, PROTOCOL_41, SECURE_CONNECTION and PLUGIN_AUTH. */
const CAPABILITIES = 0x8_8201;
const UTF8MB4 = 45;
const NATIVE_PASSWORD = 'mysql_native_password';
const AUTO_INCREMENT_FLAG = 0x200;
const [OK, NULL, EOF, ERROR] = [0x00, 0xfb, 0xfe, 0xff];
const COM_QUERY = 3;
const LIST_TABLES = `SELECT table_schema AS db, table_name AS name FROM information_schema.tables
WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema') AND table_type = 'BASE TABLE' ORDER BY 1, 2`;

const LIST_KEYS = `SELECT table_schema AS db, table_name AS name, column_name AS col, constraint_name AS id, concat(referenced_table_name, '.', referenced_column_name) AS target
FROM information_schema.key_column_usage WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')`;
const quote = (name: string | null | undefined): string => `\`${name?.replaceAll('`', '``')}\``;

export function advanceMysql(connect: () => Wire, account: Account): void {
  const wire = connect();
  logIn(wire, account);
  const { rows } = query(
    wire,
    `SELECT table_schema AS db, table_name AS name, auto_increment AS next, data_type AS type FROM information_schema.tables JOIN information_schema.columns USING (table_schema, table_name) WHERE extra LIKE '%auto_increment%' AND table_schema <> 'mysql' ORDER BY 1, 2`,
  );
  const sequences = rows.map(({ db, name, next, type }) => ({
    path: `${quote(db)}.${quote(name)}`,
    next: BigInt(next ?? 1),
    step: 1n,
    limit: type === 'tinyint' ? 127n : type === 'smallint' ? 32_767n : 8_388_607n,
  }));
  for (const { path, next } of spreadSequences(sequences))
    query(wire, `ALTER TABLE ${path} AUTO_INCREMENT = ${next}`);
}

export function readMysql(connect: () => Wire, account: Account): readonly Table[] {
  const wire = connect();
  logIn(wire, account);
  const keys = query(wire, LIST_KEYS).rows;
  return query(wire, LIST_TABLES).rows.map(({ db, name }): Table => {
    const { rows, serials } = query(wire, `SELECT * FROM ${quote(db)}.${quote(name)} LIMIT ${MAX_ROWS + 1}`);
    checkRowCount(`${name}`, rows.length);
    const own = keys.filter((row) => row['db'] === db && row['name'] === name);
    const key = own.flatMap(({ id, col }) => (id === 'PRIMARY' ? [`${col}`] : []));
    const references = own.flatMap(({ col, target }) => (target ? [[`${col}`, target] as const] : []));
    return { name: `${name}`, rows: rows.map(toRow), serials, key, references };
  });
}

function send(wire: Wire, sequence: number, ...parts: readonly (Buffer | string)[]): void {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  wire.write(Buffer.concat([encodeInt32(body.length | (sequence << 24), 'LE'), body]));
}

function receive(wire: Wire): Buffer {
  const body = wire.read(wire.read(4).readUIntLE(0, 3));
  if (body[0] === ERROR) throw new StoreError(body.toString('utf8', 3).replace(/^#\w{5}/, ''));
  return body;
}

function logIn(wire: Wire, { user = 'root', password }: Account): void {
  const greeting = receive(wire);
  // The salt has two parts, which follow the server's version at fixed distances.
  const start = greeting.indexOf(0, 1) + 5;
  const proof = prove(
    password,
    Buffer.concat([greeting.subarray(start, start + 8), greeting.subarray(start + 27, start + 39)]),
  );
  const head = Buffer.concat([
    encodeInt32(CAPABILITIES, 'LE'),
    encodeInt32(0xff_ffff, 'LE'),
    Buffer.of(UTF8MB4),
    Buffer.alloc(23),
  ]);
  send(wire, 1, head, `${user}\0`, Buffer.of(proof.length), proof, `${NATIVE_PASSWORD}\0`);
  const reply = receive(wire);
  if (reply[0] === OK) return;
  const nameEnd = reply.indexOf(0);
  const plugin = reply.toString('utf8', 1, nameEnd);
  if (plugin !== NATIVE_PASSWORD && password !== '')
    throw new StoreError(`it asks for a password by ${plugin}; give it none`);
  send(wire, 3, prove(password, reply.subarray(nameEnd + 1, nameEnd + 21)));
  receive(wire);
}

function prove(password: string, salt: Buffer): Buffer {
  if (password === '') return Buffer.alloc(0);
  const sha1 = (bytes: Buffer | string): Buffer => createHash('sha1').update(bytes).digest();
  return xor(sha1(password), sha1(Buffer.concat([salt, sha1(sha1(password))])));
}

function query(wire: Wire, statement: string) {
  send(wire, 0, Buffer.of(COM_QUERY), statement);
  // The number of columns.
  if (receive(wire)[0] === OK) return { rows: [], serials: [] };
  const columns = receiveUntilEof(wire).map((packet) => ({
    name: splitTexts(packet, 5)[4] ?? '',
    // The flags are followed by the decimals and two unused bytes.
    isSerial: (packet.readUInt16LE(packet.length - 5) & AUTO_INCREMENT_FLAG) !== 0,
  }));
  const rows = receiveUntilEof(wire).map((packet) => {
    const values = splitTexts(packet, columns.length);
    return Object.fromEntries(columns.map(({ name }, index) => [name, values[index] ?? null]));
  });
  return { rows, serials: columns.flatMap(({ name, isSerial }) => (isSerial ? [name] : [])) };
}

function receiveUntilEof(wire: Wire): readonly Buffer[] {
  const packets: Buffer[] = [];
  for (let packet = receive(wire); packet[0] !== EOF || packet.length >= 9; packet = receive(wire))
    packets.push(packet);
  return packets;
}

/** Reads texts that each begin with their length. */
function splitTexts(packet: Buffer, count: number): readonly (string | null)[] {
  let offset = 0;
  return Array.from({ length: count }, () => {
    const first = packet.readUInt8(offset++);
    if (first === NULL) return null;
    // 0xfc and 0xfd announce a length of two and three bytes.
    const lengthBytes = first > NULL ? first - NULL + 1 : 0;
    const length = lengthBytes === 0 ? first : packet.readUIntLE(offset, lengthBytes);
    offset += lengthBytes + length;
    return packet.toString('utf8', offset - length, offset);
  });
}
