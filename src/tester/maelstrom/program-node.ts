import { assert } from '../../base/lib/assert.ts';
import type { NodeId, Tick, Ticks, Timer } from '../../base/lib/numbers.ts';
import type { ClientInput } from '../../base/model/client-input.ts';
import { type Operation, UNAVAILABLE } from '../../base/model/operation.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { AnyMessage } from '../../sim/trace/kinds.ts';
import type { Host } from '../../sim/world/host.ts';
import type { HostEffects, HostInput, NodeView } from '../../sim/world/hosted-node.ts';
import type { Callers } from './callers.ts';
import type { HostNames } from './host-names.ts';
import {
  type MaelstromNode,
  type MessageBody,
  type ProgramMessage,
  parseMessage,
} from './maelstrom-protocol.ts';
import type { SteppedProgram } from './stepped-program.ts';
import { createRequestBody, getRequestId, parseResult, STORE_CLIENT } from './store-client.ts';

/** The dependencies of a `ProgramNode`. */
interface ProgramNodeOptions {
  readonly name: string;
  readonly host: Host;
  readonly names: HostNames;
  readonly callers: Callers;
  readonly requestQueue: RequestQueue;
  readonly effects: HostEffects;
  /** Schedules `runScheduled` after all messages of this tick have arrived. */
  readonly scheduleRun: () => void;
  /** Called if the program exits or violates the protocol. */
  readonly onFailure: (problem: string, now: Tick, advice?: string) => void;
}

const TIMERS = { wake: 0, loopbackMessages: 1, init: 2 } as const;
/** The names of `TIMERS`, by timer. They are part of the trace, as are the problems passed to `onFailure`. */
const TIMER_LABELS = ['wakes', 'hears itself', 'init is due'];
/** How long a program has to reply to `init`. See `rpc!` in maelstrom/db.clj. */
const INIT_TIMEOUT_TICKS = 10_000 as Ticks;
const INIT_MESSAGE_ID = 1;
const NANOSECONDS_PER_TICK = 1_000_000;
/** A program that wakes more often than this within one tick is assumed to be in an infinite loop. */
const MAX_STEPS_PER_TICK = 10_000;

/**
 * A simulated node that is backed by a Maelstrom program. It writes incoming messages to the program's stdin,
 * runs the program in virtual time until it blocks, and routes the messages from its stdout.
 *
 * Input comes from the simulator (`step`), other nodes (`receive`), Maelstrom's clients (`call`) and Orrery's
 * clients (`request`). A message schedules one run per tick: first `startInBackground`, then `runScheduled`.
 */
export class ProgramNode implements MaelstromNode {
  readonly #program: SteppedProgram;
  readonly #options: ProgramNodeOptions;
  /** Unanswered operations of Orrery's own workloads, by request ID. */
  readonly #pendingOperations = new Map<number, Operation>();
  /** Messages that the program sent to itself. They are delivered in the next tick. */
  readonly #loopbackMessages: string[] = [];
  /** Client messages that are buffered until the program replies to `init`. Undefined after that. */
  #preInitMessages: string[] | undefined = [];
  /** Whether a `runScheduled` call is pending. */
  #isScheduled = false;
  #hasEnded = false;
  /** The program's virtual time. It never goes backward. */
  #programTimeNs = 0;

  constructor(program: SteppedProgram, options: ProgramNodeOptions) {
    this.#program = program;
    this.#options = options;
  }

  step(input: HostInput): void {
    const { effects, name, names } = this.#options;
    if (input.kind === 'started') {
      effects.setTimer(TIMERS.init as Timer, INIT_TIMEOUT_TICKS);
      // `init` needs a sender, so it comes from `STORE_CLIENT`, whose requests never use this message ID.
      const init = { type: 'init', msg_id: INIT_MESSAGE_ID, node_id: name, node_ids: names.nodes };
      this.#program.write(this.#formatLine(STORE_CLIENT, init));
      this.#runUntilBlocked(input.now);
    } else if (input.kind === 'elapsed') this.#handleTimer(input.timer, input.now);
  }

  receive(_from: NodeId, message: AnyMessage, now: Tick): void {
    // `guest` is the trace's kind for a message that is not the store's.
    assert(message.kind === 'guest', 'expected a guest message, got', message.kind);
    this.#deliverLine(message.text, now);
  }

