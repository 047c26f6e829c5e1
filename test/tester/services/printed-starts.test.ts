import test from 'ava';
import { createActDetails } from '../../../src/cli/run/act-details.ts';
import { ActFormatter } from '../../../src/runner/report/terminal/act-formatter.ts';
import { PLAIN } from '../../../src/runner/report/terminal/paint.ts';
import { createWording } from '../../../src/runner/run/create-wording.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { readScenarioFile } from '../../../src/tester/scenario/read.ts';
import { formatCluster, loadCluster } from './hosting/small-cluster.ts';

test('hosts of services that start together are listed, so that they can be named', (t) => {
  const scenario = readScenarioFile('services: { db: { file: db.js, hosts: 3 } }\nend: 9', 't.yaml').build();
  const formatter = new ActFormatter(
    { detailOf: () => undefined, hostOf: (node) => node },
    PLAIN,
    createWording(scenario),
  );
  for (const node of [2, 3]) formatter.add({ kind: 'host-started', tick: 0, node } as unknown as RareEvent);
  t.deepEqual(formatter.end(), ['  0 ms     start db2, db3']);
});

test('a standby host is not among those that start', (t) => {
  const text = formatCluster('', '', 'file: store.js, standby: 1, actions: { join: {} }');
  const formatter = new ActFormatter(createActDetails(loadCluster(t, text).build(1)), PLAIN);
  for (const node of [1, 2, 3])
    formatter.add({ kind: 'host-started', tick: 0, node } as unknown as RareEvent);
  t.deepEqual(formatter.end(), ['  tick 0     start 2 nodes']);
});
