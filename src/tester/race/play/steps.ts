/** Carries out the steps of a schedule. */

import type { RaceStep } from '../../plan/race-schedule.ts';
import { isRefused, type Response, type Statement, type Wait } from '../check/observation.ts';
import { type FlowRequest, UntestableError } from './flow.ts';
import { type FlowRun, hasEnded, RESPONSE_TIMEOUT_MS, type SentRequest } from './flow-run.ts';
import type { LiveExchange } from './session.ts';

/** Longer than usual polling intervals and the 30 s of usual locks. */
const LONG_QUIET_MS = 35_000;
/** After an actor has ended, workers get this long to act on what they see. */
const WORKER_MS = 50;
/** By then a connection or a short request has reached its server. */
const ARRIVAL_MS = 10;

/** A schedule names a request, host or statement that the run does not have. */
export class MisfitError extends UntestableError {}

export class StepRunner {
  readonly run: FlowRun;
  /** By actor. */
  readonly sent = new Map<number, SentRequest>();
  readonly endedDuringHold = new Map<number, NonNullable<Response['duringHold']>>();
  readonly senders = new Map<LiveExchange, Statement['by']>();
  readonly sentAt = new Map<LiveExchange, number>();
  readonly stopped = new Set<number>();
  readonly awaited = new Set<LiveExchange>();
  readonly waits: Wait[] = [];
  killed: { readonly actor: number; readonly host: number; readonly statementCount: number } | undefined;
  /** When a process was restarted that was still running. */
  restartedAt: number | undefined;
  retried: SentRequest | undefined;
  readonly #requests: readonly FlowRequest[];
  readonly #unwritten: SentRequest[] = [];
  readonly #holds = new Map<number, () => void>();
  readonly #sendersByTransaction = new Map<string | undefined, Statement['by']>();
  #onStatement: (statement: LiveExchange) => void = () => {};

  constructor(run: FlowRun, requests: readonly FlowRequest[]) {
    this.run = run;
    this.#requests = requests;
    run.onStatement = (statement) => {
      const { transaction } = statement.exchange;
      const sender = this.#findSender(statement);
      if (transaction !== undefined && sender !== 'unknown')
        this.#sendersByTransaction.set(transaction, sender);
      this.sentAt.set(statement, run.session.now);
      this.senders.set(statement, sender);
      this.#onStatement(statement);
    };
  }

  /** @throws MisfitError */
  take(step: RaceStep): void {
    if ('start' in step) return this.#start(step.start);
    this.#writeRequests();
    if ('hold' in step) this.#hold(step.hold, step.statement, step.unsent);
    else if ('release' in step) this.#release(step.release);
    else if ('wait' in step) this.#wait(step.wait, step.ms);
    else if ('gather' in step) this.#gather(step.gather, step.ms);
    else if ('kill' in step) this.#kill(step.kill, step.statement, step.unsent);
    else if ('stop' in step) this.#stop(step.stop);
    else if ('until' in step) this.#playUntil(step.until);
    else if ('retry' in step) this.#retry(step.retry);
    else if ('settle' in step) this.#settle(step.settle);
    else this.#restart(step.restart);
  }

