import { must } from '../../base/lib/assert.ts';
import { canonicalJson } from '../../base/lib/json.ts';
import type { NodeId, Tick, Ticks, Timer } from '../../base/lib/numbers.ts';
import type { Dice } from '../../base/lib/random.ts';
import type { RequestId } from '../../base/model/ids.ts';
import type { OperationResult } from '../../base/model/operation.ts';
import type { Answer, NodeContext } from '../../scenario/protocol.ts';
import type { NodeRuntime } from '../../scenario/protocol-program.ts';
import type { RequestQueue } from '../../sim/clients/request-queue.ts';
import type { Recovery } from '../../sim/world/disk/disk-content.ts';
import type { Host } from '../../sim/world/host.ts';
import type { HostEffects } from '../../sim/world/hosted-node.ts';
import { AssertionLog } from '../sandbox/assertion-log.ts';
import { CustomProtocolError } from '../sandbox/custom-protocol-error.ts';
import { formatText, stringify } from './json-text.ts';
import type { Progress } from './time-limit.ts';

/** The dependencies of a custom protocol node. */
export interface ProtocolNodeOptions {
  readonly host: Host;
  readonly hostNumbers: readonly number[];
  /** Returns a host's current node ID, which changes when the host loses its disk. */
  readonly getNodeId: (host: number) => NodeId;
  readonly getHostNumber: (nodeId: NodeId) => number;
  /** What the node read from its disk on startup. */
  readonly recovered: Recovery;
  readonly readClock: () => Tick;
  readonly epochMs: number;
  readonly dice: Dice;
  readonly effects: HostEffects;
  readonly requests: Pick<RequestQueue, 'reply' | 'replyKeys'>;
  readonly onIgnoredReply?: (request: RequestId, result: OperationResult) => void;
  readonly progress: Progress;
  /** Crashes the host after the program throws. Undefined if such an error aborts the run instead. */
  readonly crash: (() => void) | undefined;
  /** Parses JSON into objects of the program's own JavaScript context. */
  readonly parseJson: (text: string) => unknown;
}

/** The error message for a protocol that uses real promises, which the simulator cannot schedule. */
export const ASYNC_NOT_EXPORTED_MESSAGE =
  'an asynchronous protocol cannot run from where it is defined; export it from a file of its own, and import it';

/** The largest bound that `Dice.below` supports. */
const MAX_RANDOM = 0x20_0000;

/**
 * The API that one custom protocol node calls into: messages, timers, disk writes, replies and assertions. It
 * also tracks the node's pending timers, writes and requests. Everything that leaves the node is serialized
 * as JSON, so that nodes never share an object, and has the kind `guest`: the trace's word for user code.
 */
