import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { tellCluster } from '../../../../src/runner/explain/trail/tell-cluster.ts';
import { diagnose } from '../../../../src/runner/search/grade/diagnose.ts';
import { runGraded } from '../../../../src/runner/search/grade/graded-run.ts';
import { formatCluster, loadCluster } from '../../../systems/services/small-cluster.ts';
import { formatHooked, formatStore, runHooked } from '../../baseline/hooked-store.ts';

test("a diagnosis quotes the store's own error, and the error between its hosts", async (t) => {
  const hook = `if (key === '/copy') { console.log("KeyError: 'peer'"); return send(404, 'no route'); }
    if (isWrite) { values.set(key, body); await fetch('http://db2/copy'); return send(200); }`;
  const { build } = loadCluster(t, formatHooked({}), { 'store.js': formatStore(hook) });
  const { failures } = await runInMacrotask(() => runGraded(build(1), {}));
  const { errors } = diagnose(failures.find(({ checker }) => checker === 'register'));
  t.regex(errors.join('\n'), /prints: KeyError: 'peer'\nGET \/copy from db. to db2:80 gets 404 no route/);
});

test('a store that loses its old keys after a fault is not taken for a cache', async (t) => {
  const hook = 'if (values.size > 6) values.delete(values.keys().next().value)';
  const rest = 'baseline: false\nfaults: [{ at: 150, pause: db1, until: 160 }]';
  const { unmet } = await runHooked(t, hook, { hosts: 1, rest });
  t.regex(unmet, /writes are lost in all/);
  t.notRegex(unmet, /cache/);
});

test('a lost disk is a cause of its own, and is not told as a missing sync', async (t) => {
  const text = formatCluster('', 'faults: [{ at: 1000, crash: all, disk: lost, until: 1100 }]');
  const { build } = loadCluster(t, text);
  const { failures } = await runInMacrotask(() => runGraded(build(1), {}));
  const { id, steps } = diagnose(failures[0]);
  t.is(id, 'lost-disk');
  t.notRegex(steps.join(), /no written data/);
  const { witness } = failures[0].run.outcome.judged.rows.find(
    ({ checker }) => checker === 'acknowledged-writes',
  );
  t.regex(
    tellCluster(failures[0].run, 'acknowledged-writes', witness)
      .map((step) => step.text)
      .join(),
    /each loses the whole disk/,
  );
});
