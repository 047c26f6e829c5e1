import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../src/runner/explain/identity/failures.ts';
import { formatCluster, loadCluster, POWER_FAILURE } from '../hosting/small-cluster.ts';

const KILL = 'faults: [{ at: 500, kill: db3, until: 600 }]';
const LOST = 'acknowledged-writes: an acknowledged write is lost (db)';
const DOWN = 'recovery: a host does not start again (db)';

for (const [env, faults, key] of [
  ['NO_SYNC: db1 db2 db3', POWER_FAILURE, `${LOST}: not synced before a power failure`],
  [
    'LAG: 1500',
    'faults: [{ at: 1000, crash: db1 }, { at: 1100, restart: db1, disk: lost }]',
    `${LOST}: not replicated before a restart`,
  ],
  ['CANNOT_START: 1', KILL, `${DOWN}: the manifest is corrupt`],
  ['PANICS: 1', KILL, `${DOWN}: panic: EOF`],
] as const)
  test(`a cluster with ${env} fails as ${key}`, async (t) => {
    const scenario = loadCluster(t, formatCluster(env, faults)).build(1);
    // Shrinking names the checker, and then follows a lost write without a second run.
    for (const checker of [undefined, key.split(':')[0]])
      t.is((await runInMacrotask(() => findFailures(scenario, checker)))[0]?.fingerprint, key);
  });
