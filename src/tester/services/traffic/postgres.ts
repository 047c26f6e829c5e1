/**
 * PostgreSQL's protocol, version 3. Source: its documentation, "Frontend/Backend Protocol".
 *
 * A simple query is one exchange. In the extended protocol an exchange reaches from the first message after
 * the previous one to its Execute, and takes in a Sync that follows. Clients may send many before they read, so
 * each message that the server will answer waits in a queue.
 */
import { Queue } from '../../../base/lib/queue.ts';
import { type ByteStream, expectThat, Fields, type Parsing } from './bytes.ts';
import { type Conversation, createCommand, type OpenExchange, type ProtocolParser } from './conversation.ts';
import type { ErrorClass, ExchangeResult, ValueText } from './exchange.ts';
import { formatBinaryValue } from './postgres-values.ts';
import { describeSql } from './sql/describe-sql.ts';
import {
  createChangeResult,
  createErrorResult,
  decodeUtf8,
  formatBytes,
  RowCollector,
  toLine,
} from './values.ts';

const ERROR_CLASSES = new Map<string, ErrorClass>([
  ['23505', 'duplicate-key'],
  ['40P01', 'deadlock'],
]);

const MAJOR_VERSION = 3;
/** In place of a version: Cancel, SSL and GSSENC requests. */
const SPECIAL_VERSION = 1234;
const CANCEL_REQUEST = 5678;
const MAX_STARTUP_BYTES = 10_000;
const CHANGE_TAG = /^(?:INSERT \d+|UPDATE|DELETE|MERGE) (\d+)$/;
const OK: ExchangeResult = { summary: 'OK' };

interface Statement {
  readonly sql: string;
  parameterTypes: readonly number[];
  columns?: readonly { readonly name: string; readonly type: number }[];
}

/** A statement with its parameters. */
interface Portal {
  readonly statement: Statement;
  readonly parameters: readonly ValueText[];
  /** For the columns of the result: 0 for text, 1 for binary. One format stands for all. */
  readonly formats: readonly number[];
}

/** A message of the client that the server has yet to answer. */
interface Pending {
  /** The message's type; `startup` and `encryption` have none. */
  readonly type: string;
  readonly exchange: OpenExchange;
  readonly portal: Portal;
  rows?: RowCollector | undefined;
}

export const POSTGRES: ProtocolParser = {
  name: 'postgres',
  firstSide: 'client',
  recognize(bytes) {
    if (!'\0\0'.startsWith(bytes.slice(0, 2))) return false;
    if (bytes.length < 8) return undefined;
    const fields = new Fields(bytes, 'big-endian');
    return (
      fields.unsigned(4) <= MAX_STARTUP_BYTES && [MAJOR_VERSION, SPECIAL_VERSION].includes(fields.unsigned(2))
    );
  },
  start(conversation) {
    const pending = new Queue<Pending>();
    return {
      client: new Frontend(conversation, pending).read(),
      server: new Backend(conversation, pending).read(),
    };
  },
};

function createPortal(statement: Statement = { sql: '', parameterTypes: [] }): Portal {
  return { statement, parameters: [], formats: [] };
}

function* readBody(stream: ByteStream): Parsing<Fields> {
  const length = new Fields(yield* stream.take(4), 'big-endian').unsigned(4);
  return new Fields(yield* stream.take(length - 4), 'big-endian');
}

function readValues(fields: Fields, formats: readonly number[], types: readonly number[]): ValueText[] {
  return fields.list(fields.unsigned(2), (index) => {
    const length = fields.signed(4);
    if (length === -1) return null;
    const bytes = fields.bytes(length);
    return (formats[index] ?? formats[0]) === 1 ? formatBinaryValue(bytes, types[index]) : formatBytes(bytes);
  });
}

function readNumbers(fields: Fields, size: number): number[] {
  return fields.list(fields.unsigned(2), () => fields.unsigned(size));
}

class Frontend {
  readonly #conversation: Conversation;
  readonly #pending: Queue<Pending>;
  readonly #statements = new Map<string, Statement>();
  readonly #portals = new Map<string, Portal>();
  /** The latest exchange, until a Sync or a Flush ends it. */
  #current: OpenExchange | undefined;
  #hasExecuted = false;

  constructor(conversation: Conversation, pending: Queue<Pending>) {
    this.#conversation = conversation;
    this.#pending = pending;
  }

  *read(): Parsing {
    const stream = this.#conversation.client;
    do if ((yield* stream.peek(1)) !== '\0') return;
    while (!this.#handleStartup(yield* readBody(stream)));
    for (;;) this.#handleMessage(yield* stream.take(1), yield* readBody(stream));
  }

  /** Returns false if another startup message follows. */
  #handleStartup(fields: Fields): boolean {
    const [major, minor] = [fields.unsigned(2), fields.unsigned(2)];
    if (major === MAJOR_VERSION) this.#addSetup('log in', 'startup');
    else if (minor === CANCEL_REQUEST) this.#addSetup('cancel a statement');
    else this.#addSetup('ask for encryption', 'encryption');
    return major === MAJOR_VERSION;
  }

