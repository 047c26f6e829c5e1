/** MongoDB's protocol, without compression. Source: its "Wire Protocol" and "Database Commands". */

import { cut } from '../../../base/lib/readable-text.ts';
import {
  asDocument,
  type BsonDocument,
  type BsonValue,
  formatBson,
  getText,
  listDocuments,
  MASKED,
  readDocument,
} from './bson.ts';
import { type ByteStream, expectThat, Fields, type Parsing } from './bytes.ts';
import { type Conversation, createCommand, type OpenExchange, type ProtocolParser } from './conversation.ts';
import type { Command, DataAccess, ErrorClass, ExchangeResult, Meaning } from './exchange.ts';
import {
  createChangeResult,
  createErrorResult,
  MAX_ROWS,
  MAX_TEXT_LENGTH,
  MAX_VALUE_LENGTH,
  RowCollector,
  toLine,
} from './values.ts';

const ERROR_CLASSES = new Map<string, ErrorClass>([['11000', 'duplicate-key']]);

const OPCODES = { reply: 1, query: 2004, message: 2013 };
const FLAGS = { hasChecksum: 1, moreToCome: 2 };
const HEADER_BYTES = 16;
const SETUP_NAME =
  /^(?:hello|ismaster|ping|buildinfo|sasl\w+|authenticate|getnonce|endsessions|killcursors)$/i;
/** What drivers add to every command. */
const ROUTINE_FIELD = /^(?:\$.*|lsid|txnNumber|autocommit|startTransaction|ordered|apiVersion)$/;
const JOINING_STAGE = /^\$(?:lookup|graphLookup|unionWith|merge|out|changeStream)$/;
const RANGE_OPERATOR = /^\$[gl]te?$/;
const SECRET_FIELDS = ['pwd'];

interface Message {
  readonly id: number;
  readonly responseTo: number;
  /** For a request: no reply will come. */
  readonly hasMoreToCome: boolean;
  readonly body: BsonDocument;
}

export const MONGODB: ProtocolParser = {
  name: 'mongodb',
  firstSide: 'client',
  recognize(bytes) {
    // A message has at most 48 MB, and the first one responds to none.
    if (bytes.charCodeAt(3) > 2 || /[^\0]/.test(bytes.slice(8, 12))) return false;
    if (bytes.length < HEADER_BYTES) return undefined;
    return [OPCODES.query, OPCODES.message].includes(
      new Fields(bytes.slice(12), 'little-endian').unsigned(4),
    );
  },
  start(conversation) {
    const pending = new Map<number, OpenExchange>();
    return { client: readCommands(conversation, pending), server: readReplies(conversation, pending) };
  },
};

function* readMessage(stream: ByteStream): Parsing<Message> {
  const header = new Fields(yield* stream.take(HEADER_BYTES), 'little-endian');
  const [length, id, responseTo, opcode] = [
    header.signed(4),
    header.signed(4),
    header.signed(4),
    header.signed(4),
  ];
  expectThat(Object.values(OPCODES).includes(opcode));
  const fields = new Fields(yield* stream.take(length - HEADER_BYTES), 'little-endian');
  const flags = fields.unsigned(4);
  if (opcode !== OPCODES.message) {
    // The older messages serve only for the handshake. Skip the collection or the cursor, and two counts.
    if (opcode === OPCODES.query) fields.zeroTerminated();
    fields.bytes(opcode === OPCODES.query ? 8 : 16);
    return { id, responseTo, hasMoreToCome: false, body: readDocument(fields) };
  }
  let body: BsonDocument = new Map();
  const sequences: [string, BsonValue][] = [];
  while (fields.remaining > ((flags & FLAGS.hasChecksum) === 0 ? 0 : 4))
    if (fields.unsigned(1) === 0) body = readDocument(fields);
    else sequences.push(readSequence(new Fields(fields.bytes(fields.signed(4) - 4), 'little-endian')));
  return {
    id,
    responseTo,
    hasMoreToCome: (flags & FLAGS.moreToCome) !== 0,
    body: new Map([...body, ...sequences]),
  };
}

