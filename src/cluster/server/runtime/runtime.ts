import { performance } from 'node:perf_hooks';
import { assert, InvariantError } from '../../../base/lib/assert.ts';
import { ChurnMap } from '../../../base/lib/churn-map.ts';
import type { BatchedRequest, ClientTimeouts, WatchOptions } from '../../../base/model/client-input.ts';
import { type NodeId, type RequestId, requestId } from '../../../base/model/ids.ts';
import type { GetScanResult, KeyPage, RangeListing } from '../../../base/model/listing.ts';
import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import { type Tick, type Ticks, ticks } from '../../../base/model/time.ts';
import type { WatchEvent } from '../../../base/model/watch-event.ts';
import { hasCapacity } from '../../../store/node/cache/cache-settings.ts';
import type { Timer } from '../../../store/node/core/timer.ts';
import type { Effects } from '../../../store/node/effect.ts';
import { GatedNode } from '../../../store/node/identity/gated-node.ts';
import type { Input } from '../../../store/node/input.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import type { Message } from '../../../store/node/message.ts';
import type { Node } from '../../../store/node/node.ts';
import type { NodeOptions } from '../../../store/node/node-options.ts';
import type { Note } from '../../../store/node/note.ts';
import type { Epoch } from '../../../store/node/ownership/epoch.ts';
import type { RingAction } from '../../../store/node/ownership/ring-action.ts';
import type { RingChangeRequest } from '../../../store/node/ownership/ring-change-request.ts';
import type { FlightRecorder } from '../flight/flight-recorder.ts';
import { LIMITS } from '../limits.ts';
import { type Clock, readSystemOffset } from './clock.ts';
import { Timers } from './timers.ts';

export interface WatchClock {
  /** The cluster's date. */
  readonly date: number;
  /** How far a watch may now be behind without missing a deletion. */
  readonly maxLagMs: number;
}

/** The core's report on a finished operation, with its version and the replicas that acknowledged it. */
export type DecisionNote = Extract<Note, { readonly kind: 'operation-decided' }>;

/** Receives the result of an operation, and the core's report on it if there is one. */
export type ReplyHandler = (
  result: OperationResult,
  decision: DecisionNote | undefined,
  oversize?: number,
) => void;

export type ListingHandler = (page: KeyPage, getResult?: GetScanResult) => void;

/** Makes the core forget requests, also those that have replied and still wait for a late replica. */
export type CancelRequests = () => void;

/** The I/O of a `Runtime`. These callbacks run during a step, so they must not feed the node new input. */
export interface RuntimeEnvironment {
  readonly clock: Clock;
  /** Sends a message to a peer, without any delivery guarantee. */
  readonly send: (to: NodeId, message: Message) => void;
  /** Appends an entry to the write-ahead log. `Runtime.onAppendDurable` must be called in response. */
  readonly append: (index: number, entry: LogEntry) => void;
  /** Replaces the log up to index `upTo`. `Runtime.onSnapshotDurable` must be called in response. */
  readonly snapshot: (upTo: number, entries: Iterable<LogEntry>) => void;
  /** Receives a note, a diagnostic event from the core. */
  readonly note: (note: Note) => void;
  /** Called when a step throws, which leaves the node's state invalid. */
  readonly onFailure: (error: Error) => void;
  /** Called when the receiver of a reply throws. The step goes on. */
  readonly onReplyError: (error: unknown) => void;
  /** Called when a request gets its ID, before the node processes it. */
  readonly onRequest?: ((request: RequestId) => void) | undefined;
  /** Records each input before the node processes it. */
  readonly flightRecorder?: FlightRecorder | undefined;
}

/** A smaller step of the system clock is not passed on. */
const MIN_STEP_MS = 50;

interface OpenOperation {
  readonly reply: ReplyHandler;
  /** Arrives as a note, just before the reply. */
  decision: DecisionNote | undefined;
}

/**
 * Drives the core node, a pure state machine, in real time. Each step feeds the node one input (a message, a
 * timer, a client request or a disk completion), and the node calls back into the `Effects` methods of this
 * class to do I/O. Steps never overlap: the result of an effect comes back later, as a new input.
 */
export class Runtime implements Effects {
  /** The core node, wrapped in the protocol that claims its node ID at startup. */
  readonly gatedNode: GatedNode;
  readonly replicationFactor: number;
  readonly hasCapacity: boolean;
  readonly #environment: RuntimeEnvironment;
  readonly #timers = new Timers<Timer>((timer) => this.#step({ kind: 'elapsed', now: this.#now, timer }));
  /** A plain `Map` would keep finished operations in memory for long at this rate of change. */
  readonly #openOperations = new ChurnMap<RequestId, OpenOperation>();
  readonly #listings = new Map<RequestId, ListingHandler>();
  #lastRequestId: number;
  readonly #watches = new Map<RequestId, (event: WatchEvent) => void>();
  #systemOffset: number;
  #systemCheckedAt = 0;
  #isStepping = false;
  #isStopped = false;

