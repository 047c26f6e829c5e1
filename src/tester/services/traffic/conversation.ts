import { ByteStream, type Parsing } from './bytes.ts';
import type { Command, Exchange, ExchangeResult, ExchangeRole, Side, WireProtocol } from './exchange.ts';

/** An exchange that its parser still fills in. */
export type OpenExchange = { -readonly [Field in keyof Exchange]: Exchange[Field] };

/** The parser of one protocol. */
export interface ProtocolParser {
  readonly name: WireProtocol;
  readonly firstSide: Side;
  /** Whether a connection that begins with these bytes has this protocol. Undefined if more are needed. */
  recognize(bytes: string): boolean | undefined;
  /** Returns a reader for each side. If one of them ends, the rest of the connection is shown as bytes. */
  start(conversation: Conversation): Readonly<Record<Side, Parsing>>;
}

/** Creates a command that has no parameters and touches no data. */
export function createCommand(role: ExchangeRole, text: string, fields: Partial<Command> = {}): Command {
  const expects = role === 'push' ? 'nothing' : 'reply';
  return {
    role,
    text,
    parameters: [],
    summary: text,
    shape: text,
    reads: [],
    writes: [],
    expects,
    ...fields,
  };
}

/** What the parsers of a connection read from, and write to. */
export class Conversation {
  readonly client = new ByteStream();
  readonly server = new ByteStream();
  readonly exchanges: OpenExchange[] = [];
  protocol: WireProtocol = 'unknown';
  /** The exchanges that have changed since the decoder last cleared this set. */
  readonly changed = new Set<OpenExchange>();
  /** For each side, the offset up to which bytes belong to an exchange. */
  readonly assigned = { client: 0, server: 0 };
  readonly #name: string;
  #transactionCount = 0;
  #transaction: string | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  /** Adds an exchange, whose request is what the client's reader has taken since the last one. */
  addRequest(command: Command): OpenExchange {
    const start = this.assigned.client;
    const exchange = { ...command, protocol: this.protocol, request: { start, end: start } };
    this.exchanges.push(exchange);
    if (command.role !== 'push') this.extendRequest(exchange);
    return exchange;
  }

  extendRequest(exchange: OpenExchange): void {
    this.assigned.client = this.client.offset;
    exchange.request = { start: exchange.request.start, end: this.client.offset };
    this.changed.add(exchange);
  }

  /** Adds to a reply what the server's reader has taken since the last call. */
  extendReply(exchange: OpenExchange, result?: ExchangeResult): void {
    exchange.reply = { start: exchange.reply?.start ?? this.assigned.server, end: this.server.offset };
    this.assigned.server = this.server.offset;
    if (result !== undefined) exchange.result = result;
    this.changed.add(exchange);
  }

  /** Adds something that the server has sent unasked. */
  addPush(shape: string, result: ExchangeResult): void {
    this.extendReply(this.addRequest(createCommand('push', shape)), result);
  }

  /** Puts a command into the connection's transaction, as far as the commands so far tell. */
  joinTransaction(exchange: OpenExchange): void {
    if (exchange.role === 'begin') this.#openTransaction();
    if (this.#transaction !== undefined) exchange.transaction = this.#transaction;
    if (exchange.role === 'commit' || exchange.role === 'rollback') this.#transaction = undefined;
  }

  /** Takes the server's word on the transaction after an exchange. It may have begun or ended implicitly. */
  settleTransaction(exchange: OpenExchange, state: 'open' | 'committed' | 'rolled-back'): void {
    if (state === 'open') exchange.transaction ??= this.#openTransaction();
    else if (exchange.transaction !== undefined) {
      exchange.transactionEnd = state;
      if (this.#transaction === exchange.transaction) this.#transaction = undefined;
    }
  }

  #openTransaction(): string {
    if (this.#transaction === undefined) this.#transactionCount += 1;
    this.#transaction = `${this.#name}#${this.#transactionCount}`;
    return this.#transaction;
  }
}
