import type { Key } from '../../../src/base/model/ids.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { Action } from '../../../src/sim/acts/act.ts';
import type { LinkFault } from '../../../src/sim/acts/link-fault.ts';
import { createScenario } from '../run/drills.ts';

const K = 'k' as Key;

/** A latency of 200 ticks for all packets from n1. */
const SLOW: LinkFault = {
  kind: 'latency',
  links: { from: [1] },
  shape: { kind: 'uniform', min: 200, max: 200 },
};

/**
 * Shows why R + W > N does not ensure linearizability. A read through n1 returns the value of a concurrent write, and a
 * later one through n2 the old value. All three nodes are replicas. Packets from n1 are slow while it sends the write and
 * while it replies to n2.
 */
export function staleRead(): Scenario {
  const actions: readonly (Action & { readonly at: number })[] = [
    {
      at: 400,
      kind: 'request',
      request: 0,
      by: 1,
      operation: { kind: 'put', key: K, value: 'old' },
      expected: 'old',
    },
    { at: 649, kind: 'install-fault', fault: 0, linkFault: SLOW },
    {
      at: 650,
      kind: 'request',
      request: 1,
      by: 1,
      operation: { kind: 'put', key: K, value: 'new' },
      expected: 'new',
    },
    { at: 655, kind: 'remove-fault', fault: 0 },
    { at: 660, kind: 'request', request: 2, by: 1, operation: { kind: 'read', key: K }, expected: null },
    { at: 664, kind: 'install-fault', fault: 1, linkFault: SLOW },
    { at: 665, kind: 'request', request: 3, by: 2, operation: { kind: 'read', key: K }, expected: null },
    { at: 700, kind: 'remove-fault', fault: 1 },
  ];
  const { workload: _, ...scenario } = createScenario({
    hosts: 3,
    end: 1500,
    actions,
    latency: { kind: 'uniform', min: 2, max: 2 },
    settings: { readWriteBack: false },
    expectations: [{ checker: 'register', wanted: 'linearizable' }],
  });
  return { ...scenario, workload: undefined };
}
