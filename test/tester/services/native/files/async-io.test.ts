import { execFileSync } from 'node:child_process';
import type { ExecutionContext } from 'ava';
import { needs } from '../../../../needs.ts';
import { TRACER } from '../../../tracer.ts';
import { loadVariants, runFromSnapshot, runFromStart } from '../snapshot/runs.ts';
import { compileInto, createFiles, runIn } from './run-command.ts';

const { serial } = needs(TRACER, 'cc');

function build(t: ExecutionContext): string {
  const script = 'if [ $(date +%N) -lt 500000000 ]; then ./async-io $1 >/dev/null; else head -c 3 old; fi';
  const folder = createFiles(t, { old: 'old', script });
  compileInto(folder, 'async-io');
  return folder;
}

serial('asynchronous I/O gives the same results as on Linux', async (t) => {
  const folder = build(t);
  const { lines } = await runIn(folder, { services: { app: { command: './async-io' } } });
  t.true(lines.includes('01abcd67z bcd'));
  t.deepEqual(lines, execFileSync('./async-io', { cwd: folder, encoding: 'utf8' }).trim().split('\n'));
});

serial('a power failure can lose an asynchronous write unless it was synced', async (t) => {
  const folder = build(t);
  const faults = [{ at: 500, until: 600, crash: 'app1' }];
  for (const way of ['plain', 'O_DSYNC', 'RWF_DSYNC', 'FSYNC']) {
    const outcomes = new Set<string>();
    for (let seed = 1; seed <= 8; seed += 1)
      outcomes.add(
        `${(await runIn(folder, { services: { app: { command: `sh script ${way}` } }, faults }, seed)).lines}`,
      );
    t.deepEqual([...outcomes].sort(), way === 'plain' ? ['new', 'old'] : ['new'], way);
  }
});

serial('a fault of the disk fails or delays the completion, and not the submission', async (t) => {
  const folder = build(t);
  const run = async (disk: object) => {
    const faults = [{ at: 50, until: 700, disk: { host: 'app1', ...disk } }];
    return `${(await runIn(folder, { services: { app: { command: './async-io RWF_DSYNC' } }, faults })).lines}`;
  };
  t.is(await run({ full: true }), 'result -28 from 1 to 1');
  t.is(await run({ eio: true }), 'result -5 from 1 to 1');
  t.is(await run({ stall: true }), 'result 5 from 1 to 7');
});

serial('a request that waits for the disk completes in a run from a snapshot', async (t) => {
  const services = { app: { command: './async-io RWF_DSYNC', ready: { command: 'true' } } };
  const create = loadVariants(build(t), { services, end: 1000 });
  const stallUntil = (until: number) =>
    create(1, { faults: [{ at: 0, until, disk: { host: 'app1', stall: true } }] });
  await runFromSnapshot(stallUntil(500), [300]);
  const { run, notes, firstStepMs } = await runFromSnapshot(stallUntil(700));
  t.is(notes, '');
  t.true(firstStepMs >= 300);
  t.regex(run.printed.join(), /result 5 from 1 to 7/);
  t.deepEqual(run, await runFromStart(stallUntil(700)));
});
