import { key as toKey } from '../../../src/base/model/ids.ts';
import { type Operation, writtenValue } from '../../../src/base/model/operation.ts';
import { buildScenario, type Hunt, holds, NO_REMOVALS, type TimedAction } from './hunt-plan.ts';

/** Well above the 512 tombstones that may keep their lineage. */
const KEYS = 1_200;
const START = 150;
const TICKS_PER_OPERATION = 2;

const listKeys = (prefix: string, count: number) =>
  Array.from({ length: count }, (_, index) => toKey(`${prefix}${index}`));

/** Plain puts fill the nodes, and updates their reserve. Then all keys are deleted, and some that never existed. */
export const EMPTIED_NODES: Hunt = {
  name: 'full nodes are emptied',
  build(seed) {
    const operations: readonly Operation[] = [
      ...listKeys('k', KEYS).map((key) => ({ kind: 'put', key, value: 'a' }) as const),
      ...listKeys('k', 400).map((key) => ({ kind: 'update', key, value: 'b' }) as const),
      ...[...listKeys('k', KEYS), ...listKeys('none', 400)].map((key) => ({ kind: 'delete', key }) as const),
    ];
    const actions = operations.map(
      (operation, request): TimedAction => ({
        kind: 'request',
        at: START + TICKS_PER_OPERATION * request,
        request,
        operation,
        expected: writtenValue(operation),
      }),
    );
    return buildScenario(seed, {
      title: 'Deleting the keys of full nodes keeps them within their memory',
      hosts: 3,
      settings: { ...NO_REMOVALS, level: 'linearizable', maxMemoryBytes: 280_000 },
      latency: { kind: 'uniform', min: 1, max: 2 },
      workload: undefined,
      actions,
      heal: START + TICKS_PER_OPERATION * operations.length,
      convergeTicks: 100,
      claims: holds('memory-limit'),
    });
  },
};