function readSequence(fields: Fields): [string, BsonValue] {
  const name = fields.zeroTerminated();
  const documents: BsonDocument[] = [];
  while (fields.remaining > 0) documents.push(readDocument(fields));
  return [name, documents];
}

function* readCommands(conversation: Conversation, pending: Map<number, OpenExchange>): Parsing {
  for (;;) {
    const { id, hasMoreToCome, body } = yield* readMessage(conversation.client);
    const exchange = conversation.addRequest(describeCommand(body));
    if (hasMoreToCome) exchange.expects = 'nothing';
    else pending.set(id, exchange);
    // A transaction belongs to a session, and may use several connections.
    if (body.has('autocommit'))
      exchange.transaction = `${getText(asDocument(body.get('lsid')).get('id'))}#${getText(body.get('txnNumber'))}`;
  }
}

function* readReplies(conversation: Conversation, pending: Map<number, OpenExchange>): Parsing {
  for (;;) {
    const { responseTo, body } = yield* readMessage(conversation.server);
    const exchange = pending.get(responseTo);
    pending.delete(responseTo);
    // A server goes on answering the `hello` of a monitor.
    if (exchange === undefined) {
      conversation.assigned.server = conversation.server.offset;
      continue;
    }
    const result = toResult(body, exchange);
    conversation.extendReply(exchange, result);
    if (exchange.role === 'rollback') exchange.transactionEnd = 'rolled-back';
    else if (exchange.role === 'commit' && result.error === undefined) exchange.transactionEnd = 'committed';
  }
}

function describeCommand(body: BsonDocument): Command {
  const [name = '', target] = [...body][0] ?? [];
  // These may hold proofs of a password, and are of no interest.
  if (SETUP_NAME.test(name))
    return createCommand('setup', name, { expects: body.has('maxAwaitTimeMS') ? 'event' : 'reply' });
  if (name === 'commitTransaction') return createCommand('commit', name);
  if (name === 'abortTransaction') return createCommand('rollback', name);
  const collection = getText(name === 'getMore' ? body.get('collection') : target) ?? '';
  const options: BsonDocument = new Map([...body].slice(1).filter(([field]) => !ROUTINE_FIELD.test(field)));
  for (const field of SECRET_FIELDS) if (options.has(field)) options.set(field, MASKED);
  const { args = [options], reads = [], writes = [] } = analyze(name, collection, body);
  const format = (values: readonly BsonValue[], style?: 'shape'): string =>
    cut(
      `${collection}.${name}(${values.map((value) => formatBson(value, style)).join(', ')})`,
      MAX_TEXT_LENGTH,
    );
  return createCommand('command', format([options]), {
    summary: toLine(format(args)),
    shape: format(args, 'shape'),
    reads,
    writes,
    ...((reads.length + writes.length === 0 || hasField(body.get('pipeline'), JOINING_STAGE)) && {
      isOpaque: true,
    }),
    ...describeMeaning(name, body),
    // The cursor may be that of a change stream.
    expects: name === 'getMore' ? 'event' : 'reply',
  });
}

function describeMeaning(name: string, body: BsonDocument): Meaning {
  const modification = getText(body.get('remove')) === 'true' ? 'delete' : 'update';
  const verb = name.toLowerCase() === 'findandmodify' ? modification : name;
  return {
    ...((verb === 'insert' || verb === 'update' || verb === 'delete') && { verb }),
    ...(hasField(body, RANGE_OPERATOR) && { hasRange: true }),
    ...(name === 'count' && { aggregate: 'count' }),
  };
}

function hasField(value: BsonValue | undefined, name: RegExp): boolean {
  if (Array.isArray(value)) return value.some((item) => hasField(item, name));
  return [...asDocument(value)].some(([field, member]) => name.test(field) || hasField(member, name));
}

interface Analysis {
  /** What a call in MongoDB's shell would have. */
  readonly args?: readonly BsonValue[];
  readonly reads?: readonly DataAccess[];
  readonly writes?: readonly DataAccess[];
}

