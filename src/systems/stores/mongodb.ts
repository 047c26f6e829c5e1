/** Reads the collections of MongoDB. Source: its manual, "MongoDB Wire Protocol". */
import { type Table, toRow } from '../../base/model/stored-data.ts';
import { type BsonValue, readDocument } from '../../sim/traffic/bson.ts';
import { Fields } from '../../sim/traffic/bytes.ts';
import { createFinalMessage, createFirstMessage } from './scram.ts';
import { type Account, checkRowCount, encodeInt32, MAX_ROWS, StoreError, type Wire } from './wire.ts';

const OP_MSG = 2013;
/** The header, the flags, and the kind of the only section. */
const HEAD_BYTES = 21;
const SYSTEM_DATABASES = ['admin', 'config', 'local'];

/** The parts of replies that are read here. Every scalar is text. */
interface Reply {
  readonly ok: string;
  readonly errmsg?: string;
  readonly conversationId?: string;
  readonly databases?: readonly { readonly name: string }[];
  readonly cursor?: { readonly id: string; readonly firstBatch: readonly { readonly name?: string }[] };
}

export function readMongodb(connect: () => Wire, account: Account): readonly Table[] {
  const wire = connect();
  if (account.password !== '') logIn(wire, account);
  const { databases = [] } = call(wire, { listDatabases: 1, nameOnly: 1, $db: 'admin' }).reply;
  return databases.flatMap(({ name: $db }) => {
    if (SYSTEM_DATABASES.includes($db)) return [];
    const collections = call(wire, { listCollections: 1, filter: { type: 'collection' }, $db }).reply.cursor;
    return (collections?.firstBatch ?? []).map(({ name = '' }): Table => {
      const { cursor } = call(wire, { find: name, batchSize: MAX_ROWS + 1, $db }).reply;
      checkRowCount(name, cursor?.firstBatch.length ?? 0);
      if (cursor?.id !== '0') throw new StoreError(`${name} has more than 16 MB; fill it with less`);
      return { name, key: ['_id'], rows: cursor.firstBatch.map(toRow) };
    });
  });
}

function logIn(wire: Wire, { user = 'root', password }: Account): void {
  const first = createFirstMessage(user);
  const start = { saslStart: 1, mechanism: 'SCRAM-SHA-256', options: { skipEmptyExchange: true } };
  const { reply, bytes } = call(wire, { ...start, payload: Buffer.from(first), $db: 'admin' });
  // The decoder cuts binary values short.
  const [challenge = ''] = /r=[!-~]+,i=\d+/.exec(bytes) ?? [];
  const payload = Buffer.from(createFinalMessage(first, challenge, password));
  call(wire, { saslContinue: 1, conversationId: Number(reply.conversationId), payload, $db: 'admin' });
}

function call(wire: Wire, command: object): { readonly reply: Reply; readonly bytes: string } {
  wire.write(encodeCommand(command));
  const bytes = wire.read(wire.read(HEAD_BYTES).readInt32LE(0) - HEAD_BYTES).toString('latin1');
  const reply = toPlain(readDocument(new Fields(bytes, 'little-endian'))) as Reply;
  if (reply.ok !== '1') throw new StoreError(reply.errmsg);
  return { reply, bytes };
}

function toPlain(value: BsonValue): unknown {
  if (Array.isArray(value)) return value.map(toPlain);
  if (value instanceof Map)
    return Object.fromEntries([...value].map(([name, member]) => [name, toPlain(member)]));
  return value.literal === 'null' ? null : value.text;
}

/** Returns a command as an OP_MSG. It may have texts, integers, booleans, bytes, lists and documents. */
export function encodeCommand(command: object): Buffer {
  const body = encodeDocument(command);
  const head = [HEAD_BYTES + body.length, 1, 0, OP_MSG, 0].map((value) => encodeInt32(value, 'LE'));
  return Buffer.concat([...head, Buffer.of(0), body]);
}

/** Source: bsonspec.org. */
function encodeDocument(document: object): Buffer {
  const elements = Object.entries(document).flatMap(([name, value]) => {
    const [type, ...parts] = encodeValue(value);
    return [Buffer.of(type), Buffer.from(`${name}\0`), ...parts];
  });
  const content = Buffer.concat([...elements, Buffer.of(0)]);
  return Buffer.concat([encodeInt32(4 + content.length, 'LE'), content]);
}

function encodeValue(value: string | number | boolean | object): readonly [type: number, ...parts: Buffer[]] {
  if (typeof value === 'boolean') return [0x08, Buffer.of(Number(value))];
  if (typeof value === 'number') return [0x10, encodeInt32(value, 'LE')];
  if (typeof value === 'string')
    return [0x02, encodeInt32(Buffer.byteLength(value) + 1, 'LE'), Buffer.from(`${value}\0`)];
  if (Buffer.isBuffer(value)) return [0x05, encodeInt32(value.length, 'LE'), Buffer.of(0), value];
  return [Array.isArray(value) ? 0x04 : 0x03, encodeDocument(value)];
}
