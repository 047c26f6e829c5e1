import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { race } from '../../../src/entries/library.ts';
import type { RaceSchedule, RaceStep } from '../../../src/tester/plan/race-schedule.ts';
import { hasFairSteps } from '../../../src/tester/race/fair-schedule.ts';
import { needs, REDIS } from '../../needs.ts';
import { TRACER } from '../tracer.ts';
import { raceCounter, saveFinding, startUntil } from './counter.ts';

const { serial } = needs(TRACER, REDIS);

const STEPS: readonly RaceStep[] = [
  { start: 0 },
  { hold: 0, statement: 0 },
  { start: 1 },
  { wait: 1, ms: 200 },
  { release: 0 },
  { settle: 'short' },
  { settle: 'long' },
];
const PAIR: RaceSchedule = {
  strategy: 'pair',
  from: { before: 1 },
  actors: [{ request: 1 }, { request: 1, elsewhere: true }],
  steps: STEPS,
};

for (const [what, schedule, isStale] of [
  ['its schedule', PAIR, false],
  ['no schedule', undefined, false],
  ['a schedule that no longer fits', { ...PAIR, steps: STEPS.with(1, { hold: 0, statement: 9 }) }, true],
] as const)
  serial(`a finding with ${what} is explained`, (t) => {
    const { run, read } = saveFinding(t, '/add', schedule);
    const { status, stdout, stderr } = run('explain', 'orrery.yaml');
    t.regex(stdout, /A {2}GET count → nil.*key +race POST \/add count/s);
    t.is(stderr.includes('the saved schedule shows no failure'), isStale);
    t.is(status, 1);
    t.regex(read('out/orrery/1/report.html'), /<td>SET count 1/);
  });

serial('replay filters the events of a finding, also by its second host', (t) => {
  const { run } = saveFinding(t, '/add', { ...PAIR, from: { before: 1, copiedHost: 2 } });
  const { status, stdout } = run('replay', 'orrery.yaml', '--node', 'app2', '--kind', 'sent');
  const lines = stdout.trim().split('\n').slice(1);
  t.is(status, 0);
  t.true(
    lines.every((line) => line.includes('app2')),
    stdout,
  );
  t.regex(stdout, /POST \/add/);
});

serial('shrink leaves a smaller schedule, which fails until the bug is fixed', (t) => {
  const { cwd, run, read } = saveFinding(t, '/add', {
    ...PAIR,
    from: { before: 1, repeats: 2, copiedHost: 2 },
  });
  t.regex(
    run('shrink', 'orrery.yaml', '--out', 'small.yaml').stdout,
    /from +3 earlier requests, 2 actors, 7 steps, a second host\n +to +0 earlier requests, 2 actors, 6 steps\n/,
  );
  t.like(JSON.parse(run('race', 'small.yaml', '--json', '--workers', '1').stdout).findings, [
    { key: 'race POST /add count', schedule: { from: { before: 0 } } },
  ]);
  writeFileSync(join(cwd, 'app.js'), read('app.js').replace("url.startsWith('/add')", 'false'));
  const { status, stdout } = run('explain', 'small.yaml');
  t.regex(stdout, /nothing to explain: nothing fails/);
  t.is(status, 0);
});

serial('a schedule that leaves out a request does not fail a correct application', (t) => {
  const { run } = saveFinding(t, '/incr', { ...PAIR, steps: [{ start: 0 }, { settle: 'long' }] });
  const { status, stdout } = run('explain', 'orrery.yaml');
  t.regex(stdout, /not tried +the saved schedule/);
  t.is(status, 0);
});

test('steps that a correct application could fail are unfair', (t) => {
  t.deepEqual(
    STEPS.filter((_, index) => hasFairSteps({ ...PAIR, steps: STEPS.toSpliced(index, 1) })),
    [{ wait: 1, ms: 200 }, { settle: 'short' }],
  );
  const strays: readonly RaceStep[] = [
    { start: 0 },
    { start: 7 },
    { kill: 0, statement: 0 },
    { restart: 1 },
    { retry: 1 },
    { settle: 'short' },
    { wait: 1, ms: 1e6 },
  ];
  for (const stray of strays)
    t.false(hasFairSteps({ ...PAIR, steps: STEPS.with(3, stray) }), JSON.stringify(stray));
  for (const strategy of ['cut', 'retry', 'leak', 'other'])
    t.false(hasFairSteps({ ...PAIR, strategy }), strategy);
});

serial('the library writes pages, and scenarios whose schedules are played', async (t) => {
  const { cwd, run } = raceCounter(t, 'POST', '/two');
  const result = await race(join(cwd, 'orrery.yaml'), { workers: 1, out: join(cwd, 'found') });
  t.is(result.report, join(cwd, 'found/race/index.html'));
  t.true(existsSync(join(cwd, 'found/race/crash-post-two-a/report.html')));
  t.regex(result.explain(), /reproduce .*crash-post-two-a.yaml/);
  const { status, stdout } = run('race', 'found/race/crash-post-two-a.yaml', '--workers', '1');
  t.notRegex(stdout, /the saved schedule/);
  t.is(status, 1);
});

for (const [signal, text, status] of [
  ['SIGTERM', 'reproduce', 1],
  ['SIGINT', 'seed 1', 2],
  ['SIGKILL', 'reproduce', null],
] as const)
  serial(`a search that gets ${signal} leaves its files`, async (t) => {
    const { cwd, read } = raceCounter(
      t,
      'POST',
      '/add',
      [...'abcdefgh'].map((letter) => `/add-${letter}`),
    );
    const { child, closed, getOutput } = await startUntil(
      t,
      cwd,
      ['race', '--workers', '1', '--junit', 'race.xml'],
      text,
    );
    child.kill(signal);
    t.is((await closed)[0], status);
    t.is(getOutput().includes('the search was stopped'), status !== null);
    t.regex(read('out/race/index.html'), /the search was stopped/);
    t.like(JSON.parse(read('out/race/summary.json')), { verdict: status === 2 ? 'undecided' : 'failed' });
    t.regex(read('race.xml'), status === 2 ? /<error/ : /<failure/);
  });
