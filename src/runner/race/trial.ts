import type { Table } from '../../base/model/stored-data.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { nameServiceHosts } from '../../sim/scenario/services.ts';
import type { Exchange } from '../../sim/traffic/exchange.ts';
import { cut, toLine } from '../../sim/traffic/values.ts';
import { findErrorLine } from '../run/error-line.ts';
import { hasChangedData, indexTransactionEnds, isAcceptedChange, LOCKING_READ } from '../traffic/effects.ts';
import { type FlowRequest, isFlowRequest, requireFlowPassed, UntestableError } from './flow.ts';
import { readStores, type Store } from './read-stores.ts';
import { type LiveExchange, Session } from './session.ts';

const MAX_ERROR_LENGTH = 160;
/** A request without a response after this long never gets one. */
const RESPONSE_TIMEOUT_MS = 60_000;
/** An application that stays busy for this long beyond the quiet time is taken as it is. */
const MAX_SETTLE_MS = 30_000;
const FLOW_PAUSE_MS = 100;

export interface TrialSettings {
  readonly scenario: Scenario;
  readonly stores: readonly Store[];
  /** The shapes of the statements that the application sends without any request. */
  readonly background: ReadonlySet<string>;
  /** A trial ends when there has been no other statement for this long. */
  readonly quietMs: number;
}

/** A request that a trial has sent. */
export interface SentRequest {
  readonly sentAt: number;
  readonly status: number | undefined;
  readonly hasEnded: boolean;
  /** Whether the response reports errors in its body, as GraphQL does with status 200. */
  readonly hasErrors: boolean;
}

/** Whether a statement has changed data, or has asked another service to. */
export function isWrite(statement: Exchange): boolean {
  return hasChangedData(statement) || isAcceptedChange(statement);
}

/** One run in which the clients play their flow up to a request, and the caller then takes over. */
export class Trial {
  readonly session: Session;
  /** What services have sent since `begin`, without greetings and background work. */
  statements: LiveExchange[] = [];
  /** The tick of `begin`. */
  beganAt = 0;
  /** When the latest response came, and which statements had their replies by then. */
  responded = { tick: 0, awaited: new Set<Exchange>() };
  readonly #settings: TrialSettings;
  readonly #flowRequests: LiveExchange[] = [];
  #lastActivity = 0;
  #earlierExits = 0;