export class ProtocolRuntime implements NodeRuntime {
  /** The host's local time in the current or last step. */
  now: Tick;
  readonly epochMs: number;
  /** Whether the node is executing a step. Side effects at any other time throw. */
  isStepping = false;
  /** Whether an observer is calling the node between its steps. Its output is then discarded. */
  isInspected = false;
  /** An `always` can be reached outside of a step, from an `eventually` condition. Nothing can be traced then. */
  readonly assertions = new AssertionLog(() => (this.isStepping ? this.#options.effects : undefined));
  readonly #options: ProtocolNodeOptions;
  #nextEntryIndex: number;
  /** The timers that the protocol set with `setTimer`. They fire its `elapsed` handler. */
  readonly #namedTimers = new Map<string, Timer>();
  /** The name of every timer of either kind, indexed by its number. */
  readonly #timerNames: string[] = [];
  /** The callbacks of timers such as `setTimeout`. Their numbers are recycled through `#freeTimers`. */
  readonly #timerCallbacks = new Map<Timer, () => void>();
  readonly #freeTimers: Timer[] = [];
  readonly #pendingRequests = new Set<number>();
  /** Callbacks that wait for a saved entry to reach the disk, by entry index. */
  readonly #durableCallbacks = new Map<number, () => void>();
  readonly #messagesToSelf: string[] = [];
  /** The members that the protocol has reported: for each host, the node ID that it had when it joined. */
  readonly #members: Map<number, NodeId>;

  constructor(options: ProtocolNodeOptions, now: Tick) {
    this.#options = options;
    this.now = now;
    this.epochMs = options.epochMs;
    this.#nextEntryIndex = options.recovered.nextIndex;
    this.#members = new Map([[options.host.number, options.host.nodeId]]);
  }

  timerName(timer: Timer): string {
    return must(this.#timerNames[timer], 'name of timer', timer);
  }

  /** Removes and returns the callback of a timer that fired. Returns undefined for a named timer. */
  takeTimerCallback(timer: Timer): (() => void) | undefined {
    const callback = this.#timerCallbacks.get(timer);
    if (callback !== undefined) this.#releaseTimer(timer);
    return callback;
  }

  startTimer(name: string, delayTicks: number, callback: () => void): Timer {
    // Reuse a number, or take the next unused one.
    const timer = this.#freeTimers.pop() ?? (this.#timerNames.length as Timer);
    this.#timerNames[timer] = name;
    this.#timerCallbacks.set(timer, callback);
    this.#effects.setTimer(timer, checkTicks(name, delayTicks));
    return timer;
  }

  stopTimer(timer: number): void {
    this.#effects.cancelTimer(timer as Timer);
    this.#releaseTimer(timer as Timer);
  }

  random(bound: number): number {
    if (this.isInspected) this.assertStepping();
    if (!(Number.isInteger(bound) && bound >= 1 && bound <= MAX_RANDOM))
      throw new CustomProtocolError(`a random number below ${bound}; allowed: 1 to ${MAX_RANDOM}`);
    return this.#options.dice.below(bound);
  }

  /** Records a line of the protocol's output in the trace. */
  note(text: string): void {
    if (!this.isInspected) this.#effects.note({ kind: 'said', text: formatText(text) });
  }

  /** The members that the protocol has reported, ascending. */
  members(): readonly NodeId[] {
    return [...this.#members.values()].sort((a, b) => a - b);
  }

  takeMessageToSelf(): string | undefined {
    return this.#messagesToSelf.shift();
  }

  /** Called when all entries up to `lastIndex` have reached the disk. Runs their callbacks. */
  handleDurable(lastIndex: number): void {
    for (const [index, callback] of this.#durableCallbacks) {
      // The map is in ascending order of index, so all remaining entries are still pending too.
      if (index > lastIndex) return;
      this.#durableCallbacks.delete(index);
      callback();
    }
  }

  /** Registers a client request that needs a reply. */
  addRequest(request: number): void {
    this.#pendingRequests.add(request);
  }

  reply(request: number, answer: Answer): void {
    const outcome = parseAnswer(answer);
    // Ignore duplicate replies, and replies to requests from before a restart.
    if (!this.#pendingRequests.delete(request))
      return this.#options.onIgnoredReply?.(request as RequestId, outcome);
    this.assertStepping();
    this.#options.requests.reply(this.#options.host, request as RequestId, outcome);
  }

  /** Creates the `node` object that is passed to the protocol. */
  createContext(): NodeContext {
    const { host, hostNumbers, getNodeId, recovered, parseJson } = this.#options;
    // What the protocol calls nodes are host numbers.
    const checkHost = (node: number): number => {
      if (typeof node === 'string')
        throw new CustomProtocolError(`the node ID '${node}' is a text; convert it to a number`);
      if (!hostNumbers.includes(node))
        throw new CustomProtocolError(`there is no node ${node}; allowed: ${hostNumbers.join(', ')}`);
      return node;
    };
    return {
      id: host.number,
      nodes: hostNumbers,
      // An entry of any other kind was corrupted on the disk.
      saved: recovered.entries.map((entry) => (entry.kind === 'guest' ? parseJson(entry.text) : undefined)),
      now: () => this.now,
      random: (bound) => this.random(bound),
      send: (to, message) => {
        const text = stringify(message);
        if (checkHost(to) === host.number) this.#messagesToSelf.push(text);
        else this.#effects.send(getNodeId(to), { kind: 'guest', text });
      },
      setTimer: (name, delayTicks) =>
        this.#effects.setTimer(this.#getNamedTimer(name), checkTicks(name, delayTicks)),
      cancelTimer: (name) => this.#effects.cancelTimer(this.#getNamedTimer(name)),
      sleep: () => {
        throw new CustomProtocolError(ASYNC_NOT_EXPORTED_MESSAGE);
      },
      // `createProgram` overrides `sleep` and `save` with versions that return simulated promises.
      save: (entry: unknown, onDurable?: () => void) => this.#save(entry, onDurable) as never,
      reply: (request, answer) => this.reply(request, answer),
      note: (text) => this.note(text),
      decide: (question, outcome) =>
        this.#effects.note({
          kind: 'decided',
          matter: formatText(question),
          outcome: canonicalJson(JSON.parse(stringify(outcome))),
        }),
      joined: (member) => {
        const nodeId = getNodeId(checkHost(member));
        this.#members.set(member, nodeId);
        this.#effects.note({ kind: 'member-joined', member: nodeId });
      },
      removed: (member) => {
        // The member may have a new node ID by now. Report the one under which it joined.
        const nodeId = this.#members.get(checkHost(member)) ?? getNodeId(member);
        this.#members.delete(member);
        this.#effects.note({ kind: 'member-removed', member: nodeId });
      },
    };
  }

  #save(entry: unknown, onDurable: (() => void) | undefined): void {
    const text = stringify(entry);
    const index = this.#nextEntryIndex;
    this.#effects.append(index, { kind: 'guest', text });
    this.#nextEntryIndex += 1;
    if (onDurable !== undefined) this.#durableCallbacks.set(index, onDurable);
  }

  #releaseTimer(timer: Timer): void {
    if (this.#timerCallbacks.delete(timer)) this.#freeTimers.push(timer);
  }

  /** The host's effects. Going through this getter rejects any side effect outside of a step. */
  get #effects(): HostEffects {
    this.assertStepping();
    return this.#options.effects;
  }

  assertStepping(): void {
    if (this.isInspected)
      throw new CustomProtocolError(
        'replicas and records must only read the state of the node, and use no randomness',
      );
    if (!this.isStepping) throw new CustomProtocolError('a node acted by itself, outside of its handlers');
  }

  #getNamedTimer(name: string): Timer {
    const existing = this.#namedTimers.get(name);
    if (existing !== undefined) return existing;
    const timer = (this.#timerNames.push(name) - 1) as Timer;
    this.#namedTimers.set(name, timer);
    return timer;
  }
}

function checkTicks(name: string, delayTicks: number): Ticks {
  if (Number.isSafeInteger(delayTicks) && delayTicks >= 1) return delayTicks as Ticks;
  throw new CustomProtocolError(`timer ${name} after ${delayTicks} ticks; allowed: a whole number from 1`);
}

const VALID_REASONS: Readonly<Record<Exclude<Answer['kind'], 'ok'>, readonly string[]>> = {
  failed: ['not-found', 'exists', 'mismatch', 'unavailable'],
  unknown: ['timeout', 'partial-write'],
};

/** Validates a protocol's reply to a client. Throws `CustomProtocolError` if it is malformed. */
function parseAnswer(answer: Answer): OperationResult {
  const { kind, value, reason } = (answer ?? {}) as Readonly<Record<string, unknown>>;
  if (kind === 'ok' && (typeof value === 'string' || value === null)) return { kind, value };
  if ((kind === 'failed' || kind === 'unknown') && VALID_REASONS[kind].includes(String(reason)))
    return { kind, reason } as OperationResult;
  throw new CustomProtocolError(
    `an answer is ${JSON.stringify(answer)}; allowed: { kind: 'ok', value: a text or null }, failed (${VALID_REASONS.failed.join(', ')}) or unknown (${VALID_REASONS.unknown.join(', ')}) with a reason`,
  );
}
