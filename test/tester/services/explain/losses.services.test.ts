import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { recordRun } from '../../../../src/runner/explain/recording.ts';
import { AcceptedKeys } from '../../../../src/runner/search/accepted/accepted-keys.ts';
import { hasShortKey, shortenKey } from '../../../../src/runner/search/accepted/failure-key.ts';
import { listPreviousKeys } from '../../../../src/runner/search/accepted/released-keys.ts';
import { tellCluster } from '../../../../src/tester/services/explain/trail/tell-cluster.ts';
import { runHooked } from '../baseline/hooked-store.ts';

const LOST = 'acknowledged-writes: an acknowledged write is lost (db)';
const RELEASED = `${LOST}: never written to a file`;
/** The store lives in memory, replicates before it responds, and forgets everything when its clock jumps. */
const HOOK = `if (Date.now() - (globalThis.last ?? Infinity) > 1e6) values.clear();
  globalThis.last = Date.now();
  if (isWrite) return values.set(key, body), share([[key, body]]), setTimeout(send, 30, 200, 'stored')`;
const JUMP = '{ at: 300, clock: { host: [db1, db2], offset: 7200000 } }';

test('losses with and without a restart have different keys, and the key of 0.6.0 accepts them all', async (t) => {
  const failures: object[] = [];
  for (const [faults, cause] of [
    [JUMP, 'its holders kept running'],
    [`${JUMP}, { at: 480, kill: db2, until: 490 }`, 'only in memory when some holders restarted'],
    ['{ at: 300, kill: [db1, db2], until: 310 }', 'only in memory when all holders restarted'],
  ]) {
    const { scenario } = await runHooked(t, HOOK, { rest: `faults: [${faults}]` });
    const [{ fingerprint: key, identity }] = await runInMacrotask(() => findFailures(scenario));
    t.is(key, `${LOST}: ${cause}`);
    failures.push({ key, releasedKeys: ['', ...listPreviousKeys(identity)] });
  }
  const accept = (keys) => failures.map(({ key, releasedKeys }) => keys.acceptsFailure(key, [releasedKeys]));
  t.deepEqual(accept(new AcceptedKeys([failures[2].key])), [false, false, true]);
  for (const line of [RELEASED, shortenKey(RELEASED)]) {
    const keys = new AcceptedKeys([line]);
    t.deepEqual(accept(keys), [true, true, true]);
    t.is(keys.coveredKeys.get(line).size, 3);
    t.false(
      keys.acceptsFailure(failures[0].key, [
        ['', RELEASED],
        ['', `${LOST}: never synced`],
      ]),
    );
  }
  t.true(failures.every((failure) => hasShortKey(failure, shortenKey(RELEASED))));
});

test('the step of the acknowledgement quotes the response', async (t) => {
  const { scenario } = await runHooked(t, HOOK, { rest: `faults: [${JUMP}]` });
  const run = await runInMacrotask(() => recordRun(scenario));
  const [{ checker, witness }] = run.judged.rows;
  t.regex(
    tellCluster(run, checker, witness)
      .map(({ text }) => text)
      .join('\n'),
    /acknowledges it with “.*stored.*”; by then/,
  );
});
