import test from 'ava';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { simulate } from '../../../../src/runner/run/simulate.ts';

const OPERATIONS = 1_000;

interface Load {
  readonly nodes: number;
  readonly diskTicks: number;
  readonly latency?: string;
  readonly workload?: string;
  readonly fault?: string;
}

/** Runs 50 clients of one key with the settings of real nodes, and counts the operations without a definite answer. */
function countUnserved({
  nodes,
  diskTicks,
  latency = '1',
  workload = 'level: linearizable',
  fault,
}: Load): number {
  const hosts = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const text = `
title: A hot key
profile: lan
cluster: { nodes: ${nodes} }
network: { latency: ${latency} }
settings: { operationTimeoutTicks: 1000, readAsksAll: false, queryAsksAll: false, nextReplicaTicks: 50 }
workload: { kind: put-delete, ${workload}, clients: 50, keys: 1, operations: ${OPERATIONS}, reads: 1/5, think: 1, timeout: 3000, start: 6000 }
faults:
  - { at: 1, disk: { host: [${hosts}], slow: ${diskTicks} } }
  ${fault === undefined ? '' : `- { at: 5900, ${fault} }`}
heal: 20000
converge: 100
`;
  let served = 0;
  simulate(readScenarioFile(text, 'hot-key.yaml').build(1), {
    onEvent: (event) => {
      if (event.kind !== 'replied') return;
      if (event.outcome.kind === 'ok' || event.outcome.reason === 'not-found') served += 1;
    },
  });
  return OPERATIONS - served;
}

const LOADS: readonly Load[] = [
  ...[3, 5, 9].flatMap((nodes) => [2, 5, 10].map((diskTicks) => ({ nodes, diskTicks }))),
  { nodes: 5, diskTicks: 5, workload: 'level: cas, repeats: 1/1000', fault: 'crash: n2' },
  { nodes: 9, diskTicks: 5, fault: 'clock: { host: n2, offset: 5000 }' },
  { nodes: 5, diskTicks: 2, latency: '{ min: 15, max: 25 }' },
];

for (const load of LOADS)
  test(`at most 1 % of the operations on a hot key fail or stay unknown: ${Object.entries(load).flat().join(' ')}`, (t) => {
    const count = countUnserved(load);
    t.log(`${count} of ${OPERATIONS}`);
    t.true(count <= OPERATIONS / 100);
  });
