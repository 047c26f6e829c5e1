import test from 'ava';
import { judgeModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { createRandom } from '../small-history.ts';
import { createReplicaHistory, createSnapshotHistory } from './long-histories.ts';

const UNIQUE = Number.POSITIVE_INFINITY;

for (const maxLag of [0, 10])
  test(`a long history of a database has snapshot isolation, and no more: snapshots ${maxLag} commits old`, (t) => {
    const history = createSnapshotHistory(
      { operations: 1_500, clients: 10, keys: 10 },
      maxLag,
      createRandom(1),
    );
    const judge = (isolation: 'snapshot-isolation' | 'strong-snapshot-isolation' | 'serializable') =>
      judgeModel('rw-register', history, { isolation }).kind;
    t.deepEqual(
      [judge('snapshot-isolation'), judge('strong-snapshot-isolation'), judge('serializable')],
      ['holds', maxLag === 0 ? 'holds' : 'broken', 'broken'],
    );
  });

for (const values of [UNIQUE, 5])
  test(`a long history of lagging replicas has the weaker models, but is not linearizable: ${values} values`, (t) => {
    const history = createReplicaHistory({ operations: 800, clients: 5, keys: 2 }, values, createRandom(1));
    t.is(judgeModel('register', history).kind, 'broken');
    for (const model of ['sequential', 'read-your-writes', 'monotonic-reads', 'monotonic-writes'] as const)
      t.is(judgeModel(model, history).kind, 'holds', model);
  });

test('one read that goes back in a long history is found, with a short witness', (t) => {
  const history = createReplicaHistory({ operations: 1_500, clients: 5, keys: 2 }, UNIQUE, createRandom(1));
  const writes = history.filter(({ f, key, outcome }) => f === 'write' && key === '0' && outcome === 'ok');
  const ofOneClient = writes.filter(({ process }) => process === writes[0]?.process);
  const read = (call: number, output: ClientOperation['input'] = null): ClientOperation => ({
    process: 'late',
    f: 'read',
    key: '0',
    output,
    call,
    return: call + 1,
    outcome: 'ok',
    line: call,
  });
  const damaged = [...history, read(1e6, ofOneClient.at(-1)?.input), read(2e6, ofOneClient[0]?.input)];
  for (const model of ['sequential', 'monotonic-reads', 'monotonic-writes'] as const) {
    const verdict = judgeModel(model, damaged);
    t.true(
      verdict.kind === 'broken' && verdict.operations.length <= 8,
      `${model}: ${JSON.stringify(verdict)}`,
    );
  }
});

test('a search that comes to its limit is undecided', (t) => {
  const history = createSnapshotHistory({ operations: 300, clients: 10, keys: 10 }, 10, createRandom(1));
  const options = { isolation: 'snapshot-isolation', budget: { steps: 10, words: 0 } } as const;
  t.is(judgeModel('rw-register', history, options).kind, 'undecided');
});