  /** @param start.requestIdBase request IDs start after this number */
  constructor(
    options: NodeOptions,
    environment: RuntimeEnvironment,
    start: { readonly bootedAt: Tick; readonly requestIdBase: number },
  ) {
    this.#environment = environment;
    this.replicationFactor = options.settings.replicas;
    this.hasCapacity = hasCapacity(options.settings);
    this.#systemOffset = options.time?.systemOffset ?? 0;
    this.#lastRequestId = start.requestIdBase;
    this.gatedNode = new GatedNode(options, start.bootedAt);
  }

  /** The core node. Undefined until the other nodes have granted this process its node ID. */
  get core(): Node | undefined {
    return this.gatedNode.node;
  }

  /** The newest known version of the ring. It may be known from the log before the core node exists. */
  get epoch(): Epoch | undefined {
    return this.gatedNode.epoch;
  }

  /** Whether another process is using this node's ID. */
  get isIdTaken(): boolean {
    return this.gatedNode.isIdTaken(this.#now);
  }

  get #now() {
    return this.#environment.clock.now();
  }

  /** The number of operations and listings in flight. */
  get openRequestCount(): number {
    return this.#openOperations.size + this.#listings.size;
  }

  /**
   * Whether the operation can start now. Replicas ignore requests that are addressed to an earlier boot
   * (incarnation), so at any level but `one` this node must first know the current incarnations of a quorum.
   */
  canReachReplicas({ key, level }: Operation): boolean {
    const { core } = this;
    return core !== undefined && (level === 'one' || core.knowsReplicas(key));
  }

  start(): void {
    this.#step({ kind: 'started', now: this.#now });
  }

  /** Stops processing inputs. Requests in flight get no reply. */
  stop(): void {
    this.#isStopped = true;
    this.#timers.cancelAll();
  }

  receive(from: NodeId, message: Message): void {
    this.#step({ kind: 'received', now: this.#now, from, message });
  }

  onAppendDurable(index: number): void {
    this.#step({ kind: 'appended', now: this.#now, index });
  }

  onSnapshotDurable(upTo: number): void {
    this.#step({ kind: 'snapshotted', now: this.#now, upTo });
  }

  request(operation: Operation, onReply: ReplyHandler, timeouts?: ClientTimeouts): void {
    const request = this.#registerOperation(onReply);
    this.#step({ kind: 'requested', now: this.#now, request, operation, timeouts });
  }

  /** Starts several independent reads in one step. Each waits for its replicas until the caller cancels it. */
  readMany<Read extends Pick<BatchedRequest, 'operation' | 'maxCharacters' | 'skipsCache'>>(
    reads: readonly Read[],
    onReply: (read: Read, result: OperationResult, oversize?: number) => void,
  ): CancelRequests {
    const timeouts = { attempt: ticks(LIMITS.timeoutMs), total: ticks(LIMITS.timeoutMs) };
    const requests = reads.map((read) => ({
      request: this.#registerOperation((result, _, oversize) => onReply(read, result, oversize)),
      operation: read.operation,
      maxCharacters: read.maxCharacters,
      skipsCache: read.skipsCache,
      timeouts,
    }));
    this.#step({ kind: 'requested-many', now: this.#now, requests });
    return () => this.#cancel(requests.map(({ request }) => request));
  }

  list(listing: RangeListing, onReply: ListingHandler, timeout?: Ticks): CancelRequests {
    const request = this.#nextRequestId();
    this.#listings.set(request, onReply);
    this.#step({ kind: 'requested-keys', now: this.#now, request, listing, timeout });
    return () => this.#cancel([request]);
  }

