import type { ClientInput } from '../../../base/model/client-input.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { CoreMessage } from './message.ts';
import type { Timer } from './timer.ts';

/** An event that the driver passes to a node. `now` is the node's own clock, which never runs backward. */
export type CoreInput<Message = CoreMessage> =
  /** The first input after each boot. */
  | { readonly kind: 'started'; readonly now: Tick }
  /** A message has arrived from another node. */
  | { readonly kind: 'received'; readonly now: Tick; readonly from: NodeId; readonly message: Message }
  /** A timer has fired. */
  | { readonly kind: 'elapsed'; readonly now: Tick; readonly timer: Timer }
  | (Extract<ClientInput, { kind: 'requested' }> & { readonly now: Tick })
  /** All log entries up to and including `index` are durable. */
  | { readonly kind: 'appended'; readonly now: Tick; readonly index: number };
