import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { createGradeExecutor, toGrader } from '../../../../src/tester/grade/grade-tasks.ts';
import { formatStore } from '../../services/baseline/hooked-store.ts';
import { loadCluster } from '../../services/hosting/small-cluster.ts';
import { formatStoreScenario, LOG_STORE } from './stores.ts';

test('a finding checks only the promises and its own failure, so one that breaks no promise has its own file', async (t) => {
  // The hosts share nothing, so reads are stale and the hosts disagree.
  const store = formatStore('if (isWrite) return values.set(key, body), send(200);');
  const text = `services: { db: { file: store.js, hosts: 2, port: 80, env: { PEERS: '\${peers:{host}}' } } }
workload: { every: 100 }
baseline: false
swarm: { rounds: 1, failover: 300, busy: false, faults: [pause] }
recovery: 1000
expect: { no-fabricated-value: holds, register: unchecked }`;
  const testcase = loadCluster(t, text, { 'store.js': store });
  const grader = toGrader(
    createGradeExecutor(testcase, 1),
    testcase.file,
    join(dirname(testcase.file), 'out'),
  );
  const { failures } = await grader.runRow({ name: 'own-rounds', seed: 1, known: [] });
  const read = (name) => readFileSync(failures.find(({ checker }) => checker === name).file, 'utf8');
  t.regex(read('convergence'), /register: unchecked/);
  t.regex(read('register'), /register: linearizable/);
  t.regex(read('register'), /key: register/);
  for (const name of ['convergence', 'register']) t.regex(read(name), /no-fabricated-value: holds/);
});

test('a finding is cut only if the shorter run has each of its failures', async (t) => {
  const rest = 'swarm: { rounds: 1, failover: 300, faults: [crash], busy: false }';
  const testcase = loadCluster(t, formatStoreScenario({ rest }), { 'store.js': LOG_STORE });
  await runInMacrotask(testcase.measureHere);
  const grader = toGrader(
    createGradeExecutor(testcase, 1),
    testcase.file,
    join(dirname(testcase.file), 'out'),
  );
  const choice = { kinds: ['crash'], actions: [], plan: { name: 'crash-all', attempt: 0, isShort: true } };
  const { cutTask } = await grader.runRow({
    name: 'crash-all',
    seed: 1,
    choice,
    known: [],
    isPromised: true,
  });
  const isCut = async (failures) => {
    await grader.cutFinding({ ...cutTask, failures });
    return readFileSync(cutTask.file, 'utf8').includes('unshrunk:');
  };
  const [loss] = cutTask.failures;
  t.false(await isCut([loss, { ...loss, key: 'only in the whole run' }]));
  t.true(await isCut([loss]));
});
