import type { Timer } from '../../base/lib/numbers.ts';
import type { NodeId } from '../../base/model/ids.ts';
import type { Tick } from '../../base/model/time.ts';
import { Digest, type EventReader } from './digest.ts';
import type { DropReason, RareEvent, TraceEvent } from './event.ts';
import { type AddedObserver, joinObservers } from './join-observers.ts';
import type { AnyMessage, AnyNote } from './kinds.ts';
import type { LossMeter } from './loss-meter.ts';
import { hashRareEvent, NOTED_CODE, RARE_EVENTS } from './rare-event.ts';
import type { SocketObserver } from './socket-event.ts';
import type { TraceFormat } from './trace-format.ts';

export interface RecorderOptions {
  /** Called in order for every rare event: faults, requests, replies and notes, but not packets or timers. */
  readonly onRareEvent?: (event: RareEvent) => void;
  /** Called in order for every event. Setting it makes the recorder allocate an object for each packet. */
  readonly onEvent?: (event: TraceEvent, digest: Digest) => void;
  /** Receives all events in packed form, in batches. Call `digest.flush()` to deliver the last batch. */
  readonly reader?: EventReader;
  /** Is told what services do with their sockets. */
  readonly sockets?: SocketObserver | undefined;
}

// Event kinds as they are packed into the digest. The values are arbitrary but fixed. An `EventReader` that
// counts packets needs the exported ones.
export const SENT = 1;
const DROPPED = 2;
export const RECEIVED = 3;
const ELAPSED = 4;
const APPENDED = 5;
const RARE = 16;
/** Fills the digest's argument for a content hash or node, in events that have none. */
const NONE = 0;

/** The content hash of a `dropped` event. */
const DROP_CODES: Readonly<Record<DropReason, number>> = {
  loss: 1,
  'receiver-down': 2,
  partition: 3,
  corrupt: 4,
  'queue-full': 5,
};

/**
 * The sink for all events of a run. Adds each event to the digest (the hash that identifies the run) and
 * passes it to any listeners. Listeners never affect the digest.
 */
export class Recorder {
  readonly digest: Digest;
  sockets: SocketObserver | undefined;
  /** The number of packets sent, including those that were later dropped. */
  sentCount = 0;
  /** The number of packets delivered to a node. */
  receivedCount = 0;
  /** The number of packets that were lost or corrupted at random. */
  lostCount = 0;
  /** If set, each removal of a member gets a `lostShare`. */
  lossMeter: LossMeter | undefined;
  readonly #format: TraceFormat;
  readonly measureMessage: TraceFormat['measureMessage'];
  #lastSentMessage: AnyMessage | undefined;
  #lastSentHash = 0;
  #onRareEvent: ((event: RareEvent) => void) | undefined;
  readonly #onEvent: ((event: TraceEvent) => void) | undefined;

  constructor(format: TraceFormat, options: RecorderOptions = {}) {
    this.#format = format;
    this.measureMessage = format.measureMessage;
    this.sockets = options.sockets;
    this.#onRareEvent = options.onRareEvent;
    const { onEvent } = options;
    this.#onEvent = onEvent && ((event) => onEvent(event, this.digest));
    this.digest = new Digest(options.reader);
  }

  /** Adds a listener for the rare events from now on. */
  listen(listener: (event: RareEvent) => void): void {
    const earlier = this.#onRareEvent;
    this.#onRareEvent = (event) => {
      earlier?.(event);
      listener(event);
    };
  }

  /** Adds an observer of sockets and files. Call it before the run begins. */
  observe(added: AddedObserver): void {
    this.sockets = joinObservers(this.sockets, added);
  }

  recordSent(tick: Tick, node: NodeId, to: NodeId, message: AnyMessage): void {
    // Cache the hash, because a gossip round sends the same message to several peers.
    if (message !== this.#lastSentMessage) {
      this.#lastSentMessage = message;
      this.#lastSentHash = this.#format.hashMessage(message);
    }
    this.digest.add(SENT, tick, node, to, this.#lastSentHash);
    this.sentCount += 1;
    this.lossMeter?.addSent(tick, node, to);
    this.#onEvent?.({ kind: 'sent', tick, node, to, message });
  }

  /** Records a multicast as one packet per receiver. */
  recordSentToAll(tick: Tick, node: NodeId, to: readonly NodeId[], message: AnyMessage): void {
    for (let index = 0; index < to.length; index += 1)
      this.recordSent(tick, node, to[index] as NodeId, message);
  }

  recordDropped(tick: Tick, node: NodeId, to: NodeId, message: AnyMessage, reason: DropReason): void {
    this.digest.add(DROPPED, tick, node, to, DROP_CODES[reason]);
    if (reason === 'loss' || reason === 'corrupt') {
      this.lostCount += 1;
      this.lossMeter?.addLost(tick, node, to);
    }
    this.#onEvent?.({ kind: 'dropped', tick, node, to, message, reason });
  }

  /** Records a delivery. The message is not hashed again, since `recordSent` has done that. */
  recordReceived(tick: Tick, node: NodeId, from: NodeId, message: AnyMessage): void {
    this.digest.add(RECEIVED, tick, node, from, NONE);
    this.receivedCount += 1;
    this.#onEvent?.({ kind: 'received', tick, node, from, message });
  }

  /** Records that a timer fired. Only timers of custom protocols have a `name`. */
  recordTimerFired(tick: Tick, node: NodeId, timer: Timer, name?: string): void {
    this.digest.add(ELAPSED, tick, node, timer, NONE);
    if (this.#onEvent === undefined) return;
    const event = { kind: 'elapsed', tick, node, timer } as const;
    this.#onEvent(name === undefined ? event : { ...event, name });
  }

  /** Records that a log entry became durable. */
  recordDurable(tick: Tick, node: NodeId, index: number): void {
    this.digest.add(APPENDED, tick, node, index, NONE);
    this.#onEvent?.({ kind: 'appended', tick, node, index });
  }

  /** Records a note: an event that a node reports about itself. Frequent notes skip `onRareEvent`. */
  recordNote(tick: Tick, node: NodeId, note: AnyNote): void {
    this.digest.add(RARE, tick, node, NOTED_CODE, this.#format.hashNote(note));
    const onRareEvent = this.#format.isFrequentNote(note) ? undefined : this.#onRareEvent;
    if (onRareEvent === undefined && this.#onEvent === undefined) return;
    // Both listeners get the same object, so that they can compare events by identity.
    let event: RareEvent = { kind: 'noted', tick, node, note };
    if (this.lossMeter !== undefined && note.kind === 'member-removed')
      event = { ...event, lostShare: this.lossMeter.getLostShare(tick, [node, note.member]) };
    onRareEvent?.(event);
    this.#onEvent?.(event);
  }

  /** Records any event other than a packet, a timer or a durable log entry. */
  recordRare(event: RareEvent): void {
    const node = 'node' in event ? event.node : NONE;
    if (event.kind === 'noted')
      this.digest.add(RARE, event.tick, node, NOTED_CODE, this.#format.hashNote(event.note));
    else this.digest.add(RARE, event.tick, node, RARE_EVENTS[event.kind].code, hashRareEvent(event));
    this.notify(event);
  }

  /** Passes an event to the listeners, and leaves the digest as it is. */
  notify(event: RareEvent): void {
    this.#onRareEvent?.(event);
    this.#onEvent?.(event);
  }
}
