import { readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { formatScenario } from '../../../../src/runner/open/parse/format-scenario.ts';
import { playRun } from '../../../../src/runner/run/judge-run.ts';
import { exploreRounds } from '../../../../src/tester/explore/search/rounds/explore-rounds.ts';
import { withRoundsPlan } from '../../../../src/tester/explore/search/rounds/plan.ts';
import type { Trial } from '../../../../src/tester/explore/search/trial.ts';
import type { Tactics } from '../../../../src/tester/plan/rounds/scripts.ts';
import { runApplication, temporaryFolder } from '../../../cli/application.ts';
import { follow } from '../../../cli/follow.ts';
import { needs } from '../../../needs.ts';
import { writeRaftScenario } from '../../corpus/raft/raft-store.ts';
import { writeProject } from '../../services/hosting/run-project.ts';
import {
  allowStaleReads,
  CLUSTER_FILES,
  formatCluster,
  loadCluster,
  runCluster,
} from '../../services/hosting/small-cluster.ts';
import { TRACER } from '../../tracer.ts';

const TACTICS: Tactics = {
  aims: [],
  effects: ['crash', 'kill', 'pause', 'isolate', 'cut', 'hold-out', 'hold-in'],
  sideEffect: 'crash',
  answerPercent: 30,
  endPercent: 50,
  sidePercent: 50,
  waitPercent: 70,
  reads: 30,
  writes: 30,
};

const withRounds = (swarm = '', load = '') => `services: { db: { file: store.js, hosts: 3, port: 80 } }
workload: { adapter: client.js, ${load} }
swarm: { rounds: 1, failover: 500, ${swarm} }`;

async function improvise(t: ExecutionContext, text: string, tactics = TACTICS, files = {}) {
  const base = loadCluster(t, text, files).build(1);
  const scenario = withRoundsPlan(base, { kind: 'aimed', tactics });
  const { outcome, outages, scenario: played } = await runInMacrotask(() => playRun(scenario));
  return {
    played,
    digest: outcome.digest,
    faults: outages.map((outage) => ({ ...outage, host: outage.hosts[0], effect: outage.kind })),
    probes: played.acts.filter(({ kind }) => kind === 'request' || kind === 'action'),
  };
}

async function explore(t: ExecutionContext, text: string, runs: number, workers = 1) {
  const folder = dirname(writeProject(t, allowStaleReads(text), CLUSTER_FILES));
  const { status, stdout } = await follow(
    ['explore', 'orrery.yaml', '--json', '--runs', `${runs}`, '--workers', `${workers}`],
    folder,
  );
  return { status, ...JSON.parse(stdout) };
}

test('a run that chooses its faults is repeated exactly by the file that lists them', async (t) => {
  const { played, digest, faults, probes } = await improvise(t, withRounds());
  t.true(faults.some(({ cause }) => cause !== undefined) && probes.length > 0);
  const text = formatScenario(played);
  t.like(await runCluster(t, text), { digest });
});

test('with majority, a host has recovered before the next fault', async (t) => {
  const { faults } = await improvise(t, withRounds('majority: true'));
  t.false(
    faults.some(({ peers }) => peers?.length === 1),
    'a fault of one link harms two hosts',
  );
  t.true(faults.length > 1);
  for (const [index, { at }] of faults.entries())
    t.true(faults.slice(0, index).every((earlier) => earlier.until + 1500 <= at));
});

test('a workload without new keys gets no additional operations', async (t) => {
  t.deepEqual((await improvise(t, withRounds('', 'once: 0'))).probes, []);
});

test('a correct store passes with the kinds of faults that it names, with any number of workers', async (t) => {
  const text = withRounds('faults: [kill]');
  const report = await explore(t, text, 5);
  t.like(report, { status: 0, rounds: { aimedRuns: 3, plainRuns: 1 } });
  t.deepEqual(
    new Set(Object.keys(report.rounds.tested.faults).map((name) => name.split(' ')[0])),
    new Set(['kill']),
  );
  t.deepEqual(await explore(t, text, 5, 2), report);
});

test('a search that has tried no fault is undecided', async (t) => {
  t.like(await explore(t, withRounds(), 1), { status: 2, verdict: 'undecided' });
});

test('an operation of the scenario can take the way of the workload, and its key is read back', async (t) => {
  const faults = `faults:
  - { at: 1, operation: { put: mine, value: x, by: db1, workload: true } }
  - { at: 100, crash: all, unsynced: lost, until: 200 }`;
  const text = formatCluster('NO_SYNC: db1 db2 db3', faults).replace('every:', 'start: 500, every:');
  t.regex((await runCluster(t, text)).unmet, /the write of "x" to mine was acknowledged/);
});

needs(TRACER, 'cc').test(
  'a bug of Raft is found, and its scenario fails from a cold start until the bug is fixed',
  (t) => {
    const folder = temporaryFolder(t);
    const file = writeRaftScenario(folder, 'reply-by-index');
    writeFileSync(
      file,
      readFileSync(file, 'utf8')
        .replace('rounds: 6', 'rounds: 1, failover: 500, faults: [partition]')
        .replace('register:', 'acknowledged-writes: unchecked, register:'),
    );
    const { status, stdout } = runApplication(['explore', file, '--runs', '2', '--workers', '1'], folder);
    t.is(status, 1, stdout);
    const [, saved = '', seed = ''] = must(
      /explain (\S+) --seed (\d+)/.exec(stdout) ?? undefined,
      'a command',
      stdout,
    );
    const run = () => runApplication([saved, '--seed', seed], folder).status;
    t.is(run(), 1);
    writeFileSync(
      `${folder}/${saved}`,
      readFileSync(`${folder}/${saved}`, 'utf8').replace(/--bug\s+reply-by-index/, ''),
    );
    t.is(run(), 0);
  },
);

test('the final reads wait for such an operation, which may yet be acknowledged', async (t) => {
  const text = formatCluster(
    '',
    'faults: [{ at: 1990, operation: { put: mine, value: x, workload: true } }]',
  );
  const client = `${CLUSTER_FILES['client.js']}
    const { put } = exports;
    exports.put = (call) => (call.key === 'mine' ? new Promise((resolve) => setTimeout(resolve, 490)) : put(call));`;
  t.regex((await runCluster(t, text, { 'client.js': client })).unmet, /to mine was acknowledged/);
});

test('aimed faults begin after those that the file lists', async (t) => {
  const { faults } = await improvise(
    t,
    `${withRounds('majority: true')}\nfaults: [{ at: 100, crash: db2, until: 2000 }]`,
  );
  t.is(faults[0]?.at, 4000);
});

test('a host that is cut off is asked for a key that has just been written', async (t) => {
  const { faults, probes } = await improvise(t, withRounds(), { ...TACTICS, reads: 0 });
  const reads = probes.filter((act) => act.kind === 'request' && act.operation.kind === 'read');
  t.true(reads.length > 0);
  for (const read of reads)
    t.true(
      faults.some(
        ({ host, at, until }) => 'by' in read && host === read.by && at <= read.at && read.at <= until,
      ),
    );
});

test('a checker that sees something only in the run without faults leaves the search undecided', async (t) => {
  const run = async ({ rounds }: Trial) =>
    ({
      failures: [],
      features: [],
      doubts: [],
      unreached: rounds?.kind === 'calm' ? [] : ['register'],
    }) as never;
  const options = { seed: 1, runners: [run], patience: 0, isOutOfBudget: (count: number) => count >= 3 };
  const { doubts } = await exploreRounds(options, { kinds: ['stall'] } as never);
  t.deepEqual(doubts, ['no run reached register']);
});

test('an action waits until its host is up and listens', async (t) => {
  const text = withRounds().replace('hosts: 3', 'actions: { ask: { call: read } }');
  const store = CLUSTER_FILES['store.js']
    .replace('net.createServer', 'setTimeout(() => $&')
    .replace('.listen(80)', '$&, 50)');
  const tactics: Tactics = { ...TACTICS, effects: ['crash', 'kill', 'pause'] };
  const { faults, probes } = await improvise(t, text, tactics, { 'store.js': store });
  const ticks = probes.filter(({ kind }) => kind === 'action').map(({ at }) => at);
  for (const { effect, at, until } of faults)
    t.false(ticks.some((tick) => at <= tick && tick < until + (effect === 'pause' ? 0 : 50)));
  t.true(
    faults.some(({ until }) => ticks.includes(until + 50)),
    'an action that is due starts at once',
  );
});
