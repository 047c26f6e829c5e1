/** Reads the collections of MongoDB. Source: its manual, "MongoDB Wire Protocol". */

import { type BsonValue, readDocument } from '../traffic/bson.ts';
import { Fields } from '../traffic/bytes.ts';
import { type Row, toRow } from '../traffic/stored-data.ts';
import type { Relation } from './catalog.ts';
import type { StoredTable, StoreReader } from './reader.ts';
import { createFinalMessage, createFirstMessage } from './scram.ts';
import { type Account, encodeInt32, StoreError, type Wire } from './wire.ts';

const OP_MSG = 2013;
/** The header, the flags, and the kind of the only section. */
const HEAD_BYTES = 21;
const BATCH_SIZE = 20_000;
const SERVER_DATABASES = ['config', 'local'];

/** The parts of replies that are read here. Every scalar is text. */
interface Reply {
  readonly ok: string;
  readonly errmsg?: string;
  readonly conversationId?: string;
  readonly databases?: readonly { readonly name: string }[];
  /** In hexadecimal. */
  readonly payload?: string;
  readonly cursor?: {
    readonly id: string;
    readonly ns: string;
    readonly firstBatch?: readonly object[];
    readonly nextBatch?: readonly object[];
  };
}

interface Collection {
  readonly name: string;
  readonly type: string;
}

export function openMongodb(connect: () => Wire, account: Account): StoreReader {
  const wire = connect();
  if (account.password !== '') logIn(wire, account);
  const listCollections = () =>
    (call(wire, { listDatabases: 1, nameOnly: 1, $db: 'admin' }).databases ?? []).flatMap(({ name: $db }) =>
      SERVER_DATABASES.includes($db)
        ? []
        : (readCursor(wire, $db, { listCollections: 1, nameOnly: true }) as readonly Collection[])
            .filter(({ name }) => !name.startsWith('system.'))
            .map(({ name, type }) => ({ name, database: $db, isView: type === 'view' })),
    );
  return {
    listTables: () =>
      listCollections().flatMap(({ name, database, isView }): readonly StoredTable[] =>
        isView
          ? []
          : [{ schema: { name, key: ['_id'] }, database, scope: database, path: name, toRow: parseRecord }],
      ),
    readRecords: (tables, limit = 0) =>
      tables.map(({ database, path }) =>
        readCursor(wire, database, { find: path, limit, batchSize: BATCH_SIZE }).map((document) =>
          JSON.stringify(document),
        ),
      ),
    execute: ($db, command) => void call(wire, { ...JSON.parse(command), $db }),
    readCatalog: () => ({
      relations: listCollections().map(
        ({ name, isView }): Relation => ({ name, kind: isView ? 'opaque' : 'table' }),
      ),
      foreignKeys: [],
      functions: [],
    }),
  };
}

function parseRecord(record: string): Row {
  return toRow(JSON.parse(record));
}

function readCursor(wire: Wire, $db: string, command: object): readonly object[] {
  let { cursor } = call(wire, { ...command, $db });
  const batches = [cursor?.firstBatch ?? []];
  while (cursor !== undefined && cursor.id !== '0') {
    const collection = cursor.ns.slice($db.length + 1);
    ({ cursor } = call(wire, { getMore: BigInt(cursor.id), collection, batchSize: BATCH_SIZE, $db }));
    batches.push(cursor?.nextBatch ?? []);
  }
  return batches.flat();
}

function logIn(wire: Wire, { user = 'root', password }: Account): void {
  const first = createFirstMessage(user);
  const start = { saslStart: 1, mechanism: 'SCRAM-SHA-256', options: { skipEmptyExchange: true } };
  const reply = call(wire, { ...start, payload: Buffer.from(first), $db: 'admin' });
  const challenge = Buffer.from(reply.payload ?? '', 'hex').toString();
  const payload = Buffer.from(createFinalMessage(first, challenge, password));
  call(wire, { saslContinue: 1, conversationId: Number(reply.conversationId), payload, $db: 'admin' });
}

function call(wire: Wire, command: object): Reply {
  wire.write(encodeCommand({ ...command, $readPreference: { mode: 'nearest' } }));
  const bytes = wire.read(wire.read(HEAD_BYTES).readInt32LE(0) - HEAD_BYTES).toString('latin1');
  const reply = toPlain(readDocument(new Fields(bytes, 'little-endian'), 'whole')) as Reply;
  if (reply.ok !== '1') throw new StoreError(reply.errmsg);
  return reply;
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

function encodeValue(
  value: string | number | bigint | boolean | object,
): readonly [type: number, ...parts: Buffer[]] {
  if (typeof value === 'boolean') return [0x08, Buffer.of(Number(value))];
  if (typeof value === 'number') return [0x10, encodeInt32(value, 'LE')];
  if (typeof value === 'bigint')
    return [0x12, ...[value, value >> 32n].map((half) => encodeInt32(Number(BigInt.asIntN(32, half)), 'LE'))];
  if (typeof value === 'string')
    return [0x02, encodeInt32(Buffer.byteLength(value) + 1, 'LE'), Buffer.from(`${value}\0`)];
  if (Buffer.isBuffer(value)) return [0x05, encodeInt32(value.length, 'LE'), Buffer.of(0), value];
  return [Array.isArray(value) ? 0x04 : 0x03, encodeDocument(value)];
}