  /** Handles a request from one of Maelstrom's clients, which is already a Maelstrom message. */
  call(client: string, body: MessageBody, now: Tick): void {
    const line = this.#formatLine(client, body);
    if (this.#preInitMessages === undefined) this.#deliverLine(line, now);
    else this.#preInitMessages.push(line);
  }

  /** Handles a request from one of Orrery's own workloads, by translating it to Maelstrom's `lin-kv` API. */
  request(input: ClientInput, now: Tick): void {
    const { requestQueue, host } = this.#options;
    for (const item of input.kind === 'requested-many' ? input.requests : [input]) {
      // `lin-kv` has no listings or watches, so those requests are ignored.
      if (!('operation' in item)) continue;
      const { request: requestId, operation } = item;
      const body = createRequestBody(requestId, operation);
      if (body === undefined) requestQueue.reply(host, requestId, UNAVAILABLE);
      else {
        this.#pendingOperations.set(requestId, operation);
        this.call(STORE_CLIENT, body, now);
      }
    }
  }

  /**
   * Lets the program start running without waiting for it, so that programs run in parallel.
   * @param tick the simulation's time, not the host's local time
   */
  startInBackground(tick: Tick): void {
    const { host } = this.#options;
    if (this.#hasEnded || host.state !== 'up') return;
    this.#programTimeNs = Math.max(this.#programTimeNs, host.clock.read(tick) * NANOSECONDS_PER_TICK);
    this.#program.startStep?.(this.#programTimeNs);
  }

  /** Runs the program. Called after all messages of this tick have arrived. */
  runScheduled(now: Tick): void {
    this.#isScheduled = false;
    this.#runUntilBlocked(now);
  }

  timerName(timer: Timer): string {
    return TIMER_LABELS[timer] ?? '';
  }

  /** A program's members and records are opaque to the simulator, so the view has only the node itself. */
  view(): NodeView {
    return { members: [this.#options.host.nodeId], records: [] };
  }

  end(): void {
    this.#program.kill();
  }

  #handleTimer(timer: Timer, now: Tick): void {
    if (timer === TIMERS.init) {
      if (this.#preInitMessages === undefined || this.#hasEnded) return;
      const problem =
        'it did not reply to init within 10 seconds; a reply must be written out at once (flush), with in_reply_to';
      // The program is left to be killed when its host restarts or the run ends.
      return this.#options.onFailure(problem, now);
    }
    if (timer === TIMERS.loopbackMessages)
      for (const line of this.#loopbackMessages.splice(0)) this.#program.write(line);
    this.#runUntilBlocked(now);
  }

  #formatLine(client: string, body: MessageBody): string {
    return JSON.stringify({ src: client, dest: this.#options.name, body });
  }

  #deliverLine(line: string, now: Tick): void {
    this.#program.write(line);
    if (this.#isScheduled) return;
    // On a slow host the message was already delayed, and scheduling the run would delay it a second time.
    if (this.#options.host.slowByTicks > 0) return this.#runUntilBlocked(now);
    this.#isScheduled = true;
    this.#options.scheduleRun();
  }

  /** Runs the program until it blocks on input or sleeps past the end of this tick. */
  #runUntilBlocked(now: Tick): void {
    if (this.#hasEnded) return;
    const tickEndNs = (now + 1) * NANOSECONDS_PER_TICK;
    this.#programTimeNs = Math.max(this.#programTimeNs, now * NANOSECONDS_PER_TICK);
    for (let stepCount = 0; stepCount < MAX_STEPS_PER_TICK; stepCount += 1) {
      const { lines, wakeAt, ended } = this.#program.run(this.#programTimeNs);
      for (const line of lines) {
        const message = parseMessage(line);
        if ('problem' in message) return this.#killAndReport(message.problem, now, message.advice);
        const problem = this.#routeOutputLine(line, message, now);
        if (problem !== undefined) return this.#killAndReport(problem, now);
      }
      if (ended !== undefined) return this.#killAndReport(`it ended: ${ended}`, now);
      // Without a time to wake at, the program is blocked on input.
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEndNs) {
        const delayTicks = Math.floor(wakeAt / NANOSECONDS_PER_TICK) - now;
        return this.#options.effects.setTimer(TIMERS.wake as Timer, delayTicks as Ticks);
      }
      this.#programTimeNs = Math.max(this.#programTimeNs, wakeAt);
    }
    this.#killAndReport(`it went on ${MAX_STEPS_PER_TICK} times within one millisecond`, now);
  }

  #killAndReport(problem: string, now: Tick, advice?: string): void {
    this.#hasEnded = true;
    this.#program.kill();
    this.#options.onFailure(problem, now, advice);
  }

  /** Routes a line of output to a client or node. Returns an error description if the line is invalid. */
  #routeOutputLine(line: string, { dest, body }: ProgramMessage, now: Tick): string | undefined {
    const { names, effects, host } = this.#options;
    // Clients are named c0, c1, and so on.
    if (/^c\d+$/.test(dest)) return this.#routeReply(dest, body, now);
    const to = names.findNode(dest);
    if (to === undefined) return `it sent a message to ${JSON.stringify(dest)}, which is nobody: ${line}`;
    if (to !== host.nodeId) effects.send(to, { kind: 'guest', text: line });
    else {
      if (this.#loopbackMessages.length === 0) effects.setTimer(TIMERS.loopbackMessages as Timer, 1 as Ticks);
      this.#loopbackMessages.push(line);
    }
    return undefined;
  }

  /** Passes a reply to the waiting client. Returns a problem if it is an invalid reply to `init`. */
  #routeReply(client: string, body: MessageBody, now: Tick): string | undefined {
    if (client !== STORE_CLIENT) {
      this.#options.callers.handleReply(client, body);
      return undefined;
    }
    if (body['in_reply_to'] === INIT_MESSAGE_ID) return this.#handleInitReply(body, now);
    const requestId = getRequestId(body);
    const operation = this.#pendingOperations.get(requestId);
    this.#pendingOperations.delete(requestId);
    if (operation !== undefined)
      this.#options.requestQueue.reply(this.#options.host, requestId, parseResult(operation, body));
    return undefined;
  }

  #handleInitReply(body: MessageBody, now: Tick): string | undefined {
    if (body['type'] !== 'init_ok')
      return `it replied to init with ${JSON.stringify(body)}; expected init_ok`;
    const preInitMessages = this.#preInitMessages ?? [];
    this.#preInitMessages = undefined;
    this.#options.effects.cancelTimer(TIMERS.init as Timer);
    for (const line of preInitMessages) this.#deliverLine(line, now);
    return undefined;
  }
}
