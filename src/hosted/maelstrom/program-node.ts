import type { Operation } from '../../core/operation.ts';
import { UNAVAILABLE } from '../../core/operation.ts';
import { assert } from '../../lib/assert.ts';
import type { NodeId, Tick, Ticks, Timer } from '../../lib/numbers.ts';
import type { SteppedProgram } from '../../scenario/stepped-program.ts';
import type { Host } from '../../sim/host.ts';
import type { HostEffects, HostInput, NodeView } from '../../sim/hosted-node.ts';
import type { AnyMessage } from '../../trace/custom-protocol.ts';
import type { RequestQueue } from '../clients/request-queue.ts';
import type { ClientInput } from '../served-node.ts';
import type { Callers } from './callers.ts';
import type { HostNames } from './host-names.ts';
import type { MaelstromNode, MessageBody } from './maelstrom-protocol.ts';
import { parseMessage } from './maelstrom-protocol.ts';
import { createRequestBody, getRequestNumber, parseResult, STORE_CLIENT } from './store-client.ts';

/** What a host provides to its program. */
interface ProgramNodeOptions {
  readonly name: string;
  readonly host: Host;
  readonly names: HostNames;
  readonly callers: Callers;
  readonly requests: RequestQueue;
  readonly effects: HostEffects;
  /** Schedules `runNow` after all messages of this tick have arrived. */
  readonly runSoon: () => void;
  /** Called if the program ended or violated the protocol. */
  readonly fail: (why: string, now: Tick) => void;
}

const TIMERS = { wake: 0, ownMessages: 1, init: 2 } as const;
/** How the trace shows each of `TIMERS`. */
const TIMER_LABELS = ['wakes', 'hears itself', 'init is due'];
/** The time in which a program must reply to `init`. Source: `rpc!` in maelstrom/db.clj. */
const INIT_TIMEOUT_TICKS = 10_000 as Ticks;
const INIT_MESSAGE_ID = 1;
const NANOSECONDS_PER_TICK = 1_000_000;
/** Limit for steps within one tick. More are taken for an endless loop. */
const MAX_STEPS_PER_TICK = 10_000;

/** A program that speaks the protocol of Maelstrom on its standard input and output. */
export class ProgramNode implements MaelstromNode {
  readonly #program: SteppedProgram;
  readonly #options: ProgramNodeOptions;
  /** Operations of Orrery's own clients, by request. */
  readonly #operations = new Map<number, Operation>();
  /** Messages that the program has sent to itself, which arrive in the next tick. */
  #ownMessages: string[] = [];
  /** Messages of clients that arrived before the program was initialized; undefined from then on. */
  #earlyMessages: string[] | undefined = [];
  /** Whether `runSoon` was called, and `runNow` not yet. */
  #isScheduled = false;
  #hasEnded = false;
  /** The latest time at which the program was run. Unit: nanoseconds. */
  #programTime = 0;

  constructor(program: SteppedProgram, options: ProgramNodeOptions) {
    this.#program = program;
    this.#options = options;
  }

