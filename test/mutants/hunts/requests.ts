import { type Operation, writtenValue } from '../../../src/base/model/operation.ts';
import type { TimedAction } from './hunt-plan.ts';

/** A request that the scenario itself contains, without a simulated client. */
export interface PlannedRequest {
  readonly at: number;
  /** The host of the coordinator. */
  readonly by: number;
  readonly operation: Operation;
}

export function toActions(requests: readonly PlannedRequest[]): readonly TimedAction[] {
  return [...requests]
    .sort((a, b) => a.at - b.at)
    .map(({ at, by, operation }, request) => {
      return { kind: 'request', at, by, request, operation, expected: writtenValue(operation) };
    });
}