function analyze(name: string, collection: string, body: BsonDocument): Analysis {
  const pick = (document: BsonDocument, ...fields: string[]) =>
    fields.flatMap((field) => (document.has(field) ? [document.get(field) ?? []] : []));
  const toAccess = (filter: BsonValue | undefined, change?: BsonValue): DataAccess => {
    const columns = [...asDocument(change)].flatMap(([field, value]) =>
      field.startsWith('$') ? [...asDocument(value).keys()] : [field],
    );
    return {
      name: collection,
      where: listEqualities(asDocument(filter)),
      ...(columns.length > 0 ? { columns } : {}),
    };
  };
  const limit = (writes: readonly DataAccess[]) =>
    writes.length > MAX_ROWS ? [toAccess(undefined)] : writes;
  switch (name) {
    case 'find':
    case 'count':
    case 'distinct':
      return {
        args: pick(body, 'key', 'filter', 'query'),
        reads: [toAccess(body.get('filter') ?? body.get('query'))],
      };
    case 'aggregate': {
      const stages = listDocuments(body.get('pipeline'));
      const listNamed = (find: (stage: BsonDocument) => BsonValue | undefined) =>
        stages.flatMap((stage) => getText(find(stage)) ?? []).map((other) => ({ name: other, where: [] }));
      const joined = listNamed((stage) => asDocument(stage.get('$lookup')).get('from'));
      const writes = listNamed(
        (stage) => stage.get('$out') ?? asDocument(stage.get('$merge')).get('into') ?? stage.get('$merge'),
      );
      return { args: pick(body, 'pipeline'), reads: [toAccess(stages[0]?.get('$match')), ...joined], writes };
    }
    case 'insert': {
      const documents = listDocuments(body.get('documents'));
      return { args: documents, writes: limit(documents.map((document) => toAccess(document))) };
    }
    case 'update':
    case 'delete': {
      const changes = listDocuments(body.get(`${name}s`));
      const writes = limit(changes.map((change) => toAccess(change.get('q'), change.get('u'))));
      return { args: changes.flatMap((change) => pick(change, 'q', 'u')), writes };
    }
    case 'findandmodify':
    case 'findAndModify':
      return {
        args: pick(body, 'query', 'update'),
        writes: [toAccess(body.get('query'), body.get('update'))],
      };
    default:
      return name === 'drop' ? { writes: [toAccess(undefined)] } : {};
  }
}

function listEqualities(filter: BsonDocument): DataAccess['where'] {
  return [...filter].flatMap(([field, condition]) => {
    if (field === '$and') return listDocuments(condition).flatMap(listEqualities);
    const value = getText(condition) ?? getText(asDocument(condition).get('$eq'));
    return value === undefined || field.startsWith('$') ? [] : [[field, value] as const];
  });
}

function toResult(body: BsonDocument, { role, writes }: Command): ExchangeResult {
  const [writeError] = listDocuments(body.get('writeErrors'));
  const error = getText(body.get('ok')) === '0' ? body : writeError;
  if (error !== undefined)
    return createErrorResult(
      getText(error.get('code')) ?? '?',
      getText(error.get('errmsg')) ?? '',
      ERROR_CLASSES,
    );
  if (role === 'setup') return { summary: 'OK' };
  const cursor = asDocument(body.get('cursor'));
  if (cursor.size > 0) return toRows(listDocuments(cursor.get('firstBatch') ?? cursor.get('nextBatch')));
  const count = getText(body.get('n') ?? asDocument(body.get('lastErrorObject')).get('n'));
  if (writes.length === 0 || count === undefined) {
    const values = body.get('values');
    return { summary: count ?? (values === undefined ? 'OK' : toLine(formatBson(values))) };
  }
  // `n` counts the documents that matched, as the count of an UPDATE in PostgreSQL does.
  const document = body.get('value');
  const change = createChangeResult(Number(count), 'document');
  return document instanceof Map ? { ...change, ...toRows([document]) } : change;
}

function toRows(documents: readonly BsonDocument[]): ExchangeResult {
  const rows = new RowCollector('document');
  rows.columns = [...new Set(documents.slice(0, MAX_ROWS).flatMap((document) => [...document.keys()]))];
  const format = (value: BsonValue | undefined) =>
    value === undefined ? null : (getText(value) ?? cut(formatBson(value), MAX_VALUE_LENGTH));
  for (const document of documents)
    rows.add(() => rows.columns.map((column) => format(document.get(column))));
  return rows.toResult();
}
