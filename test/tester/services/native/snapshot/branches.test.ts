import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { dropSnapshots } from '../../../../../src/runner/run/snapshots.ts';
import { createFiles } from '../files/run-command.ts';
import { tracedSerially } from '../tracer/traced.ts';
import { loadVariants, runFromSnapshot, runFromStart } from './runs.ts';
import { loadStates } from './states.ts';

/** When the set-up of `states.c` ends. */
const READY_TICK = 50;

tracedSerially('a run starts from the latest snapshot that it agrees with', 'cc --version', async (t) => {
  const build = loadStates(t);
  const ticks = [100, 175, 205, 300].map((tick) => READY_TICK + tick);
  const saving = await runFromSnapshot(build(1), ticks);
  t.deepEqual(saving.run, await runFromStart(build(1)));
  for (const [at, resumesAt] of [
    [320, 300],
    [180, 175],
    [210, 205],
    [400, 300],
  ] as const) {
    const branch = build(1, { faults: [{ at, until: at + 10, crash: 'app1' }] });
    const { run, firstStepMs, notes } = await runFromSnapshot(branch);
    t.is(notes, '');
    t.true(firstStepMs >= resumesAt, `${firstStepMs} for a fault at ${at}`);
    t.deepEqual(run, await runFromStart(branch));
  }
  const otherSeed = await runFromSnapshot(build(2));
  t.true(otherSeed.firstStepMs >= 0 && otherSeed.firstStepMs < 175);
  t.deepEqual(otherSeed.run, await runFromStart(build(2)));
  dropSnapshots(build(1));
  t.true((await runFromSnapshot(build(1))).firstStepMs < 0);
});

tracedSerially('a host can be saved again after a power failure', 'cc --version', async (t) => {
  const build = loadStates(t);
  const first = { at: 200, until: 210, crash: 'app1' };
  await runFromSnapshot(build(1, { faults: [first] }), [READY_TICK + 205, READY_TICK + 300]);
  for (const second of [
    { at: 350, kill: 'app1', until: 360 },
    { at: 450, crash: 'app1', until: 460 },
  ]) {
    const branch = build(1, { faults: [first, second] });
    const { run, firstStepMs, notes } = await runFromSnapshot(branch);
    t.is(notes, '');
    t.true(firstStepMs >= 300);
    t.deepEqual(run, await runFromStart(branch));
  }
});

tracedSerially(
  'past the bound on memory, old snapshots are dropped and runs stay the same',
  'cc --version',
  async (t) => {
    const build = loadStates(t);
    process.env['ORRERY_SNAPSHOT_MB'] = '1';
    t.teardown(() => void Reflect.deleteProperty(process.env, 'ORRERY_SNAPSHOT_MB'));
    const saving = await runFromSnapshot(build(1), [READY_TICK + 175, READY_TICK + 205]);
    t.deepEqual(saving.run, await runFromStart(build(1)));
    const otherSeed = await runFromSnapshot(build(2));
    t.true(otherSeed.firstStepMs < 0);
    t.deepEqual(otherSeed.run, await runFromStart(build(2)));
  },
);

const SHELL_SERVICE = 'echo ready; sleep 0.1; echo done';

tracedSerially('a set-up client runs once, and again when a fault needs its host', 'sh -c :', async (t) => {
  const build = loadVariants(createFiles(t, {}), {
    clients: { migrate: { command: `sh -c 'echo x >>log; sync; wc -l <log'`, setup: 'rerun' } },
    services: { app: { command: `sh -c '${SHELL_SERVICE}'`, ready: { output: 'ready' } } },
    end: 300,
  });
  await runFromSnapshot(build(1));
  t.true((await runFromSnapshot(build(2))).firstStepMs >= 0);
  const restarted = build(3, { faults: [{ at: 10, restart: 'migrate1' }] });
  const { run } = await runFromSnapshot(restarted);
  t.true(run.printed.includes('2'));
  t.deepEqual(run, await runFromStart(restarted));
});

tracedSerially(
  'a set-up that does not repeat is reported, and not passed off as one run',
  'sh -c :',
  async (t) => {
    const folder = createFiles(t, { greeting: 'one\n' });
    const build = loadVariants(folder, {
      clients: { migrate: { command: 'cat greeting', setup: 'rerun' } },
      services: { app: { command: `sh -c '${SHELL_SERVICE}'`, ready: { output: 'ready' } } },
      end: 300,
    });
    await runFromSnapshot(build(1));
    writeFileSync(join(folder, 'greeting'), 'two\n');
    const { run, notes } = await runFromSnapshot(build(1, { faults: [{ at: 10, restart: 'migrate1' }] }));
    t.regex(notes, /every run starts migrate1 from scratch, without a snapshot: it did not do the same/);
    t.true(run.printed.some((line) => line.endsWith('run it with --no-snapshot')));
    t.deepEqual((await runFromSnapshot(build(2))).run, await runFromStart(build(2)));
  },
);