  #cancel(requests: readonly RequestId[]): void {
    for (const request of requests) {
      this.#openOperations.delete(request);
      this.#listings.delete(request);
    }
    this.#step({ kind: 'cancelled', now: this.#now, requests });
  }

  /** Starts a watch and returns its ID. `notify` runs during a step, so it must not call the runtime. */
  watch(options: Omit<WatchOptions, 'watch'>, notify: (event: WatchEvent) => void): RequestId {
    const watch = this.#nextRequestId();
    this.#watches.set(watch, notify);
    this.#step({ kind: 'watched', now: this.#now, watch, ...options });
    return watch;
  }

  readWatchClock(): WatchClock | undefined {
    const { core } = this;
    if (core === undefined) return undefined;
    const date = core.wallClock.readUnconfirmed(this.#now);
    return { date, maxLagMs: core.getMaxWatchLag(date) };
  }

  /** Flow control: lets the watch deliver `count` more events. */
  requestMoreEvents(watch: RequestId, count: number): void {
    this.#step({ kind: 'watch-wanted', now: this.#now, watch, more: count });
  }

  unwatch(watch: RequestId): void {
    if (this.#watches.delete(watch)) this.#step({ kind: 'unwatched', now: this.#now, watch });
  }

  /** Proposes a change of the ring to the other owners. */
  requestRingChange(change: RingChangeRequest): void {
    this.#step({ kind: 'ring-change-requested', now: this.#now, change });
  }

  requestRingAction(action: RingAction): void {
    this.#step({ kind: 'ring-action-requested', now: this.#now, action });
  }

  setPredecessors(nodes: readonly NodeId[]): void {
    this.#step({ kind: 'predecessors-found', now: this.#now, nodes });
  }

  /** Tells the node of a step of the system clock. It runs before each input, since a suspension shows only as a step. */
  checkSystemClock(now: Tick = this.#now): void {
    const date = Date.now();
    if (date === this.#systemCheckedAt) return;
    this.#systemCheckedAt = date;
    const offset = readSystemOffset();
    if (Math.abs(offset - this.#systemOffset) < MIN_STEP_MS) return;
    this.#systemOffset = offset;
    this.#step({ kind: 'clock-set', now, offset });
  }

  // The `Effects` interface, which the core calls during a step.

  send(to: NodeId, message: Message): void {
    this.#environment.flightRecorder?.observer.onSend(to, message);
    this.#environment.send(to, message);
  }

  sendAll(to: readonly NodeId[], message: Message): void {
    for (const receiver of to) this.send(receiver, message);
  }

  /** A tick is one millisecond. Timers use real time, so that injected clock faults do not affect them. */
  setTimer(timer: Timer, delay: Ticks): void {
    this.#timers.set(timer, performance.now() + delay);
  }

  cancelTimer(timer: Timer): void {
    this.#timers.cancel(timer);
  }

  append(index: number, entry: LogEntry): void {
    this.#environment.append(index, entry);
  }

  snapshot(upTo: number, entries: Iterable<LogEntry>): void {
    this.#environment.snapshot(upTo, entries);
  }

  reply(request: RequestId, result: OperationResult, oversize?: number): void {
    this.#environment.flightRecorder?.observer.onReply(request, result);
    const openOperation = this.#openOperations.get(request);
    this.#openOperations.delete(request);
    try {
      openOperation?.reply(result, openOperation.decision, oversize);
    } catch (error) {
      this.#reportReplyError(error);
    }
  }

  replyKeys(request: RequestId, page: KeyPage, getResult?: GetScanResult): void {
    const onReply = this.#listings.get(request);
    this.#listings.delete(request);
    try {
      onReply?.(page, getResult);
    } catch (error) {
      this.#reportReplyError(error);
    }
  }

  deliver(watch: RequestId, event: WatchEvent): void {
    this.#watches.get(watch)?.(event);
  }

  note(note: Note): void {
    this.#environment.flightRecorder?.observer.onNote(note);
    if (note.kind === 'operation-decided') {
      const openOperation = this.#openOperations.get(note.request);
      if (openOperation !== undefined) openOperation.decision = note;
    }
    this.#environment.note(note);
  }

  /** An error in the receiver leaves the node's state valid, unless it is a failed assertion. */
  #reportReplyError(error: unknown): void {
    if (error instanceof InvariantError) throw error;
    this.#environment.onReplyError(error);
  }

  #registerOperation(reply: ReplyHandler): RequestId {
    const request = this.#nextRequestId();
    this.#openOperations.set(request, { reply, decision: undefined });
    return request;
  }

  /** IDs need only be unique within one boot, because replies to an earlier boot are never delivered. */
  #nextRequestId(): RequestId {
    this.#lastRequestId += 1;
    this.#environment.onRequest?.(requestId(this.#lastRequestId));
    return requestId(this.#lastRequestId);
  }

  #step(input: Input): void {
    if (input.kind !== 'started' && input.kind !== 'clock-set') this.checkSystemClock(input.now);
    if (this.#isStopped) return;
    assert(!this.#isStepping, `a node got the input ${input.kind} during a step`);
    this.#isStepping = true;
    try {
      this.#environment.flightRecorder?.record(input);
      this.gatedNode.step(input, this);
    } catch (error) {
      this.stop();
      this.#environment.onFailure(error instanceof Error ? error : new Error(String(error)));
    }
    this.#isStepping = false;
  }
}