  /** Without a `type`, the message has no reply. */
  #addSetup(text: string, type?: string): void {
    const exchange = this.#conversation.addRequest(
      createCommand('setup', text, type ? {} : { expects: 'nothing' }),
    );
    if (type !== undefined) this.#pending.push({ type, exchange, portal: createPortal() });
  }

  #handleMessage(type: string, fields: Fields): void {
    const conversation = this.#conversation;
    if (type === 'X') return this.#addSetup('log out');
    if (type === 'Q' || type === 'F') {
      const exchange = conversation.addRequest(
        type === 'F'
          ? createCommand('command', 'call a function', { isOpaque: true })
          : describeSql(decodeUtf8(fields.zeroTerminated()), [], 'postgres'),
      );
      conversation.joinTransaction(exchange);
      this.#current = undefined;
      return this.#pending.push({ type: 'Q', exchange, portal: createPortal() });
    }
    if ('PBDECSH'.includes(type)) return this.#handleExtended(type, fields);
    // Passwords, and the data of COPY.
    const latest = conversation.exchanges.findLast(({ role }) => role !== 'push');
    expectThat('pdcf'.includes(type) && latest !== undefined);
    conversation.extendRequest(latest);
  }

  #handleExtended(type: string, fields: Fields): void {
    const conversation = this.#conversation;
    const portal = this.#readPortal(type, fields);
    if (this.#current === undefined || (this.#hasExecuted && 'PBDE'.includes(type))) {
      const expects = type === 'H' ? 'nothing' : 'reply';
      this.#current = conversation.addRequest(createCommand('setup', 'sync', { expects }));
      this.#hasExecuted = false;
    }
    const exchange = this.#current;
    conversation.extendRequest(exchange);
    if ('PBDE'.includes(type)) {
      const command = describeSql(portal.statement.sql, portal.parameters, 'postgres');
      delete exchange.isOpaque;
      Object.assign(exchange, command, type === 'E' ? {} : { role: 'prepare', reads: [], writes: [] });
    }
    if (type === 'E') {
      conversation.joinTransaction(exchange);
      this.#hasExecuted = true;
    }
    if (type !== 'H') this.#pending.push({ type, exchange, portal });
    if (type === 'S' || (type === 'H' && !this.#hasExecuted)) this.#current = undefined;
  }

  /** Reads a message of the extended protocol, and returns what it is about. */
  #readPortal(type: string, fields: Fields): Portal {
    if (type === 'P') {
      const name = fields.zeroTerminated();
      const statement = { sql: decodeUtf8(fields.zeroTerminated()), parameterTypes: readNumbers(fields, 4) };
      this.#statements.set(name, statement);
      return createPortal(statement);
    }
    if (type === 'B') {
      const [name, statementName] = [fields.zeroTerminated(), fields.zeroTerminated()];
      // SQL's PREPARE can have defined it.
      const statement = this.#statements.get(statementName) ?? {
        sql: `EXECUTE ${statementName}`,
        parameterTypes: [],
      };
      const parameters = readValues(fields, readNumbers(fields, 2), statement.parameterTypes);
      const portal = { statement, parameters, formats: readNumbers(fields, 2) };
      this.#portals.set(name, portal);
      return portal;
    }
    if (type === 'D' && fields.bytes(1) === 'S')
      return createPortal(this.#statements.get(fields.zeroTerminated()));
    return ('DE'.includes(type) && this.#portals.get(fields.zeroTerminated())) || createPortal();
  }
}

class Backend {
  readonly #conversation: Conversation;
  readonly #pending: Queue<Pending>;
  /** The exchanges that have ended since the last ReadyForQuery, and whether one has failed or rolled back. */
  #finished: OpenExchange[] = [];
  #hasRolledBack = false;
  /** The server ignores a Sync that the client has sent before it knew that COPY had begun. */
  #ignoresSync = false;

  constructor(conversation: Conversation, pending: Queue<Pending>) {
    this.#conversation = conversation;
    this.#pending = pending;
  }

  *read(): Parsing {
    const conversation = this.#conversation;
    for (;;) {
      const type = yield* conversation.server.take(1);
      const pending = this.#pending.first;
      if (pending?.type === 'encryption' && type !== 'E') {
        this.#pending.shift();
        conversation.extendReply(pending.exchange, { summary: type === 'N' ? 'no' : 'yes' });
        continue;
      }
      expectThat('123ACDEGHIKNRSTVWZcdnstv'.includes(type));
      const fields = yield* readBody(conversation.server);
      if (type === 'A') this.#handleNotification(fields);
      else if (pending !== undefined) this.#handleReply(type, fields, pending);
      else if (type === 'E') conversation.addPush('error', readError(fields));
    }
  }

