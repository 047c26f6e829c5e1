import { join } from 'node:path';
import test from 'ava';
import type { Key } from '../../../src/base/model/ids.ts';
import { runTestcase } from '../../../src/runner/open/run-testcase.ts';
import { runSeed } from '../../../src/runner/search/sweep/run-seed.ts';
import { Replica } from '../../../src/store/node/core/replica/replica.ts';
import { Ring } from '../../../src/store/node/core/ring/ring.ts';
import { Stabilizer } from '../../../src/store/node/core/stabilizer/stabilizer.ts';
import { RecordStore } from '../../../src/store/node/replication/record-store.ts';
import { RingView } from '../../../src/store/node/ring/ring-view.ts';
import { StoreEffects } from '../../../src/store/simulated/store-effects.ts';
import { loadTestcase } from '../../runner/open/loader.ts';
import { IS_SOAK } from '../../soak.ts';
import { repositoryRoot } from '../../tidy/repository.ts';

const load = (name: string, set = {}) =>
  loadTestcase(join(repositoryRoot, `testcases/${name}.conf`), { set });

function run(name: string, set = {}, seed = 1) {
  const testcase = load(name, set);
  const result = runTestcase({ testcase, scenario: testcase.build(seed), folder: undefined });
  return { ...result, kinds: result.facts?.violations.map(({ kind }) => kind) ?? [] };
}

/** Replaces methods of the node during `action`. */
function withBug<Target extends object, Result>(
  target: Target,
  bug: Partial<Target> & ThisType<Target>,
  action: () => Result,
) {
  const original = Object.getOwnPropertyDescriptors(target);
  Object.assign(target, bug);
  try {
    return action();
  } finally {
    Object.defineProperties(target, original);
  }
}

const { put } = RecordStore.prototype;
const { onStore, onReplicate } = Replica.prototype;

test('a replica that stores no update fails with all its points, also with loss and in a sweep', (t) => {
  const kind = 'a replica has not stored what it acknowledged';
  withBug(
    RecordStore.prototype,
    {
      put(record, effects) {
        if (record.value !== 'newValue') put.call(this, record, effects);
      },
    },
    () => {
      t.like(run('update'), { verdict: 'broken', points: { earned: 40 }, kinds: [kind] });
      t.like(run('update', { loss: '0.1' }), { verdict: 'broken', kinds: [kind] });
      t.true(runSeed(load('update'), 1).failures.includes(`state: ${kind}`));
    },
  );
});

test('a ring that is wrong on all nodes alike fails', (t) => {
  const { findArc } = Ring.prototype;
  const result = withBug(
    Ring.prototype,
    {
      findArc(key) {
        return (findArc.call(this, key) + 1) % this.arcCount;
      },
    },
    () => run('create'),
  );
  t.like(result, {
    verdict: 'broken',
    points: { earned: 3 },
    kinds: ['the ring chooses the wrong replicas'],
  });
});

test('a ring that ignores a removal fails', (t) => {
  const { kinds } = withBug(RingView.prototype, { invalidate() {} }, () => run('read'));
  t.true(kinds.includes('a ring differs from the members'));
});

test('stabilization fails if it restores no copy, or a wrong value', (t) => {
  t.true(
    withBug(Stabilizer.prototype, { onRingChanged() {} }, () => run('read')).kinds.includes(
      'a replica lacks its copy',
    ),
  );
  const { kinds } = withBug(
    Replica.prototype,
    {
      onStore(from, message, effects) {
        return onStore.call(
          this,
          from,
          { ...message, records: message.records.map((record) => ({ ...record, value: 'x' })) },
          effects,
        );
      },
    },
    () => run('update'),
  );
  t.true(kinds.includes('a copy differs from what the client wrote'));
});

