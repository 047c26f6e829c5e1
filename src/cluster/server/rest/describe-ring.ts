/**
 * The JSON bodies of `GET /ring` and `GET /ring/arcs`. Each owner has many tokens, which are positions on the
 * hash ring. An arc is the range of positions that ends at a token, and belongs to the token's owner.
 */
import { type NodeId, nodeId } from '../../../base/model/ids.ts';
import { KEY_HIGH_SEED } from '../../../store/node/core/ring/position.ts';
import { placeTokens } from '../../../store/node/core/ring/tokens.ts';
import { type Epoch, presentAndFutureOwners } from '../../../store/node/ownership/epoch.ts';
import type { LiveNode } from '../live-node.ts';
import { TOKENS_PER_NODE } from '../settings.ts';

/** Ring positions are 32-bit integers. */
const POSITION_COUNT = 2 ** 32;

/** A ring change in progress. */
export interface PendingChange {
  readonly joining: readonly NodeId[];
  readonly leaving: readonly NodeId[];
  /** Whether an operator has paused the change. */
  readonly halted: boolean;
  /** The ring leader, which proposes the next epoch. The name is part of the released API. */
  readonly chair: NodeId | null;
  /** The owners that have not handed over their keys yet. Null unless the ring leader is answering. */
  readonly waiting_for: readonly NodeId[] | null;
}

/** The body of `GET /ring`. */
export interface RingDescription {
  readonly epoch: number | null;
  readonly pending: PendingChange | null;
  readonly members: readonly {
    readonly node_id: NodeId;
    readonly address: string | null;
    readonly state: 'owner' | 'joining' | 'leaving';
    /** The fraction of the key space for which this node is the primary replica. */
    readonly share: number;
  }[];
}

/** Describes the ring as this node sees it: the owners, their shares, and any pending change. */
export function describeRing(node: LiveNode): RingDescription {
  const epoch = node.runtime?.epoch;
  if (epoch === undefined) return { epoch: null, pending: null, members: [] };
  const shares = computeShares(node);
  return {
    epoch: epoch.number,
    pending: describePendingChange(node, epoch),
    members: presentAndFutureOwners(epoch).map(({ id }) => ({
      node_id: id,
      address: node.addressOf(id),
      state: getOwnerState(epoch, id),
      share: roundShare((shares.get(id) ?? 0) / POSITION_COUNT),
    })),
  };
}

function roundShare(share: number): number {
  return Math.round(share * 10_000) / 10_000;
}

/** Returns the ring's tokens in ascending order, as parallel arrays of their owners and positions. */
function computeTokens(node: LiveNode) {
  const ringOwners = node.runtime?.epoch?.owners ?? [];
  const ids = Int32Array.from(ringOwners, ({ id }) => id);
  // A seat is an owner's zone and weight, which decide where its tokens are.
  const seats = Int32Array.from(ringOwners, ({ seat }) => seat);
  // Only the high 32 bits of each position are needed here.
  const { owners, high: positions } = placeTokens({ ids, seats }, TOKENS_PER_NODE);
  return { owners, positions };
}

/** Returns how many of the `POSITION_COUNT` positions each owner is the primary for. */
function computeShares(node: LiveNode): ReadonlyMap<number, number> {
  const shares = new Map<number, number>();
  const { owners, positions } = computeTokens(node);
  // The ring wraps around, so the first token's range starts at the last token.
  let previousPosition = (positions.at(-1) ?? 0) - POSITION_COUNT;
  owners.forEach((owner, index) => {
    const position = positions[index] ?? previousPosition;
    shares.set(owner, (shares.get(owner) ?? 0) + position - previousPosition);
    previousPosition = position;
  });
  return shares;
}

/**
 * Builds the body of `GET /ring/arcs`, which lets clients send a request straight to a key's primary: the
 * owner of the first token at or after the high 32 bits of the key's hash. `owners` and `away` (nodes that
 * are down or suspected) hold indexes into `addresses`.
 */
export function describeArcs(node: LiveNode) {
  const { owners, positions } = computeTokens(node);
  const ids = [...new Set(owners)].sort((a, b) => a - b).map(nodeId);
  return {
    epoch: node.runtime?.epoch?.number ?? null,
    cluster_id: node.folder.facts.clusterId,
    hash_seed: KEY_HIGH_SEED,
    addresses: ids.map((id) => node.addressOf(id)),
    node_ids: ids,
    away: ids.flatMap((id, index) => (node.memberHealth.byNode.get(id) === 'alive' ? [] : [index])),
    tokens: [...positions],
    owners: Array.from(owners, (owner) => ids.indexOf(owner as NodeId)),
  };
}

function describePendingChange(node: LiveNode, epoch: Epoch): PendingChange | null {
  if (epoch.target === undefined) return null;
  const idsInState = (state: 'joining' | 'leaving') =>
    presentAndFutureOwners(epoch).flatMap(({ id }) => (getOwnerState(epoch, id) === state ? [id] : []));
  const { holder: leaderId = null, missing: awaitedIds = null } = node.core?.ringLeader ?? {};
  return {
    joining: idsInState('joining'),
    leaving: idsInState('leaving'),
    halted: epoch.paused === true,
    chair: leaderId,
    waiting_for: awaitedIds,
  };
}

function getOwnerState({ owners, target }: Epoch, node: NodeId): 'owner' | 'joining' | 'leaving' {
  if (!owners.some(({ id }) => id === node)) return 'joining';
  return target === undefined || target.some(({ id }) => id === node) ? 'owner' : 'leaving';
}
