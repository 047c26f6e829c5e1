/** Puts the verdicts of `Headroom` into words: for `/ready`, and for a removal that is refused. */
import type { NodeId } from '../../base/model/ids.ts';
import type { Node } from '../../store/node/node.ts';
import type { Shortage } from '../../store/node/ownership/headroom.ts';

const REMEDY = 'add a node, restart nodes with a higher --max-memory, or delete large values';

/** The part of `LiveNode` that the advice reads. */
interface RingMember {
  readonly core: Pick<Node, 'epoch' | 'headroom'> | undefined;
  readonly unreachableOwners: readonly NodeId[];
}

/** Returns why the other owners cannot take the keys of a node, if so. Undefined for one that is leaving already. */
export function findRemovalProblem(
  core: RingMember['core'],
  id: NodeId,
  removal: 'automatic' | 'by-hand',
): string | undefined {
  const { owners = [], target = owners } = core?.epoch ?? {};
  const rest = target.filter((owner) => owner.id !== id);
  if (rest.length === target.length || !owners.some((owner) => owner.id === id)) return undefined;
  const shortage = core?.headroom.findShortage(owners, rest, removal);
  return shortage && `the other owners have no room for the keys of node ${id} (${formatShortage(shortage)})`;
}

/** Returns the warning about a change that is stuck, or about absent owners that stay for lack of memory. */
export function findHeadroomWarning({ core, unreachableOwners }: RingMember): string | undefined {
  const stuckOwner = core?.epoch && core.headroom.findStuckOwner(core.epoch);
  if (stuckOwner !== undefined) return formatStuckChange(stuckOwner);
  const problems = unreachableOwners.flatMap((id) => findRemovalProblem(core, id, 'automatic') ?? []);
  if (problems.length === 0) return undefined;
  return `an absent owner is not removed automatically, since ${problems.join(', and ')}: start or replace it, ${REMEDY}`;
}

export function formatStuckChange(owner: NodeId): string {
  return `the change of the ring is stuck, since node ${owner} has no memory for more keys: start any absent owner, ${REMEDY}`;
}

export function formatRefusedRemoval(problem: string): string {
  return `${problem}; nothing was changed: first ${REMEDY}. A node that is lost for good can also be replaced by an empty one at its address`;
}

function formatShortage({ node, neededBytes, allowedBytes, limitBytes, hasTombstones }: Shortage): string {
  const [needed, allowed, limit] = [neededBytes, allowedBytes, limitBytes].map(
    (bytes) => `${(bytes / 1024 / 1024).toFixed(2)} MB`,
  );
  const content = hasTombstones ? 'live and deleted keys' : 'live keys';
  return `node ${node} would hold about ${needed} of ${content}, and its --max-memory of ${limit} allows ${allowed}`;
}
