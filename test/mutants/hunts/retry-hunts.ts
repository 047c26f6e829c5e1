import { key as toKey } from '../../../src/base/model/ids.ts';
import { buildScenario, type Hunt, holds, NO_REMOVALS } from './hunt-plan.ts';
import { LinkFaults } from './link-faults.ts';
import { toActions } from './requests.ts';

const key = toKey('job');
const create = (repeated: boolean) =>
  ({ kind: 'create', key, value: 'a', token: { id: 'first', repeated } }) as const;

/**
 * Hosts 1 and 2 apply a retried create, while a put with a higher version reaches only host 3. The key is deleted: under
 * odd seeds at once, and under even ones after repair has met the put. Then the first attempt of the create arrives.
 */
export const PUT_BESIDE_RETRY: Hunt = {
  name: 'put beside a retry',
  build: (seed) => {
    const links = new LinkFaults(1);
    const deleteAt = seed % 2 === 1 ? 600 : 1_500;
    return buildScenario(seed, {
      title: 'A late first attempt is not applied, although a put has outranked its retry',
      hosts: 3,
      settings: { ...NO_REMOVALS, level: 'linearizable' },
      latency: { kind: 'uniform', min: 1, max: 1 },
      workload: undefined,
      actions: [
        ...toActions([
          { at: 300, by: 1, operation: create(true) },
          { at: 301, by: 3, operation: { kind: 'put', key, value: 'b' } },
          { at: deleteAt, by: 3, operation: { kind: 'delete', key } },
          { at: deleteAt + 100, by: 2, operation: create(false) },
        ]),
        ...links.hold([1], [2], 299, 310),
        ...links.cut([1], [3], 299, 599),
        ...links.cut([3], [1], 299, 599),
        ...links.cut([3], [2], 302, 599),
      ],
      heal: 1_700,
      convergeTicks: 600,
      claims: holds('idempotency', 'convergence'),
    });
  },
};
