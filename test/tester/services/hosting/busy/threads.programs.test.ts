import { execSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { runInMacrotask } from '../../../../../src/base/os/run-in-macrotask.ts';
import { findFailures } from '../../../../../src/runner/explain/identity/failures.ts';
import { runAndJudge } from '../../../../../src/runner/run/judge-run.ts';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { shrink } from '../../../../../src/runner/shrink/shrink.ts';
import { runGraded } from '../../../../../src/tester/grade/search/graded-run.ts';
import { listSituations } from '../../../../../src/tester/grade/search/situations.ts';
import { loadTestcase } from '../../../../../src/tester/load.ts';
import { runApplication } from '../../../../cli/application.ts';
import { needs } from '../../../../needs.ts';
import { IS_SOAK } from '../../../../soak.ts';
import { repositoryRoot } from '../../../../tidy/repository.ts';
import { TRACER } from '../../../tracer.ts';
import { writeProject } from '../run-project.ts';
import { EARLY_REPLIES } from './early-replies.ts';

const GO = 'CGO_ENABLED=0 go build -o store store.go';
const CC = 'cc -g -w -pthread -o store store.c';
const SEEDS = IS_SOAK ? [1, 101, 201] : [1];

function writeEarlyReply(t, command: string, build: string): string {
  const text = `services: { db: { command: ${command}, port: 80 } }
timeFrom: ready
network: { latency: 1, stalls: false }
workload: { clients: 4, once: 2/3, every: 300, tcp: { put: '{key} {value}', read: '{key}' } }
faults: [{ at: 20, preempt: db1, for: 16, until: 600 }, { at: 20, burst: 240 }]
recovery: 600
expect: { register: linearizable, acknowledged-writes: unchecked }`;
  const file = writeProject(t, text, EARLY_REPLIES);
  execSync(build, { cwd: dirname(file) });
  return file;
}

for (const [source, command, tools, build] of [
  // In the normal suite, the tests below stall these two, and test/tester/services/inspect reads their stacks.
  ...(IS_SOAK
    ? ([
        ['store.c', './store', ['gdb', 'cc'], CC],
        ['store.go', './store', ['gdb', 'go'], GO],
      ] as const)
    : []),
  ['store.rs', './store', ['gdb', 'rustc'], 'rustc -g store.rs'],
  ['store.py', '/usr/bin/python3 store.py', ['python3'], 'true'],
  ['Store.java', 'java Store', ['javac'], 'javac Store.java'],
] as const)
  needs(TRACER, ...tools).test(`a stall opens the gap of ${source}, and explain names its line`, (t) => {
    const { stdout } = runApplication(
      ['explain', 'orrery.yaml', '--time', '0'],
      dirname(writeEarlyReply(t, command, build)),
    );
    const line = 1 + EARLY_REPLIES[source].split('\n').findIndex((text) => text.includes('"gap'));
    t.regex(stdout, /thread \d+ of db1 stalls for 16 ms/);
    // A thread may stall on the very line that has sent the acknowledgement.
    const stack = `\n(?: {4}.*\n)* {6}.*${source}:${line}\\b`;
    t.regex(stdout, new RegExp(`at the stall${stack}|${stack}\n\n.*at the stall\n +the same as above`));
  });

function useTestcase(t, file: string, use) {
  const testcase = loadTestcase(file);
  t.teardown(() => dropSnapshots(testcase.build(1)));
  return runInMacrotask(() => {
    testcase.measureHere();
    return use(testcase);
  });
}

needs(TRACER, 'go').test('stalls repeat from a snapshot, also with four processors of Go', async (t) => {
  const file = writeEarlyReply(t, './store, env: { GOMAXPROCS: 4 }', GO);
  const runs = await useTestcase(t, file, ({ build }) => [1, 1, 1].map((seed) => runAndJudge(build(seed))));
  t.true(runs[0].tested.busy.stalledThreads > 5);
  t.is(new Set(runs.map(({ digest }) => digest)).size, 1);
});

needs(TRACER, 'cc').test('a bug between threads shrinks to at most two stalls at its place', async (t) => {
  const { scenario } = await useTestcase(t, writeEarlyReply(t, './store', CC), ({ build }) =>
    shrink(build(1), findFailures(build(1))[0].fingerprint, { runs: 14 }),
  );
  const [stall, ...others] = scenario.acts.filter(({ kind, ticks }) => kind === 'preempt' && ticks > 0);
  t.deepEqual(others, []);
  t.true(stall.times <= 2);
  t.regex(stall.place, /write\(log\)|after .* write\(socket\)/);
});

for (const [bug, row] of [
  ['none', 'busy'],
  ['none', 'busy-kill'],
  ['flush-hides-keys', 'busy'],
  ['flush-cuts-the-log', 'busy-kill'],
  ['stale-cache-fill', 'busy'],
])
  needs(TRACER, 'cc').test(`the row ${row} judges the threaded store with the bug ${bug}`, async (t) => {
    const text = `services: { db: { port: 8000, command: ./store ${bug} 8000 } }
workload: { tcp: { put: 'SET {key} {value}', read: 'GET {key}' } }
swarm: { rounds: 6 }`;
    const source = readFileSync(join(repositoryRoot, 'test/tester/corpus/threads/store.c'), 'utf8');
    const file = writeProject(t, text, { 'store.c': source });
    execSync(CC, { cwd: dirname(file) });
    await useTestcase(t, file, ({ build, buildWith }) => {
      const { choice, plan } = listSituations(build(1)).find(({ name }) => name === row);
      for (const seed of SEEDS) {
        const { failures, grade } = runGraded(buildWith(seed, { ...choice, plan: plan(0) }));
        t.deepEqual([failures.length > 0, grade.reasons], [bug !== 'none', {}]);
      }
    });
  });
