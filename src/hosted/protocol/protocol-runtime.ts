import type { RequestId } from '../../core/ids.ts';
import type { OperationResult } from '../../core/operation.ts';
import { must } from '../../lib/assert.ts';
import { canonicalJson } from '../../lib/json.ts';
import type { NodeId, Tick, Ticks, Timer } from '../../lib/numbers.ts';
import type { Dice } from '../../lib/random.ts';
import type { Answer, NodeContext } from '../../scenario/protocol.ts';
import type { NodeRuntime } from '../../scenario/protocol-program.ts';
import type { ServiceHost } from '../../scenario/services.ts';
import type { Recovery } from '../../sim/disk/disk-content.ts';
import type { Host } from '../../sim/host.ts';
import type { HostEffects } from '../../sim/hosted-node.ts';
import type { RequestQueue } from '../clients/request-queue.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { formatText, stringify } from './json-text.ts';

/** Where a run is, for messages about endless loops: shared by all nodes, which update it in each step. */
export interface Progress {
  /** Number of steps of all nodes together. */
  steps: number;
  /** The host of the last step, and the time on its clock. */
  host: number;
  now: number;
}

/** How a node was started, and what it can use. */
export interface ProtocolNodeOptions {
  readonly host: Host;
  readonly nodes: readonly number[];
  readonly hostPlans: readonly ServiceHost[];
  /** The current node of a host. A host that lost its disk has a new identity. */
  readonly getIdentity: (host: number) => NodeId;
  readonly getHostNumber: (identity: NodeId) => number;
  readonly recovered: Recovery;
  readonly dice: Dice;
  readonly effects: HostEffects;
  readonly requests: RequestQueue;
  readonly progress: Progress;
  /** Crashes the host after an error of the program; `undefined` if an error ends the run. */
  readonly crash: (() => void) | undefined;
  /** Parses JSON for the program, with objects of its realm. */
  readonly parseJson: (text: string) => unknown;
}

/** The error for a protocol that uses real promises: the simulator cannot control when they continue. */
export const ASYNC_NOT_EXPORTED =
  'an asynchronous protocol cannot run from where it is defined; export it from a file of its own, and import it';

/** Upper limit of draws of `Dice`. */
const MAX_RANDOM = 0x20_0000;

/**
 * What one node of a custom protocol can do, and its unfinished operations. All values that leave it are
 * converted to JSON.
 */
export class ProtocolRuntime implements NodeRuntime {
  /** Time of the last step on the clock of the host. */
  now: Tick;
  /** Whether the node is executing a step. It cannot act at any other time. */
  isStepping = false;
  readonly #options: ProtocolNodeOptions;
  #nextEntryIndex: number;
  readonly #timers = new Map<string, Timer>();
  readonly #timerNames: string[] = [];
  /** Actions of timers that the protocol did not name, and timer numbers that can be used again. */
  readonly #timerCallbacks = new Map<Timer, () => void>();
  readonly #unusedTimers: Timer[] = [];
  readonly #openRequests = new Set<number>();
  readonly #durableCallbacks = new Map<number, () => void>();
  /** Conditions that the protocol passed to `eventually`. */
  #expectations: readonly { readonly condition: () => unknown; readonly error: Error }[] = [];
  /** Conditions of `always` that are already in the trace: each is recorded only once. */
  readonly #passedAssertions = new Set<string>();
  readonly #ownMessages: string[] = [];
  /** For each host the identity that its node had when it joined. */
  readonly #members: Map<number, NodeId>;

  /** An object that stands for the host, and stays the same when it restarts. */
  get hostKey(): object {
    return this.#options.host;
  }

  get isDiskFull(): boolean {
    return this.#options.host.disk.isFull;
  }

  constructor(options: ProtocolNodeOptions, now: Tick) {
    this.#options = options;
    this.now = now;
    this.#nextEntryIndex = options.recovered.nextIndex;
    this.#members = new Map([[options.host.number, options.host.nodeId]]);
  }