  #handleNotification(fields: Fields): void {
    fields.bytes(4);
    const [channel, payload] = [fields.zeroTerminated(), fields.zeroTerminated()];
    this.#conversation.addPush(`notification on ${formatBytes(channel)}`, {
      summary: toLine(formatBytes(payload)),
    });
  }

  #handleReply(type: string, fields: Fields, pending: Pending): void {
    const { exchange, portal } = pending;
    const { statement } = portal;
    if (type === 'Z') return this.#handleReady(fields.bytes(1));
    this.#conversation.extendReply(exchange);
    if (type === 'E') {
      exchange.result = readError(fields);
      this.#hasRolledBack = true;
    } else if (type === 't') statement.parameterTypes = readNumbers(fields, 4);
    else if (type === 'T') statement.columns = fields.list(fields.unsigned(2), () => readColumn(fields));
    else if (type === 'G') this.#ignoresSync = pending.type === 'E';
    // A stream of replication begins.
    else if (type === 'W') exchange.expects = 'event';
    else if (type === 'D') {
      pending.rows ??= new RowCollector();
      pending.rows.add(() =>
        readValues(fields, portal.formats, statement.columns?.map(({ type }) => type) ?? []),
      );
    } else if ('CIs'.includes(type)) this.#finish(pending, type === 'C' ? fields.zeroTerminated() : '');
    if (!'123TnCIs'.includes(type) || !'PBDEC'.includes(pending.type)) return;
    this.#pending.shift();
    if (this.#ignoresSync && this.#pending.first?.type === 'S') this.#pending.shift();
    this.#ignoresSync = false;
    if (exchange.role === 'prepare' && this.#pending.first?.exchange !== exchange) exchange.result ??= OK;
  }

  /** Of a query with several statements, the last result that has rows or changes is kept. */
  #finish(pending: Pending, tag: string): void {
    const { exchange, portal } = pending;
    const { columns } = portal.statement;
    const [, changed] = CHANGE_TAG.exec(tag) ?? [];
    const changes = changed === undefined ? undefined : createChangeResult(Number(changed));
    const rows = pending.rows ?? (columns === undefined ? undefined : new RowCollector());
    if (rows !== undefined) rows.columns = columns?.map(({ name }) => name) ?? [];
    if (rows !== undefined || changes !== undefined)
      exchange.result = { ...OK, ...changes, ...rows?.toResult() };
    // COMMIT gets the tag ROLLBACK if the transaction had failed.
    else
      exchange.result ??= exchange.role === 'commit' && tag === 'ROLLBACK' ? { summary: 'rolled back' } : OK;
    if (tag === 'ROLLBACK' || tag === 'COMMIT') this.#hasRolledBack = tag === 'ROLLBACK';
    this.#finished.push(exchange);
    pending.rows = undefined;
    if (pending.type === 'Q') delete portal.statement.columns;
  }

  /** @param status `I` outside of a transaction, `T` in one, `E` in a failed one */
  #handleReady(status: string): void {
    const conversation = this.#conversation;
    let last: Pending | undefined;
    // After an error the server skips all messages up to a Sync.
    do {
      last = this.#pending.shift();
      expectThat(last !== undefined);
      const isSkipped = 'PBDE'.includes(last.type);
      conversation.extendReply(last.exchange, last.exchange.result ?? (isSkipped ? SKIPPED : OK));
    } while ('PBDEC'.includes(last.type));
    const ran = [...new Set([...this.#finished, last.exchange])].filter(({ role }) => role !== 'prepare');
    for (const [index, exchange] of ran.entries()) {
      const isLast = index === ran.length - 1;
      if (isLast && status !== 'I') conversation.settleTransaction(exchange, 'open');
      else if (isLast)
        conversation.settleTransaction(exchange, this.#hasRolledBack ? 'rolled-back' : 'committed');
      else if (exchange.role === 'commit' || exchange.role === 'rollback')
        conversation.settleTransaction(
          exchange,
          exchange.role === 'commit' && exchange.result === OK ? 'committed' : 'rolled-back',
        );
    }
    this.#finished = [];
    this.#hasRolledBack = false;
  }
}

const SKIPPED = createErrorResult('skipped', 'an earlier statement has failed');

function readColumn(fields: Fields): { readonly name: string; readonly type: number } {
  const name = formatBytes(fields.zeroTerminated());
  // The table and the column's number; after the type, its size, modifier and format.
  fields.bytes(6);
  const type = fields.unsigned(4);
  fields.bytes(8);
  return { name, type };
}

function readError(fields: Fields): ExchangeResult {
  const parts = new Map<string, string>();
  for (let code = fields.bytes(1); code !== '\0'; code = fields.bytes(1))
    parts.set(code, fields.zeroTerminated());
  return createErrorResult(
    formatBytes(parts.get('C') ?? ''),
    formatBytes(parts.get('M') ?? ''),
    ERROR_CLASSES,
  );
}
