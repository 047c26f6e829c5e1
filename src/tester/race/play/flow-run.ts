import { runsApplication } from '../../../scenario/processes.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { type FlowRequest, isFlowRequest, UntestableError } from './flow.ts';
import { holdInProcess, isInProcess } from './in-process.ts';
import { type Detail, type LiveExchange, type OwnSocket, Session } from './session.ts';

/** A request without a response after this long never gets one. */
export const RESPONSE_TIMEOUT_MS = 60_000;
/** An application that stays busy for this long beyond the quiet time is taken as it is. */
const MAX_SETTLE_MS = 30_000;

export interface RunSettings {
  readonly scenario: Scenario;
  /** The shapes of the statements that the application sends without any request. */
  readonly background: ReadonlySet<string>;
  /** The application is quiet when there has been no other statement for this long. */
  readonly quietMs: number;
}

export interface SentRequest {
  readonly request: FlowRequest;
  readonly socket: OwnSocket;
  readonly sentAt: number;
  status: number | undefined;
  respondedAt: number | undefined;
}

export function hasEnded({ status, socket }: SentRequest): boolean {
  return status !== undefined || socket.hasEnded;
}

/** One run in which the clients play their flow up to a request, and the caller then takes over. */
export class FlowRun {
  readonly session: Session;
  readonly settings: RunSettings;
  /** What services have sent since `begin`, without greetings. */
  statements: LiveExchange[] = [];
  /** Called when a statement is sent, before it can arrive. */
  onStatement: (statement: LiveExchange) => void = () => {};
  /** The tick of `begin`, and that of the latest response or statement that was no background work. */
  beganAt = 0;
  activeAt = 0;
  /** Like `activeAt`, but background work counts if it has changed rows. */
  changedAt = 0;
  readonly #flowRequests: LiveExchange[] = [];
  readonly #sent: SentRequest[] = [];
  readonly #seen = new Set<LiveExchange>();
  #stopIndex = Infinity;

  constructor(settings: RunSettings, detail?: Detail) {
    this.settings = settings;
    this.session = new Session(settings.scenario, detail);
    this.session.onExchange = (live, isPast) => this.#observe(live, isPast);
  }

  /**
   * Plays the flow until the request of this index is about to arrive, and stops its clients there.
   * @param isSaved whether the undisturbed flow is saved there, so that later requests are reached from that point
   */
  playFlow(index: number, isSaved = false): void {
    const { session } = this;
    const playTo = (last: number): boolean =>
      session.playUntil(() => this.#flowRequests.length > last || session.isOver);
    this.#stopIndex = index;
    // A request within a process is held at once, so the flow is undisturbed only up to the one before it.
    playTo(session.scenario.hosts.some(({ process }) => process?.hostsApplication) ? index - 1 : index);
    if (isSaved) session.saveSnapshot();
    playTo(index);
    if (this.#flowRequests.length <= index)
      throw new UntestableError('the flow ends before it when it is played again');
    session.decodeAll();
    // Of pipelined requests the first one counts. Its stream ends, since a server with few workers must not keep one waiting.
    for (const { exchange, connection } of this.#flowRequests.slice(index).reverse())
      if (!isInProcess(connection)) session.hold(connection, 'server', exchange.request.start, true);
    for (const { number, process } of session.scenario.hosts)
      if (process?.role === 'client' && !process.hostsApplication) session.control('pause', number);
  }

  /**
   * A test that goes on would change the data during a trial.
   * @throws UntestableError
   */
  requireTestWaits(): void {
    const [held, ...later] = this.#flowRequests.slice(this.#stopIndex);
    if (held === undefined || !isInProcess(held.connection)) return;
    const hasSent = later.some(
      ({ connection, exchange }) => (connection.findTimes(exchange)?.sent ?? 0) > this.beganAt,
    );
    if (hasSent || this.session.exits.some(({ host }) => host === held.connection.client))
      throw new UntestableError(
        `the test does not wait while ${held.exchange.shape} is held; switch off its timeout`,
      );
  }

  /** Forgets the statements so far. */
  begin(): void {
    this.statements = [];
    this.beganAt = this.session.now;
    this.activeAt = this.changedAt = this.session.now;
  }

  /** Sends a request on a new connection. */
  send(request: FlowRequest): SentRequest {
    const sent = this.connect(request);
    sent.socket.write(request.bytes);
    return sent;
  }

  /** Opens the connection for a request, which the caller must then write. */
  connect(request: FlowRequest): SentRequest {
    const held = this.#flowRequests[this.#stopIndex]?.connection;
    // supertest listens on another port for each request.
    const { port } = isInProcess(request) && held?.server === request.server ? held : request;
    const socket = this.session.connect(request.client, request.server, port);
    const sent = { request, socket, sentAt: this.session.now, status: undefined, respondedAt: undefined };
    this.#sent.push(sent);
    return sent;
  }

  awaitResponses(): void {
    const { session } = this;
    const lastSentAt = this.#sent.at(-1)?.sentAt ?? 0;
    session.playUntil(() => this.#sent.every(hasEnded), lastSentAt + RESPONSE_TIMEOUT_MS - session.now);
  }

  settle(quietMs = this.settings.quietMs): void {
    const { session } = this;
    const from = session.now;
    session.playUntil(() => session.now - Math.max(from, this.activeAt) >= quietMs, quietMs + MAX_SETTLE_MS);
  }

  #observe(live: LiveExchange, isPast: boolean): void {
    const { scenario, background } = this.settings;
    const { exchange, connection } = live;
    const isNew = !this.#seen.has(live);
    if (isFlowRequest(scenario, live)) {
      this.#seen.add(live);
      if (isNew) this.#flowRequests.push(live);
      const isLate = isNew && this.#flowRequests.length > this.#stopIndex;
      // During a request, the application may call a stub in its own process.
      if (isLate && isInProcess(connection) && this.#sent.length === 0) holdInProcess(this.session, live);
      const sent = this.#sent.find(({ socket }) => socket.key === connection.key);
      if (sent === undefined || exchange.result === undefined || sent.status !== undefined) return;
      sent.status = exchange.result.status;
      sent.respondedAt = this.activeAt = this.session.now;
    }
    if (['setup', 'prepare', 'push'].includes(exchange.role)) return;
    if (!runsApplication(scenario.hosts[connection.client - 1]) || isInProcess(connection)) return;
    this.#seen.add(live);
    if (isPast) return;
    if (!background.has(exchange.shape) || (exchange.result?.changedCount ?? 0) > 0)
      this.changedAt = this.session.now;
    if (!background.has(exchange.shape)) this.activeAt = this.session.now;
    if (!isNew) return;
    this.statements.push(live);
    this.onStatement(live);
  }
}
