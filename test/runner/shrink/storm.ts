import { must } from '../../../src/base/lib/assert.ts';
import { findFailures } from '../../../src/runner/explain/identity/failures.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';

/** A scenario with many faults, few of which matter: the bug is that reads do not repair replicas. */
const STORM = `
title: Clients of a small group never read backwards
cluster: { nodes: 5, tokens: 64 }
network:
  latency: { fast: { min: 1, max: 6 }, slow: { min: 40, max: 160 }, tail: 1/8 }
  loss: 2%
  duplicate: 1%
settings: { readWriteBack: off, removeAfterTicks: 90000, suspectAfterTicks: 50000 }
workload: { kind: registers, clients: 4, keys: 2, operations: 120, reads: 60%, start: 150 }
faults:
  - { at: 300, crash: n2, until: 400 }
  - { at: 500, partition: [[n1], [n2, n3, n4, n5]], until: 600 }
  - { at: 650, slow: n3, by: 10, until: 800 }
heal: 1200
converge: 1000
expect: { convergence: holds, register: linearizable }
`;

export function storm(seed: number): Scenario {
  return readScenarioFile(STORM, 'storm.yaml').build(seed);
}

export const WANTED = 'register: not linearizable: the register would have had to hold two values at once';

/** The first seed with this failure. It is searched for, since any change of the core may change it. */
export const BAD_SEED = firstSeed(true);

/** The first seed without it. */
export const GOOD_SEED = firstSeed(false);

function firstSeed(fails: boolean): number {
  const isWanted = (seed: number) =>
    findFailures(storm(seed)).some(({ fingerprint }) => fingerprint === WANTED) === fails;
  return must(
    Array.from({ length: 100 }, (_, nth) => nth + 1).find(isWanted),
    `a seed under which the storm ${fails ? 'fails in the wanted way' : 'does not fail so'}`,
  );
}
