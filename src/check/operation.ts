import type { Json } from '../base/lib/json.ts';

/** One client operation: a call paired with its completion. The input to the checkers in `models/`. */
export interface ClientOperation {
  /** The client that made the call. */
  readonly process: number | string;
  /** The operation name (Jepsen's `:f`), such as read, write, cas, add, enqueue or transfer. */
  readonly f: string;
  /** Undefined if the history covers a single object. */
  readonly key?: string;
  /** The argument of the call. */
  readonly input?: Json;
  /** The result. Set only if the operation succeeded. */
  readonly output?: Json;
  /** Index of the call among all events. Serves as a unique logical timestamp. */
  readonly call: number;
  /** Index of the completion event. Undefined if the outcome is unknown. */
  readonly return?: number;
  /** `failed`: definitely had no effect. `unknown`: may take effect at any time after the call, or never. */
  readonly outcome: 'ok' | 'failed' | 'unknown';
  /** Set on a read that was sent after all faults had ended, as Maelstrom marks it. */
  readonly final?: true;
  /** The 1-based line number of the call in the history file. */
  readonly line: number;
}