  step(input: HostInput): void {
    const { effects, name, names } = this.#options;
    if (input.kind === 'started') {
      effects.setTimer(TIMERS.init as Timer, INIT_TIMEOUT_TICKS);
      this.#write(STORE_CLIENT, {
        type: 'init',
        msg_id: INIT_MESSAGE_ID,
        node_id: name,
        node_ids: names.nodes,
      });
      this.#run(input.now);
    } else if (input.kind === 'elapsed') this.#handleTimer(input.timer, input.now);
  }

  receive(_from: NodeId, message: AnyMessage, now: Tick): void {
    assert(message.kind === 'guest', 'a program was sent', message.kind);
    this.#acceptLine(message.text, now);
  }

  call(client: string, body: MessageBody, now: Tick): void {
    const line = JSON.stringify({ src: client, dest: this.#options.name, body });
    if (this.#earlyMessages === undefined) this.#acceptLine(line, now);
    else this.#earlyMessages.push(line);
  }

  /** Clients of Orrery's own workloads use the store that the workload `lin-kv` tests. */
  request(request: ClientInput, now: Tick): void {
    const clientRequests = request.kind === 'requested-many' ? request.requests : [request];
    const { requests, host } = this.#options;
    for (const clientRequest of clientRequests) {
      if (!('operation' in clientRequest)) continue;
      const body = createRequestBody(clientRequest.request, clientRequest.operation);
      if (body === undefined) requests.reply(host, clientRequest.request, UNAVAILABLE);
      else {
        this.#operations.set(clientRequest.request, clientRequest.operation);
        this.call(STORE_CLIENT, body, now);
      }
    }
  }

  /** Lets the program run at the same time as others. @param tick time of the simulation, not of the host's clock */
  begin(tick: Tick): void {
    const { host } = this.#options;
    if (this.#hasEnded || host.state !== 'up') return;
    this.#programTime = Math.max(this.#programTime, host.clock.read(tick) * NANOSECONDS_PER_TICK);
    this.#program.begin?.(this.#programTime);
  }

  /** Runs the program after all messages of this tick have arrived. */
  runNow(now: Tick): void {
    this.#isScheduled = false;
    this.#run(now);
  }

  timerName(timer: Timer): string {
    return TIMER_LABELS[timer] ?? '';
  }

  view(): NodeView {
    return { members: [this.#options.host.nodeId], records: [] };
  }

  end(): void {
    this.#program.kill();
  }

  #handleTimer(timer: Timer, now: Tick): void {
    if (timer === TIMERS.init) {
      if (this.#earlyMessages === undefined || this.#hasEnded) return;
      const problem =
        'it did not reply to init within 10 seconds; a reply must be written out at once (flush), with in_reply_to';
      return this.#options.fail(problem, now);
    }
    if (timer === TIMERS.ownMessages) {
      const messages = this.#ownMessages;
      this.#ownMessages = [];
      for (const line of messages) this.#program.write(line);
    }
    this.#run(now);
  }

  #write(client: string, body: MessageBody): void {
    this.#program.write(JSON.stringify({ src: client, dest: this.#options.name, body }));
  }

  #acceptLine(line: string, now: Tick): void {
    this.#program.write(line);
    if (this.#isScheduled) return;
    // A message to a slow host has already been delayed, and scheduling the run would delay it again.
    if (this.#options.host.slowBy > 0) return this.#run(now);
    this.#isScheduled = true;
    this.#options.runSoon();
  }

  /** Runs the program until it waits for input or for a time after this tick. */
  #run(now: Tick): void {
    if (this.#hasEnded) return;
    const tickEnd = (now + 1) * NANOSECONDS_PER_TICK;
    this.#programTime = Math.max(this.#programTime, now * NANOSECONDS_PER_TICK);
    for (let steps = 0; steps < MAX_STEPS_PER_TICK; steps += 1) {
      const { lines, wakeAt, ended } = this.#program.run(this.#programTime);
      for (const line of lines) {
        const problem = this.#send(line, now);
        if (problem !== undefined) return this.#fail(problem, now);
      }
      if (ended !== undefined) return this.#fail(`it ended: ${ended}`, now);
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEnd) {
        const after = Math.floor(wakeAt / NANOSECONDS_PER_TICK) - now;
        return this.#options.effects.setTimer(TIMERS.wake as Timer, after as Ticks);
      }
      this.#programTime = Math.max(this.#programTime, wakeAt);
    }
    this.#fail(`it went on ${MAX_STEPS_PER_TICK} times within one millisecond`, now);
  }

  #fail(problem: string, now: Tick): void {
    this.#hasEnded = true;
    this.#program.kill();
    this.#options.fail(problem, now);
  }

  /** @returns a description of the error if the line is invalid */
  #send(line: string, now: Tick): string | undefined {
    const message = parseMessage(line);
    if (typeof message === 'string') return message;
    const { dest, body } = message;
    const { names, effects, host } = this.#options;
    // Clients are named c0, c1 …
    if (/^c\d+$/.test(dest)) return this.#reply(dest, body, now);
    const to = names.findNode(dest);
    if (to === undefined) return `it sent a message to ${JSON.stringify(dest)}, which is nobody: ${line}`;
    if (to !== host.nodeId) effects.send(to, { kind: 'guest', text: line });
    else {
      if (this.#ownMessages.length === 0) effects.setTimer(TIMERS.ownMessages as Timer, 1 as Ticks);
      this.#ownMessages.push(line);
    }
    return undefined;
  }

  #reply(client: string, body: MessageBody, now: Tick): string | undefined {
    if (client !== STORE_CLIENT) {
      this.#options.callers.reply(client, body);
      return undefined;
    }
    if (body['in_reply_to'] === INIT_MESSAGE_ID) return this.#handleInitReply(body, now);
    const request = getRequestNumber(body);
    const operation = this.#operations.get(request);
    this.#operations.delete(request);
    if (operation !== undefined)
      this.#options.requests.reply(this.#options.host, request, parseResult(operation, body));
    return undefined;
  }

  #handleInitReply(body: MessageBody, now: Tick): string | undefined {
    if (body['type'] !== 'init_ok')
      return `it replied to init with ${JSON.stringify(body)}; expected init_ok`;
    const earlyMessages = this.#earlyMessages ?? [];
    this.#earlyMessages = undefined;
    this.#options.effects.cancelTimer(TIMERS.init as Timer);
    for (const line of earlyMessages) this.#acceptLine(line, now);
    return undefined;
  }
}
