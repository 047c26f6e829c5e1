import type { NodeId } from '../../../base/model/ids.ts';
import type { TargetIncarnations } from '../core/incarnation.ts';
import { ANY_INCARNATION, UNKNOWN_INCARNATION } from '../core/incarnation.ts';
import type { Settings } from '../settings.ts';

/**
 * Returns targets for the latest known incarnations of `replicas`. A replica does not apply a write addressed
 * to `UNKNOWN_INCARNATION`; it reports its incarnation instead.
 */
export function targetIncarnations(
  replicas: readonly NodeId[],
  view: { getLatestIncarnation(node: NodeId): number },
  settings: Settings,
): TargetIncarnations {
  if (!settings.fenceRestarts) return ANY_INCARNATION;
  return { incarnations: replicas.map((node) => ({ node, incarnation: view.getLatestIncarnation(node) })) };
}

/** Returns the incarnation of `replica` that a request is addressed to, or undefined if any will do. */
export function findTargetIncarnation(
  { incarnations }: TargetIncarnations,
  replica: NodeId,
): number | undefined {
  if (incarnations !== undefined)
    for (const { node, incarnation } of incarnations) if (node === replica) return incarnation;
  return undefined;
}

/**
 * Replaces the `UNKNOWN_INCARNATION` of a replica in `request.targets`. This is safe because no incarnation
 * of the replica can have applied the request yet.
 * @returns false, without a change, if the replica's incarnation was not unknown
 */
export function addTargetIncarnation(
  request: { targets: TargetIncarnations },
  replica: NodeId,
  incarnation: number,
): boolean {
  const { incarnations } = request.targets;
  if (incarnations === undefined || findTargetIncarnation(request.targets, replica) !== UNKNOWN_INCARNATION)
    return false;
  const others = incarnations.filter(({ node }) => node !== replica);
  request.targets = { incarnations: [...others, { node: replica, incarnation }] };
  return true;
}
