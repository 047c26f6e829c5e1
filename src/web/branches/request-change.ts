import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import { FIRST_PROBE_ID } from '../../sim/scenario/workload.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

export const REQUEST_VERBS = ['create', 'read', 'update', 'delete', 'put'] as const;

/** A request that the user sends to a node. */
export interface NodeRequest {
  readonly nodeId: number;
  readonly verb: (typeof REQUEST_VERBS)[number];
  readonly key: string;
  readonly value: string;
}

/** Returns the operations that the checkers of a run can judge. */
export function listVerbs({ hasRegisters }: Playback): readonly NodeRequest['verb'][] {
  return hasRegisters ? ['read', 'put'] : ['create', 'read', 'update', 'delete'];
}

export function takesValue(verb: NodeRequest['verb']): boolean {
  return verb !== 'read' && verb !== 'delete';
}

/**
 * Returns a change that adds a request to a run. A low request ID would renumber the requests of the workload,
 * and so change the run before the tick `at`.
 */
export function createRequestChange(
  { operations, outcome }: Playback,
  at: number,
  { nodeId, verb, key, value }: NodeRequest,
): ScenarioChange {
  const request = operations.reduce((free, used) => Math.max(free, used.request + 1), FIRST_PROBE_ID);
  const by = `n${hostNumber(nodeId, outcome.hosts)}`;
  return { at, operation: { [verb]: key, ...(takesValue(verb) && { value }), by, request } };
}