  timerName(timer: Timer): string {
    return must(this.#timerNames[timer], 'name of timer', timer);
  }

  /**
   * Returns and removes the action of an elapsed timer; `undefined` for timers with a name, which the handler
   * of the protocol receives.
   */
  takeTimerCallback(timer: Timer): (() => void) | undefined {
    const callback = this.#timerCallbacks.get(timer);
    if (callback !== undefined) this.#releaseTimer(timer);
    return callback;
  }

  startTimer(name: string, after: number, callback: () => void): Timer {
    const timer = this.#unusedTimers.pop() ?? (this.#timerNames.length as Timer);
    this.#timerNames[timer] = name;
    this.#timerCallbacks.set(timer, callback);
    this.#effects.setTimer(timer, checkTicks(name, after));
    return timer;
  }

  stopTimer(timer: number): void {
    this.#effects.cancelTimer(timer as Timer);
    this.#releaseTimer(timer as Timer);
  }

  random(below: number): number {
    if (!(Number.isInteger(below) && below >= 1 && below <= MAX_RANDOM))
      throw new CustomProtocolError(`a random number below ${below}; allowed: 1 to ${MAX_RANDOM}`);
    return this.#options.dice.below(below);
  }

  note(text: string): void {
    this.#effects.note({ kind: 'said', text: formatText(text) });
  }

  recordPassedAssertion(assertion: string): void {
    // Conditions of `eventually` are evaluated after the step, when nothing can be recorded.
    if (this.#passedAssertions.has(assertion) || !this.isStepping) return;
    this.#passedAssertions.add(assertion);
    this.#effects.note({ kind: 'claim-held', claim: formatText(assertion) });
  }

  recordFailedAssertion(assertion: string, place: string): void {
    this.#effects.note({ kind: 'claim-failed', claim: formatText(assertion), place });
  }

  expectEventually(condition: () => unknown, error: Error): void {
    this.#expectations = [...this.#expectations, { condition, error }];
  }

  /**
   * Removes conditions that have come true.
   * @returns the error of the first that has not
   */
  checkExpectations(): Error | undefined {
    if (this.#expectations.length > 0)
      this.#expectations = this.#expectations.filter(({ condition }) => !condition());
    return this.#expectations[0]?.error;
  }

  /** The members that the protocol has reported, ascending. */
  members(): readonly NodeId[] {
    return [...this.#members.values()].sort((a, b) => a - b);
  }

  /** Returns and removes the next message that the node sent to itself. */
  takeOwnMessage(): string | undefined {
    return this.#ownMessages.shift();
  }

  /** Everything that the node saved up to this entry is durable. */
  handleDurable(lastIndex: number): void {
    for (const [index, callback] of this.#durableCallbacks) {
      if (index > lastIndex) return;
      this.#durableCallbacks.delete(index);
      callback();
    }
  }

  /** A client waits for the reply to this request. */
  addRequest(request: number): void {
    this.#openRequests.add(request);
  }

  reply(request: number, answer: Answer): void {
    const outcome = parseAnswer(answer);
    // Ignores replies that nobody waits for: to a request that was answered before, or was sent to an earlier
    // incarnation.
    if (!this.#openRequests.delete(request)) return;
    this.#assertStepping();
    this.#options.requests.reply(this.#options.host, request as RequestId, outcome);
  }

  /** The object that is passed to the protocol. */
  createContext(): NodeContext {
    const { host, nodes, getIdentity, recovered, parseJson } = this.#options;
    const requireNode = (node: number): number => {
      if (!nodes.includes(node))
        throw new CustomProtocolError(`there is no node ${node}; allowed: ${nodes.join(', ')}`);
      return node;
    };
    return {
      id: host.number,
      nodes,
      saved: recovered.entries.map((entry) => (entry.kind === 'guest' ? parseJson(entry.text) : undefined)),
      now: () => this.now,
      random: (below) => this.random(below),
      send: (to, message) => {
        const text = stringify(message);
        if (requireNode(to) === host.number) this.#ownMessages.push(text);
        else this.#effects.send(getIdentity(to), { kind: 'guest', text });
      },
      setTimer: (name, after) => this.#effects.setTimer(this.#getTimer(name), checkTicks(name, after)),
      cancelTimer: (name) => this.#effects.cancelTimer(this.#getTimer(name)),
      sleep: () => {
        throw new CustomProtocolError(ASYNC_NOT_EXPORTED);
      },
      // The variant that returns a promise exists only in asynchronous protocols, which replace this function.
      save: (entry: unknown, then?: () => void) => this.#save(entry, then) as never,
      reply: (request, answer) => this.reply(request, answer),
      note: (text) => this.note(text),
      decide: (matter, outcome) =>
        this.#effects.note({
          kind: 'decided',
          matter: formatText(matter),
          outcome: canonicalJson(JSON.parse(stringify(outcome))),
        }),
      joined: (member) => {
        const identity = getIdentity(requireNode(member));
        this.#members.set(member, identity);
        this.#effects.note({ kind: 'member-joined', member: identity });
      },
      removed: (member) => {
        const identity = this.#members.get(requireNode(member)) ?? getIdentity(member);
        this.#members.delete(member);
        this.#effects.note({ kind: 'member-removed', member: identity });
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
    if (this.#timerCallbacks.delete(timer)) this.#unusedTimers.push(timer);
  }

  get #effects(): HostEffects {
    this.#assertStepping();
    return this.#options.effects;
  }

  #assertStepping(): void {
    if (!this.isStepping) throw new CustomProtocolError('a node acted by itself, outside of its handlers');
  }

  #getTimer(name: string): Timer {
    const existing = this.#timers.get(name);
    if (existing !== undefined) return existing;
    const timer = (this.#timerNames.push(name) - 1) as Timer;
    this.#timers.set(name, timer);
    return timer;
  }
}

function checkTicks(name: string, after: number): Ticks {
  if (Number.isSafeInteger(after) && after >= 1) return after as Ticks;
  throw new CustomProtocolError(`timer ${name} after ${after} ticks; allowed: a whole number from 1`);
}

const REASONS: Readonly<Record<Exclude<Answer['kind'], 'ok'>, readonly string[]>> = {
  failed: ['not-found', 'exists', 'mismatch', 'unavailable'],
  unknown: ['timeout', 'partial-write'],
};

/** Converts the unchecked answer of a program. @throws CustomProtocolError if it is invalid */
function parseAnswer(answer: Answer): OperationResult {
  const { kind, value, reason } = (answer ?? {}) as {
    readonly kind?: unknown;
    readonly value?: unknown;
    readonly reason?: unknown;
  };
  if (kind === 'ok' && (typeof value === 'string' || value === null)) return { kind, value };
  if ((kind === 'failed' || kind === 'unknown') && REASONS[kind].includes(String(reason)))
    return { kind, reason } as OperationResult;
  throw new CustomProtocolError(
    `an answer is ${JSON.stringify(answer)}; allowed: { kind: 'ok', value: a text or null }, failed (${REASONS.failed.join(', ')}) or unknown (${REASONS.unknown.join(', ')}) with a reason`,
  );
}
