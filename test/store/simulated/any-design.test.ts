/** Draws profile, settings, faults and checkers together, as a student may combine them. */
import test from 'ava';
import * as fc from 'fast-check';
import { catchError } from '../../../src/base/lib/attempt.ts';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { runAndJudge } from '../../../src/runner/run/judge-run.ts';
import { ScenarioError } from '../../../src/scenario/scenario-error.ts';
import { readYaml } from '../../../src/scenario/yaml/yaml-text.ts';
import { resolveSettings } from '../../../src/store/node/profiles.ts';
import { IS_SOAK } from '../../soak.ts';

const RUNS = IS_SOAK ? 1500 : 50;

const isEvent = (kind, node) => (event) => event.kind === kind && (node === undefined || event.node === node);
const dropsOwner = (node) => (event) =>
  event.note?.kind === 'epoch-adopted' && event.note.target?.includes(node) === false;

/** Each fault has a host of its own. Times count from the start of the load. */
const FAULTS = {
  crash: { entry: { crash: 'n2' }, shows: isEvent('host-crashed', 2) },
  leave: { entry: { leave: 'n3' }, shows: dropsOwner(3) },
  dismiss: { entry: { dismiss: 'n4' }, shows: dropsOwner(4) },
  join: { entry: { join: 'n7' }, shows: (event) => isEvent('host-started', 7)(event) && event.tick > 50 },
  restart: { entry: { restart: 'n5' }, shows: isEvent('host-crashed', 5) },
  pause: { entry: { pause: 'n6' }, lasts: true, shows: isEvent('host-paused', 6) },
  slow: { entry: { slow: 'n6', by: 3 }, lasts: true, shows: isEvent('host-slowed', 6) },
  partition: {
    entry: { partition: [['n6'], ['n1', 'n2', 'n3', 'n4', 'n5', 'n7']] },
    lasts: true,
    shows: (event) => event.name === 'partition',
  },
  loss: { entry: { loss: '10%' }, lasts: true, shows: isEvent('dropped') },
};

const CHECKERS = [
  'acknowledged-writes',
  'agreed-ring',
  'all-answered',
  'availability',
  'bounded-stall',
  'convergence',
  'detector-accuracy',
  'detector-completeness',
  'exact-replicas',
  'memory-limit',
  'minimal-movement',
  'no-resurrection',
  'quorum-reads',
  'ring-agreement',
];

const anyRun = fc.record({
  seed: fc.integer({ min: 1, max: 90_000 }),
  profile: fc.constantFrom('classic', 'drill'),
  settings: fc.record(
    {
      agreedRing: fc.boolean(),
      detector: fc.constantFrom('heartbeat', 'swim'),
      tokensPerNode: fc.constantFrom(1, 8),
      evictAfterTicks: fc.constantFrom(0, 200),
      antiEntropyIntervalTicks: fc.constantFrom(0, 100),
      maxMemoryBytes: fc.constant(1_000_000),
    },
    { requiredKeys: [] },
  ),
  faults: fc.uniqueArray(
    fc.tuple(fc.constantFrom(...Object.keys(FAULTS)), fc.integer({ min: 1, max: 150 })),
    {
      maxLength: 3,
      selector: ([name]) => name,
    },
  ),
  checkers: fc.subarray(CHECKERS, { minLength: 1, maxLength: 5 }),
});

function toFile({ seed, profile, settings, faults, checkers }) {
  const start = profile === 'classic' ? 100 : 400;
  return {
    title: 'any design',
    seed,
    profile,
    settings,
    cluster: { nodes: 7 },
    workload: { kind: 'registers', keys: 20, operations: 90, start, think: 5 },
    faults: faults.map(([name, delay]) => ({
      at: start + delay,
      ...FAULTS[name].entry,
      ...(FAULTS[name].lasts && { until: start + delay + 60 }),
    })),
    end: profile === 'classic' ? 900 : 2500,
    expect: Object.fromEntries(checkers.map((name) => [name, 'holds'])),
  };
}

/** Crashes, joins and orderly departures excuse nothing, unless two hosts are away at once. */
function listAllowedFailures({ faults }, { agreedRing, antiEntropyIntervalTicks, readCountsAnswers }) {
  const count = (...names) => faults.filter(([name]) => names.includes(name)).length;
  const losesPackets = count('loss', 'partition') > 0;
  const mayMissWrites = antiEntropyIntervalTicks === 0 && count('loss', 'partition', 'restart') > 0;
  // Live nodes remove each other, so their rings differ for a while, or for good.
  const ringsDiffer = !agreedRing && count('partition', 'pause') > 0;
  // If a read counts only replicas with a value, a future replica is as good as away until it has its copy.
  const awayCount =
    count('crash', 'restart', 'pause') +
    (readCountsAnswers ? 0 : Math.min(1, count('leave', 'dismiss', 'join')));
  return [
    ...(losesPackets || awayCount > 1 ? ['bounded-stall'] : []),
    ...(mayMissWrites || ringsDiffer ? ['convergence', 'exact-replicas'] : []),
    ...(ringsDiffer ? ['ring-agreement', 'minimal-movement', 'detector-accuracy'] : []),
  ];
}

const load = (file) => readScenarioFile(JSON.stringify(file), 'any.json').build();

function followAdvice(file, { diagnostics }) {
  const advised = diagnostics.map(
    ({ allowed }) => readYaml(/settings: .*/.exec(allowed)[0], '').value.settings,
  );
  return { ...file, settings: Object.assign({}, file.settings, ...advised) };
}

test('a drawn design is refused with advice that works, or shows its faults and is not accused', async (t) => {
  let refusedCount = 0;
  for (const run of await fc.sample(anyRun, { seed: 1, numRuns: RUNS })) {
    let file = toFile(run);
    const refusal = catchError(ScenarioError, () => load(file));
    if (refusal instanceof ScenarioError) {
      refusedCount += 1;
      file = followAdvice(file, refusal);
    }
    const unseen = new Set(run.faults.map(([name]) => name));
    const { judged } = runAndJudge(load(file), (event) => {
      for (const name of unseen) if (FAULTS[name].shows(event)) unseen.delete(name);
    });
    const accusers = judged.rows.filter(({ verdict }) => verdict === 'broken');
    const allowed = listAllowedFailures(run, resolveSettings(load(file)));
    const unfounded = accusers.map(({ checker }) => checker).filter((name) => !allowed.includes(name));
    t.deepEqual({ unseen: [...unseen], unfounded }, { unseen: [], unfounded: [] }, JSON.stringify(file));
  }
  t.true(refusedCount > 0 && refusedCount <= RUNS / 2, `${refusedCount} refused`);
});
