import type { Tick } from '../../base/lib/numbers.ts';
import type { Input } from '../../store/node/input.ts';
import type { HostedNode } from '../world/hosted-node.ts';

/** The inputs that come from clients. With `watch-wanted`, a watcher asks for more events. */
type ClientInputKind =
  | 'requested'
  | 'requested-many'
  | 'requested-keys'
  | 'watched'
  | 'watch-wanted'
  | 'unwatched';

/** Like `Omit`, but applied to each variant of a union. */
type DistributiveOmit<Union, Key extends string> = Union extends unknown ? Omit<Union, Key> : never;

/** A client request as the node's `Input`, minus the arrival time. */
export type ClientInput = DistributiveOmit<Extract<Input, { readonly kind: ClientInputKind }>, 'now'>;

/**
 * A simulated node that serves clients: a store node, a custom protocol node, or a Maelstrom program. It
 * sends its replies through the `RequestQueue`.
 */
export interface ServingNode extends HostedNode {
  request(request: ClientInput, now: Tick): void;
}