test('a copy on a node that is no replica fails', (t) => {
  const { kinds } = withBug(
    Replica.prototype,
    {
      onReplicate(from, message, effects) {
        this.onStore(
          from,
          { kind: 'store', request: undefined, records: [{ ...message.record, key: 'stray' as Key }] },
          effects,
        );
        return onReplicate.call(this, from, message, effects);
      },
    },
    () => run('create'),
  );
  t.deepEqual(kinds, ['a key is kept on the wrong node']);
});

test('replicas that discard their records fail', (t) => {
  const { kinds } = withBug(
    RecordStore.prototype,
    {
      put(record, effects) {
        if (record.value === 'newValue')
          for (const key of this.keys()) if (key !== record.key) this.drop(key, effects);
        put.call(this, record, effects);
      },
    },
    () => run('update'),
  );
  t.true(kinds.includes('a replica has lost a write that it stored'));
  t.true(kinds.includes('a write is lost without a crash'));
});

test('a client that gets another value than the log shows fails the run', (t) => {
  const { reply } = StoreEffects.prototype;
  const result = withBug(
    StoreEffects.prototype,
    {
      reply(request, outcome) {
        reply.call(this, request, outcome.kind === 'ok' ? { ...outcome, value: 'x' } : outcome);
      },
    },
    () => run('read'),
  );
  t.like(result, { points: { earned: 40 }, kinds: ['a reply differs from the log'] });
});

test('a write of unknown fate that is answered as failed fails the run', (t) => {
  const { reply } = StoreEffects.prototype;
  const result = withBug(
    StoreEffects.prototype,
    {
      reply(request, outcome) {
        reply.call(
          this,
          request,
          outcome.kind === 'unknown' ? { kind: 'failed', reason: 'unavailable' } : outcome,
        );
      },
    },
    () => run('update'),
  );
  t.like(result, { points: { earned: 40 }, kinds: ['a stored write is answered as failed'] });
});

test('a copy that is missing for a reason that the settings allow is only a fact', (t) => {
  const { verdict, facts } = run('create', {
    loss: '0.3',
    antiEntropyIntervalTicks: '0',
    resendIntervalTicks: '0',
  });
  t.is(verdict, 'holds');
  t.not(facts?.figures.underReplicatedKeys ?? 0, 0);
  t.is(run('read', { stabilizeDelayTicks: '600' }).facts?.unchecked, 'unsettled');
});

test('a delete may erase its entry, but may not leave the value', (t) => {
  const runWith = (onDelete: RecordStore['drop']) =>
    withBug(
      RecordStore.prototype,
      {
        put(record, effects) {
          if (record.value === null) onDelete.call(this, record.key, effects);
          else put.call(this, record, effects);
        },
      },
      () => run('delete'),
    );
  t.like(runWith(RecordStore.prototype.drop), { verdict: 'holds', facts: { figures: { deletedKeys: 50 } } });
  t.true(runWith(() => {}).kinds.includes('a replica has not stored what it acknowledged'));
});

test('a coordinator may crash between its line in the log and its reply', (t) => {
  t.deepEqual(
    run('read', { loss: '0.9', offerRetryTicks: '1', stabilizeStaggerTicks: '40' }, 91172).kinds,
    [],
  );
});

test('an evicted key is not lost', (t) => {
  t.is(run('create', { capacityEntries: '5' }).facts?.figures.lostKeys, 0);
});

test('the correct node reaches no impossible state with unusual settings', (t) => {
  const sets = [
    { loss: '0.3' },
    { nodes: '5', suspectAfterTicks: '1' },
    { acknowledgeDurable: 'off' },
    { capacityEntries: '5' },
    { agreedRing: 'on' },
    { replicas: '5', tokensPerNode: '8' },
    { gossipFanout: '1', removeAfterTicks: '6' },
  ];
  for (const set of sets)
    for (let seed = 868; seed < 868 + (IS_SOAK ? 300 : 1); seed += 1)
      t.deepEqual(run('update', set, seed).kinds, [], `${JSON.stringify(set)}, seed ${seed}`);
});
