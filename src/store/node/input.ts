import type { ClientInput } from '../../base/model/client-input.ts';
import type { NodeId, RequestId } from '../../base/model/ids.ts';
import type { Tick } from '../../base/model/time.ts';
import type { CoreInput } from './core/input.ts';
import type { Message } from './message.ts';
import type { RingAction } from './ownership/ring-action.ts';
import type { RingChangeRequest } from './ownership/ring-change-request.ts';

/**
 * An event that the driver (the simulator or the live server) passes to `Node.step`. `now` is the node's own
 * clock, which never runs backward.
 */
export type Input =
  | CoreInput<Message>
  | (Exclude<ClientInput, { kind: 'requested' }> & { readonly now: Tick })
  /** Nobody waits for these reads and listings any longer. They get no reply. */
  | { readonly kind: 'cancelled'; readonly now: Tick; readonly requests: readonly RequestId[] }
  /** An operator requests a change of the ring. */
  | { readonly kind: 'ring-change-requested'; readonly now: Tick; readonly change: RingChangeRequest }
  /** An operator cancels, halts or resumes the pending change. `Node.ringActionOutcome` shows the result. */
  | { readonly kind: 'ring-action-requested'; readonly now: Tick; readonly action: RingAction }
  /** The driver has learned a new value of `NodeOptions.replaces`. */
  | { readonly kind: 'predecessors-found'; readonly now: Tick; readonly nodes: readonly NodeId[] }
  /** The system clock has been set, and shows `now + offset` from here on. */
  | { readonly kind: 'clock-set'; readonly now: Tick; readonly offset: number }
  /** The snapshot that replaces all entries before index `upTo` is durable. */
  | { readonly kind: 'snapshotted'; readonly now: Tick; readonly upTo: number };