  constructor(settings: TrialSettings) {
    this.#settings = settings;
    this.session = new Session(settings.scenario);
    const counted = new Set<LiveExchange>();
    this.session.onExchange = (live) => {
      if (isFlowRequest(settings.scenario, live) && !this.#flowRequests.includes(live))
        this.#flowRequests.push(live);
      if (!this.#isStatement(live)) return;
      if (!settings.background.has(live.exchange.shape)) this.#lastActivity = this.session.now;
      if (!counted.has(live)) this.statements.push(live);
      counted.add(live);
    };
  }

  get background(): ReadonlySet<string> {
    return this.#settings.background;
  }

  /** Plays the flow until the request of this index is about to arrive, and stops its clients there. */
  playFlow(index: number, { settles } = { settles: true }): void {
    const { session } = this;
    const { scenario } = session;
    // A server with few workers must not keep one waiting for that request.
    this.#holdFlowAt(index, { isEnd: true });
    for (const { number, process } of scenario.hosts)
      if (process?.role === 'client') session.control('pause', number);
    if (settles) this.settle();
    this.begin();
  }

  /** Plays the whole flow. Returns the tables as they are before each request and at the end, all in one list. */
  readDuringFlow(): readonly Table[] {
    const tables: Table[] = [];
    while (!this.session.isOver) {
      const release = this.#holdFlowAt(this.#flowRequests.length);
      // A client may give up on a request that waits for long.
      this.session.play(FLOW_PAUSE_MS);
      tables.push(...this.readData());
      release();
    }
    requireFlowPassed(this.session);
    this.settle();
    return [...tables, ...this.readData()];
  }

  /** Plays until the client sends the request of this index, which it holds, or until the flow is over. */
  #holdFlowAt(index: number, { isEnd } = { isEnd: false }): () => void {
    const { session } = this;
    session.playUntil(() => this.#flowRequests.length > index || session.isOver);
    // Of pipelined requests the first one counts.
    const held = this.#flowRequests.slice(index).reverse();
    const releases = held.map(({ exchange, connection }) =>
      session.hold(connection, 'server', exchange.request.start, isEnd),
    );
    return () => {
      for (const release of releases) release();
    };
  }

  /** Forgets the statements so far. */
  begin(): void {
    this.statements = [];
    this.beganAt = this.session.now;
    this.#earlierExits = this.session.exits.length;
  }

  /** Sends a request on a new connection. */
  send({ client, server, port, bytes }: FlowRequest, host = server): SentRequest {
    const { session } = this;
    const socket = session.connect(client, host, port);
    socket.write(bytes);
    const getResult = () => session.connections.get(socket.key ?? '')?.decoder.exchanges[0]?.result;
    return {
      sentAt: session.now,
      get status() {
        return getResult()?.status;
      },
      get hasErrors() {
        return /"errors"\s*:\s*\[\s*\{/.test(getResult()?.body ?? '');
      },
      get hasEnded() {
        return this.status !== undefined || socket.hasEnded;
      },
    };
  }

  /**
   * Plays until the server has begun its `reply` to a statement, or has told its `result`.
   * @throws UntestableError if that does not happen
   */
  reach(point: number, stage: 'reply' | 'result'): LiveExchange {
    const isReached = (): boolean => this.statements[point]?.exchange[stage] !== undefined;
    const statement = this.session.playUntil(isReached, RESPONSE_TIMEOUT_MS) && this.statements[point];
    if (!statement) throw new UntestableError('it does not send the same statements each time');
    return statement;
  }

  /** Waits for the responses, and for what the application does after them. */
  finish(...requests: readonly SentRequest[]): void {
    this.session.playUntil(() => requests.every(({ hasEnded }) => hasEnded), RESPONSE_TIMEOUT_MS);
    const awaited = this.statements.flatMap(({ exchange }) =>
      exchange.result === undefined ? [] : [exchange],
    );
    this.responded = { tick: this.session.now, awaited: new Set(awaited) };
    this.settle();
  }

  /** Sends a request, and waits until all is quiet. Returns its status. */
  call(request: FlowRequest, host?: number): number | undefined {
    const sent = this.send(request, host);
    this.finish(sent);
    return sent.status;
  }

  settle(quietMs = this.#settings.quietMs): void {
    const { session } = this;
    this.#lastActivity = session.now;
    session.playUntil(() => session.now - this.#lastActivity >= quietMs, quietMs + MAX_SETTLE_MS);
  }

  readData(): readonly Table[] {
    return readStores(this.session, this.#settings.stores);
  }

  /** Returns what is wrong whatever the data is: a dead process, a request that hangs, or locks that stay. */
  listDamage(...requests: readonly SentRequest[]): readonly string[] {
    const { scenario, exits } = this.session;
    const names = nameServiceHosts(scenario.hosts);
    const dead = exits
      .slice(this.#earlierExits)
      .filter((host) => scenario.hosts[host - 1]?.process?.role === undefined);
    if (dead.length > 0) return dead.map((host) => `${names[host - 1]} dies${this.#describeDeath(host)}`);
    const ended = indexTransactionEnds(this.statements.map(({ exchange }) => exchange));
    const isLeftOpen = ({ exchange, connection }: LiveExchange): boolean =>
      connection.isOpen &&
      exchange.transaction !== undefined &&
      !ended.has(exchange.transaction) &&
      // Some drivers begin a transaction for each read, and leave it open.
      (isWrite(exchange) || LOCKING_READ.test(exchange.shape));
    return [
      ...(requests.some(({ hasEnded }) => !hasEnded) ? ['a request never ends'] : []),
      ...(this.statements.some(isLeftOpen) ? ['a transaction is left open'] : []),
    ];
  }

  #describeDeath(host: number): string {
    const error = this.session.rareEvents
      .flatMap((event) =>
        event.kind === 'noted' &&
        event.tick >= this.beganAt &&
        event.node === host &&
        event.note.kind === 'process-threw'
          ? [event.note.message]
          : [],
      )
      .at(-1);
    return error === undefined ? '' : `: ${cut(findErrorLine(error) ?? toLine(error), MAX_ERROR_LENGTH)}`;
  }

  #isStatement({ exchange: { role, shape }, connection }: LiveExchange): boolean {
    const { scenario, background } = this.#settings;
    if (role === 'setup' || role === 'prepare' || role === 'push') return false;
    // A poller's BEGIN looks like that of a request.
    if (role === 'command' && background.has(shape)) return false;
    return scenario.hosts[connection.client - 1]?.process?.role === undefined;
  }
}
