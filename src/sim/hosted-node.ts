import type { NodeId, Tick, Ticks, Timer } from '../lib/numbers.ts';
import type { AnyLogEntry, AnyMessage, AnyNote } from '../trace/custom-protocol.ts';
import type { SurveyedRecord } from '../trace/event.ts';

/** A node of the store or of a custom protocol on a simulated host. All hosts of a simulation run the same class. */
export interface HostedNode {
  step(input: HostInput): void;
  receive(from: NodeId, message: AnyMessage, now: Tick): void;
  /** For nodes whose timers have names. */
  timerName?(timer: Timer): string;
  /** For observers and checkers; it must not change the node. */
  view?(): NodeView;
  /** Its state as JSON, for display. */
  ownState?(): string | undefined;
}

/** An input of a node. `now` is the time of the host's own clock, which never runs backwards. */
export type HostInput =
  | { readonly kind: 'started'; readonly now: Tick }
  | { readonly kind: 'elapsed'; readonly now: Tick; readonly timer: Timer }
  /** Every entry up to and including `index` is durable. */
  | { readonly kind: 'appended'; readonly now: Tick; readonly index: number }
  /** The snapshot that replaces all entries before index `upTo` is durable. */
  | { readonly kind: 'snapshotted'; readonly now: Tick; readonly upTo: number };

/** Requests of a node to its host during a step. */
export interface HostEffects {
  /** Best effort: the message may be lost, delayed, duplicated or reordered. Never to the node itself. */
  send(to: NodeId, message: AnyMessage): void;
  /** Sends the message to several nodes, in this order. */
  sendAll(to: readonly NodeId[], message: AnyMessage): void;
  /** Elapses once, after this many ticks of the host's own clock. */
  setTimer(timer: Timer, after: Ticks): void;
  cancelTimer(timer: Timer): void;
  /** Indexes continue from those found on the disk at the start. */
  append(index: number, entry: AnyLogEntry): void;
  /** Entries that replace all those before index `upTo`, which are durable. */
  snapshot(upTo: number, entries: readonly AnyLogEntry[]): void;
  note(note: AnyNote): void;
}

export interface NodeView {
  /** Members that it has not removed, including itself, ascending. */
  readonly members: readonly number[];
  /** Its durable records, by key. */
  readonly records: readonly SurveyedRecord[];
  /** It has left the group for good. */
  readonly hasLeft?: boolean;
}
