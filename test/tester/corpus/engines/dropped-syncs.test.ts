/** Drops one class of syncs at a time from real engines, and checks that `grade` finds the loss. */
import { spawnSync } from 'node:child_process';
import { readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { ExecutionContext } from 'ava';
import { must } from '../../../../src/base/lib/assert.ts';
import { compareText } from '../../../../src/base/lib/order.ts';
import { temporaryFolder } from '../../../cli/application.ts';
import { needs } from '../../../needs.ts';
import { IS_SOAK } from '../../../soak.ts';
import { repositoryRoot } from '../../../tidy/repository.ts';
import { runIn } from '../../services/native/files/run-command.ts';
import { TRACER } from '../../tracer.ts';
import { describeEngine, ENGINES, type Engine, formatPattern, installEngine } from './engines.ts';
import { NEEDED_SYNCS, type NeededSync, type SyncClass, UNNEEDED_SYNCS } from './syncs.ts';

const APPLICATION = resolve(process.env['BUILD'] ?? repositoryRoot, 'Application');
const GRADE_FLAGS = '--rows crash-all --fail-fast --seeds 1 --workers 1 --no-coverage'.split(' ');
const [PASSED, FAILED] = [0, 1];
/** `explain` names the file within the first so many lines, and prints at most so many. */
const [CURE_LINES, MAX_LINES] = [10, 45];

function createFolder(t: ExecutionContext, engine: Engine): string {
  const folder = realpathSync(temporaryFolder(t));
  installEngine(engine, folder);
  return folder;
}

function runOrrery(folder: string, args: readonly string[]) {
  const { status, stdout, stderr } = spawnSync(APPLICATION, args, { cwd: folder, encoding: 'utf8' });
  return { status, stdout, output: stderr + stdout };
}

/** Writes the scenario to `orrery.yaml` in a new folder, which keeps the findings until the test ends. */
function runScenario(t: ExecutionContext, engine: Engine, scenario: object, args: readonly string[]) {
  const folder = createFolder(t, engine);
  writeFileSync(join(folder, 'orrery.yaml'), JSON.stringify(scenario));
  return { folder, ...runOrrery(folder, args) };
}

function grade(t: ExecutionContext, engine: Engine, dropped: readonly SyncClass[]) {
  const scenario = { ...describeEngine(engine, dropped), swarm: { rounds: 6, faults: ['kill', 'crash'] } };
  return runScenario(t, engine, scenario, ['grade', 'orrery.yaml', ...GRADE_FLAGS]);
}

/** Redis renames these files after their sync, and a report has their last names. */
const LATER_NAMES = {
  'appendonlydir/temp-appendonly.aof.manifest': 'appendonlydir/appendonly.aof.manifest',
  'temp-rewriteaof-*.aof': 'appendonlydir/appendonly.aof.*.base.rdb',
};

/** Returns the losses that a report calls cures, without their sizes and with `*` for numbers. */
function listCures(output: string): readonly string[] {
  const cures = output
    .replaceAll(/\s+/g, ' ')
    .matchAll(/passes if this survives .*? ms: (?:\d+ \w+ of ([^\s,]+)|the (?:removal|unsynced rename))/g);
  return [...cures].map(([, path = 'a name']) => path.replace(/\d+/, '*'));
}

/** `explain` must prove the file whose sync was dropped, and neither it nor `grade` may blame another. */
function checkBlame(t: ExecutionContext, folder: string, graded: string, { file }: NeededSync): void {
  const expected = ['.', 'appendonlydir'].includes(file) ? 'a name' : (LATER_NAMES[file] ?? file);
  const [command] = must(/explain .*/.exec(graded) ?? undefined, 'a command');
  const { output, stdout } = runOrrery(folder, command.split(' '));
  t.deepEqual([...new Set(listCures(output))], [expected], output);
  const lines = stdout.trimEnd().split('\n');
  t.is(listCures(lines.slice(0, CURE_LINES).join('\n'))[0], expected, stdout);
  t.true(lines.length <= MAX_LINES, stdout);
  t.deepEqual(
    listCures(graded).filter((cure) => cure !== expected),
    [],
    graded,
  );
}

function runExplicitFaults(
  t: ExecutionContext,
  engine: Engine,
  dropped: readonly SyncClass[],
  { faults, healAt, flags = '' }: NonNullable<NeededSync['knownMiss']>,
) {
  const { services, workload } = describeEngine(
    { ...engine, command: `${engine.command} ${flags}` },
    dropped,
  );
  const scenario = {
    services,
    workload: { ...workload, every: 100, once: 1 },
    faults: [...faults, { at: healAt, heal: true }],
    recovery: 5000,
  };
  return runScenario(t, engine, scenario, ['orrery.yaml']);
}

/** Returns the distinct lines that drop-syncs.c prints during a first start, some writes, and any recovery. */
async function listSyncs(t: ExecutionContext, engine: Engine, classes: readonly SyncClass[]) {
  const { services, workload } = describeEngine(engine, classes, { PRINT_SYNCS: '1' });
  // Without a baseline, the scenario must say where a response has its value.
  const read = { send: workload.tcp.read, value: '{value}' };
  const point = engine.recoveryPoint;
  const { printed } = await runIn(createFolder(t, engine), {
    services,
    workload: { ...workload, tcp: { ...workload.tcp, read }, every: 10 },
    faults: point === undefined ? [] : [{ at: 100, kill: 'all', point }],
    end: 2000,
  });
  const lines = printed.flatMap((line) => /^db1: sync: (.*?) *$/.exec(line)?.[1] ?? []);
  return [...new Set(lines)].sort(compareText);
}

const LMDB = must(
  ENGINES.find(({ name }) => name === 'lmdb'),
  'LMDB',
);

// A grading that passes costs several times as much as one that fails, so this control runs only the saved faults.
needs(TRACER, 'cc', LMDB.need).serial(
  'LMDB fails without a sync, and survives the same faults with it',
  (t) => {
    const { folder, status, output } = grade(
      t,
      LMDB,
      NEEDED_SYNCS.filter(({ name }) => name === 'lmdb-1'),
    );
    t.is(status, FAILED, output);
    t.deepEqual(listCures(output), ['data.mdb'], output);
    const finding = join(folder, 'out/grade/orrery/crash-all-1.yaml');
    writeFileSync(finding, readFileSync(finding, 'utf8').replace('DROPPED_SYNCS', 'UNUSED'));
    const control = runOrrery(folder, [finding]);
    t.is(control.status, PASSED, control.output);
  },
);

for (const engine of IS_SOAK ? ENGINES : []) {
  const { serial } = needs(TRACER, 'cc', engine.need);
  const isOfEngine = ({ name }: SyncClass): boolean => name.startsWith(`${engine.name}-`);
  const [needed, unneeded] = [NEEDED_SYNCS.filter(isOfEngine), UNNEEDED_SYNCS.filter(isOfEngine)];

  // A class that never occurred would drop nothing, and could then be taken for a miss or for an unneeded sync.
  serial(`${engine.title} makes every listed class of syncs, and each sync has one class`, async (t) => {
    const classes = [...needed, ...unneeded];
    t.deepEqual(await listSyncs(t, engine, classes), classes.map(formatPattern).sort(compareText));
  });

  serial(`${engine.title} passes with all its syncs`, (t) => {
    const { status, output } = grade(t, engine, []);
    t.is(status, PASSED, output);
  });

  if (unneeded.length > 0)
    serial(`${engine.title} passes with only its needed syncs`, (t) => {
      const { status, output } = grade(t, engine, unneeded);
      t.is(status, PASSED, output);
    });

  for (const sync of needed) {
    const { name, subject, knownMiss } = sync;
    const mutant = `${engine.title} without the sync of ${subject} (${name})`;
    if (knownMiss === undefined) {
      serial(`${mutant} fails, and explain proves its file`, (t) => {
        const { folder, status, output } = grade(t, engine, [sync]);
        t.is(status, FAILED, output);
        checkBlame(t, folder, output, sync);
      });
      continue;
    }

    serial(`known miss: ${mutant} wrongly passes, since ${knownMiss.reason}`, (t) => {
      const { status, output } = grade(t, engine, [sync]);
      t.is(status, PASSED, `If grade now finds the loss, remove knownMiss from ${name}.\n${output}`);
    });

    serial(`${mutant} fails under explicit faults, which the unchanged engine survives`, (t) => {
      const without = runExplicitFaults(t, engine, [sync], knownMiss);
      t.is(without.status, FAILED, without.output);
      const unchanged = runExplicitFaults(t, engine, [], knownMiss);
      t.is(unchanged.status, PASSED, unchanged.output);
    });
  }
}
