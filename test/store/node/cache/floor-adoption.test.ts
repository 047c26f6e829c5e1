import test from 'ava';
import { readScenarioFile } from '../../../../src/runner/open/parse/scenario-file.ts';
import { playSimulation } from '../../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../../src/runner/run/trace.ts';

const HOT_KEYS = Array.from({ length: 12 }, (_, index) => `hot${index}`);

/** The hot keys are written first, and then read while other keys fill the cache. They are also read during the change, and after it. */
function changeFullCache(nodes: number, change: object, seed: number) {
  const operations: object[] = HOT_KEYS.map((put) => ({ put, value: 'v' }));
  for (let index = 0; index < 300; index += 1)
    operations.push({ put: `cold${index}`, value: 'v' }, { read: HOT_KEYS[index % HOT_KEYS.length] });
  const faults = [
    ...operations.map((operation, index) => ({ at: 500 + 5 * index, operation: { ...operation, by: 'n1' } })),
    { at: 4000, ...change },
    ...[...Array.from({ length: 30 }, (_, turn) => 4000 + 30 * turn), 6000].flatMap((at) =>
      HOT_KEYS.map((read) => ({ at, operation: { read, by: 'n1' } })),
    ),
  ];
  const text = JSON.stringify({
    title: 't',
    settings: { capacityEntries: 60 },
    cluster: { nodes },
    network: { latency: { min: 1, max: 4 } },
    faults,
    end: 6200,
  });
  const run = { hits: 0, evictions: 0, owners: 0 };
  const recorder = createRecorder({
    onEvent: (event) => {
      if (event.kind === 'replied' && event.tick > 6000 && event.outcome.value === 'v') run.hits += 1;
      if (event.kind !== 'noted') return;
      if (event.note.kind === 'record-evicted' && event.tick < 4000) run.evictions += 1;
      if (event.note.kind === 'epoch-adopted') run.owners = event.note.owners.length;
    },
  });
  playSimulation(readScenarioFile(text, 't.yaml').build(seed), recorder);
  return run;
}

for (const nodes of [4, 7])
  test(`node ${nodes} joins a full cache, and the keys that are read most stay`, (t) => {
    for (const seed of [1, 2, 3]) {
      const { hits, evictions, owners } = changeFullCache(nodes, { join: `n${nodes}` }, seed);
      t.true(evictions > 100);
      t.deepEqual({ hits, owners }, { hits: HOT_KEYS.length, owners: nodes });
    }
  });

test('a node leaves a full cache, and the keys of the others stay', (t) => {
  const { hits, owners } = changeFullCache(7, { leave: 'n7' }, 1);
  t.is(owners, 6);
  t.true(hits >= HOT_KEYS.length / 3, `${hits} hits`);
});
