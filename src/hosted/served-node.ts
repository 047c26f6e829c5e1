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

/** An input from a client, without the time of its arrival. The conditional type omits `now` from each variant. */
export type ClientInput = TimedClientInput extends infer One
  ? One extends TimedClientInput
    ? Omit<One, 'now'>
    : never
  : never;

/** A simulated node that accepts requests of clients. It replies through the request queue. */
export interface ServedNode extends HostedNode {
  request(request: ClientInput, now: Tick): void;
}
