import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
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

export function createRequestChange(
  { outcome }: Playback,
  at: number,
  { nodeId, verb, key, value }: NodeRequest,
): ScenarioChange {
  const by = `n${hostNumber(nodeId, outcome.hosts)}`;
  return { at, operation: { [verb]: key, ...(takesValue(verb) && { value }), by } };
}
