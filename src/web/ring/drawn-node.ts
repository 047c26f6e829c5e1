import type { NodeState } from '../world/world-state.ts';
import { type PlacedNode, placeBadge, placeLeftBadge } from './layout.ts';

/** A node as `ring-nodes.vue` draws it. */
export interface DrawnNode extends PlacedNode {
  readonly name: string;
  /** The tooltip and text alternative. */
  readonly description: string;
  readonly nodeState: NodeState;
  readonly color: string;
  /** Classes of `ring.css`, such as `selected`, and whether each applies. */
  readonly classes: Readonly<Record<string, boolean>>;
  /** 0 for the primary of the selected key; -1 if the node is no replica of it. */
  readonly replicaIndex: number;
  /** The fraction of the other nodes that know this node. The halo is drawn that far around. */
  readonly knownFraction?: number;
  readonly warnings: {
    readonly isSuspected: boolean;
    readonly hasOtherRing: boolean;
    readonly hasFault?: boolean;
  };
}

/** Returns the small round badges next to a node. `style` is a class of `ring.css`. */
export function listBadges(node: DrawnNode) {
  const { replicaIndex, warnings } = node;
  const rank = replicaIndex + 1;
  return [
    { isShown: rank > 0, text: `${rank}`, style: '', offset: placeBadge(node, 'top', replicaIndex) },
    { isShown: warnings.isSuspected, text: '?', style: 'warning', offset: placeLeftBadge(node, 'top') },
    { isShown: warnings.hasOtherRing, text: '≠', style: 'warning', offset: placeLeftBadge(node, 'bottom') },
    { isShown: warnings.hasFault, text: '!', style: 'fault', offset: placeBadge(node, 'bottom', rank) },
  ].filter(({ isShown }) => isShown);
}
