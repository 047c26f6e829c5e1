import type { Tick } from '../../base/lib/numbers.ts';
import type { ClientInput } from '../../base/model/client-input.ts';
import type { HostedNode } from '../world/hosted-node.ts';

/**
 * A simulated node that serves clients: a store node, a custom protocol node, or a Maelstrom program. It
 * sends its replies through the `RequestQueue`.
 */
export interface ServingNode extends HostedNode {
  request(request: ClientInput, now: Tick): void;
}
