import type { Input } from '../core/input.ts';
import type { Tick } from '../lib/numbers.ts';
import type { HostedNode } from '../sim/hosted-node.ts';

type TimedClientInput = Extract<
  Input,
  {
    readonly kind:
      | 'requested'
      | 'requested-many'
      | 'requested-keys'
      | 'watched'
      | 'watch-wanted'
      | 'unwatched';
  }
>;

/**
 * A client request as the node's `Input`, minus the arrival time. The conditional type omits `now` from each
 * variant.
 */
export type ClientInput = TimedClientInput extends infer Variant
  ? Variant extends TimedClientInput
    ? Omit<Variant, 'now'>
    : never
  : never;

/**
 * A simulated node that serves clients: a store node, a custom protocol node, or a Maelstrom program. It
 * sends its replies through the `RequestQueue`.
 */
export interface ServedNode extends HostedNode {
  request(request: ClientInput, now: Tick): void;
}