  #restart(host: number): void {
    const { session } = this.run;
    if (this.killed && this.killed.host !== host)
      throw new MisfitError('another host was killed than its schedule restarts');
    if (!this.killed) this.restartedAt = session.now;
    session.control('restart', requireNamed(session.scenario.hosts[host - 1], 'host').number);
  }

  /** What is meant for a stopped host goes to another one of its service. */
  #start(actor: number): void {
    const request = requireNamed(this.#requests[actor], 'actor');
    const { hosts } = this.run.session.scenario;
    const service = hosts[request.server - 1]?.process?.service;
    const standIn = hosts.find(
      ({ number, process }) => process?.service === service && !this.stopped.has(number),
    );
    const server = this.stopped.has(request.server) ? requireNamed(standIn, 'host').number : request.server;
    const sent = this.run.connect({ ...request, server });
    this.sent.set(actor, sent);
    this.#unwritten.push(sent);
  }

  /** An event loop may accept only one connection in a turn, but it reads all that it has accepted. */
  #writeRequests(): void {
    const { session } = this.run;
    const all = this.#unwritten.splice(0);
    if (all.length > 1) session.play(ARRIVAL_MS);
    const release = all.length > 1 && session.holdTogether(all.map(({ socket }) => socket));
    for (const { socket, request } of all) socket.write(request.bytes);
    if (!release) return;
    session.play(ARRIVAL_MS);
    this.#widenGaps();
    release();
  }

  /** No hold reaches the gap of an `await` on a thread pool: holding a file or SQLite stops the whole event loop. */
  #widenGaps(): void {
    if (this.#countRunning() > 1) this.run.session.slowHandOffs();
  }

  #countRunning(): number {
    return [...this.sent.values()].filter((sent) => !hasEnded(sent)).length;
  }

  #stop(host: number): void {
    this.stopped.add(requireNamed(this.run.session.scenario.hosts[host - 1], 'host').number);
    this.run.session.control('kill', host);
  }

  #playUntil(ms: number): void {
    const { run } = this;
    const getLeftMs = (): number => run.beganAt + ms - run.session.now;
    this.#markAwaited(() =>
      run.session.playUntil(() => [...this.sent.values()].every(hasEnded), getLeftMs()),
    );
    run.session.play(getLeftMs());
    run.changedAt = run.session.now;
  }

  /** While all other actors are held or have ended, a statement is from the one that runs. */
  #findSender({ exchange: { transaction, shape } }: LiveExchange): Statement['by'] {
    const known = this.#sendersByTransaction.get(transaction);
    if (known !== undefined) return known;
    const free = [...this.sent].filter(([actor]) => !this.#holds.has(actor));
    const [running, ...others] = free.filter(([, sent]) => !hasEnded(sent));
    if (running !== undefined) return others.length === 0 ? running[0] : 'unknown';
    if (this.run.settings.background.has(shape)) return 'none';
    // Work that goes on after a response.
    return free.sort(([, a], [, b]) => (b.respondedAt ?? 0) - (a.respondedAt ?? 0))[0]?.[0] ?? 'none';
  }

  /** Plays until the `request` of a statement is sent, or the server has begun its `reply`, or has told its `result`. */
  #reach(position: number, stage: 'request' | 'reply' | 'result'): LiveExchange {
    const { run } = this;
    const isReached = (): boolean => run.statements[position]?.exchange[stage] !== undefined;
    const statement = run.session.playUntil(isReached, RESPONSE_TIMEOUT_MS) && run.statements[position];
    if (!statement) throw new MisfitError('it does not send the same statements each time');
    return statement;
  }

  #hold(actor: number, position: number, isUnsent = false): void {
    const part = isUnsent ? 'request' : 'reply';
    const { connection, exchange } = this.#reach(position, part);
    this.#holds.set(
      actor,
      this.run.session.hold(connection, isUnsent ? 'server' : 'client', exchange[part]?.start ?? 0),
    );
  }

  #release(actor: number): void {
    this.#markEnded((other) => other === actor);
    this.#widenGaps();
    requireNamed(this.#holds.get(actor), 'hold')();
    this.#holds.delete(actor);
  }

  #markEnded(isHeld: (actor: number) => boolean): void {
    for (const [actor, sent] of this.sent)
      if (hasEnded(sent)) this.endedDuringHold.set(actor, isHeld(actor) ? 'own' : 'other');
  }

  #wait(actor: number, maxMs: number): void {
    const { session, statements } = this.run;
    const sent = requireNamed(this.sent.get(actor), 'actor');
    const earlierCount = statements.length;
    if (session.playUntil(() => hasEnded(sent), maxMs)) session.play(WORKER_MS);
    // If no database keeps it waiting, it may be a lock in memory, or the held connection.
    const isAnswered = statements
      .slice(earlierCount)
      .every(
        ({ exchange }) => exchange.result !== undefined || this.run.settings.background.has(exchange.shape),
      );
    this.waits.push(hasEnded(sent) ? 'none' : isAnswered ? 'in-memory' : 'for-store');
  }

  /** Meanwhile a pool opens the connections that it lacks, so that the statements really overlap. */
  #gather(shapes: readonly string[], maxMs: number): void {
    const { session } = this.run;
    const releases: (() => void)[] = [];
    this.#onStatement = ({ exchange, connection }) => {
      if (shapes.includes(exchange.shape))
        releases.push(session.hold(connection, 'server', exchange.request.start));
    };
    // Without any request, it waits for a worker.
    const minCount = this.#countRunning() === 0 ? 1 : 0;
    session.playUntil(() => releases.length >= Math.max(minCount, this.#countRunning()), maxMs);
    this.#onStatement = () => {};
    // The last of them is still on its way.
    session.play(2);
    this.#markEnded(() => false);
    this.#widenGaps();
    for (const release of releases) release();
  }

  #kill(actor: number, position: number, isUnsent = false): void {
    const { connection, exchange } = this.#reach(position, isUnsent ? 'request' : 'result');
    const host = connection.client;
    if (isUnsent) this.run.session.hold(connection, 'server', exchange.request.start, true);
    this.killed = { actor, host, statementCount: isUnsent ? position : this.run.statements.length };
    this.run.session.control('kill', host);
  }

  #retry(actor: number): void {
    const { status, request } = requireNamed(this.sent.get(actor), 'actor');
    if (isRefused(status)) this.retried = this.run.send(request);
  }

  #settle(length: 'short' | 'long'): void {
    this.#markAwaited(() => this.run.awaitResponses());
    this.run.settle(length === 'long' ? LONG_QUIET_MS : undefined);
  }

  #markAwaited(awaitResponses: () => void): void {
    if ([...this.sent.values()].every(hasEnded)) return;
    awaitResponses();
    for (const statement of this.run.statements)
      if (statement.exchange.result !== undefined) this.awaited.add(statement);
  }
}

export function requireNamed<Value>(value: Value | undefined, what: string): Value {
  if (value === undefined) throw new MisfitError(`the run has no such ${what} as its schedule names`);
  return value;
}
