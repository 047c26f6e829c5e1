import type { NodeId } from '../../../base/model/ids.ts';

/** One incarnation (boot) of a node. The number increases with each restart. */
export interface NodeIncarnation {
  readonly node: NodeId;
  readonly incarnation: number;
}

/**
 * Addresses a request to one specific incarnation of each replica, so that a replica that has restarted in
 * the meantime does not act on it. If `incarnations` is absent, any incarnation may handle the request.
 */
export interface TargetIncarnations {
  readonly incarnations?: readonly NodeIncarnation[] | undefined;
}

/** Stands for a replica that this node has not heard from since startup. Real incarnations start at 1. */
export const UNKNOWN_INCARNATION = 0;

export const ANY_INCARNATION: TargetIncarnations = {};
