/** The runs around an action or a timer, on stores whose bugs no load reaches. */
import { appendFileSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'ava';
import { runInMacrotask } from '../../../src/base/os/run-in-macrotask.ts';
import { dropSnapshots } from '../../../src/runner/run/snapshots.ts';
import { diagnose } from '../../../src/tester/grade/search/diagnose.ts';
import { runGraded } from '../../../src/tester/grade/search/graded-run.ts';
import { loadTestcase } from '../../../src/tester/load.ts';
import { createCrashPoint } from '../../../src/tester/nemesis/tried-points.ts';
import { findTimers } from '../../../src/tester/services/baseline/find-timers.ts';
import { temporaryFolder } from '../../cli/application.ts';
import { needs } from '../../needs.ts';
import { toCall } from '../nemesis/mock-cluster.ts';
import { TRACER } from '../tracer.ts';
import { writeScenario } from './stores.ts';

function load(t, store, bug, edit = (text) => text, code = '') {
  const file = writeScenario(store, realpathSync(temporaryFolder(t)), bug);
  appendFileSync(join(dirname(file), 'store.mjs'), code);
  writeFileSync(file, edit(readFileSync(file, 'utf8')));
  const { build, buildWith, measureHere } = loadTestcase(file);
  t.teardown(() => dropSnapshots(build(1)));
  const play = (rare, crashPoints, keepsMajority = false) =>
    runInMacrotask(() => {
      measureHere();
      const plan = { name: 'rare', attempt: 1, rare: { kind: 'kill', ...rare }, crashPoints };
      const actions = rare.action ? [rare.action.name] : [];
      return runGraded(buildWith(1, { kinds: ['kill'], actions, keepsMajority, plan }));
    });
  const idle = () =>
    runInMacrotask(() => {
      measureHere();
      return findTimers(build(1));
    });
  return { play, idle };
}

const simulateNode = (text) => text.replace('command: node', 'file:').replace(/ *actions:.*\n/, '');
const listNames = (points) => points.map(({ name }) => name);

test.serial('a file that is saved in place once a minute is found, and then emptied by a kill', async (t) => {
  const { play, idle } = load(t, 'chores', 'members-saved-in-place', simulateNode);
  const { ticks, points, hasEnded } = await idle();
  t.true(ticks > 600_000 && !hasEnded);
  t.deepEqual([...new Set(points.map(({ file }) => file))], ['members']);
  const { failures } = await play({ ticks: 60_000 }, points.slice(0, 1));
  t.like(failures, [{ checker: 'recovery', breaksPromise: true }]);
});

for (const [title, code, isEnd] of [
  ['a store that wakes often idles only briefly', 'setInterval(() => {}, 10)', false],
  ['the idling ends with a server that dies', 'setTimeout(() => null.x, 20_000)', true],
])
  test.serial(title, async (t) => {
    const { idle } = load(t, 'chores', 'no-bug', simulateNode, code);
    const { ticks, hasEnded } = await idle();
    t.true(ticks >= 20_000 && ticks < 30_000, `${ticks}`);
    t.is(hasEnded, isEnd);
  });

needs(TRACER, 'curl').serial(
  'a compaction has points of its own, and a kill there loses writes',
  async (t) => {
    const code = `setInterval(() => log > firstLog && !fs.existsSync('once') && fs.mkdirSync('once'), 10);`;
    const { play } = load(t, 'chores', 'log-compacted-in-place', undefined, `const firstLog = log;${code}`);
    const work = { action: { name: 'compact', host: 1 }, ticks: 50 };
    const { grade, failures } = await play(work, []);
    t.deepEqual(failures, []);
    t.true(listNames(grade.rare.points).includes('truncate log after write log'));
    t.notRegex(listNames(grade.rare.points).join(), /write end of log after write end of log|once/);
    t.regex(grade.rare.unrepeated.join(), /once/);
    t.like((await play(work, grade.rare.points.slice(0, 1))).failures, [{ checker: 'acknowledged-writes' }]);
  },
);

const PURGE = { action: { name: 'purge', host: 2 }, ticks: 50 };

needs(TRACER, 'curl').serial('the host of an action and one follower restart in turn after it', async (t) => {
  const { play } = load(t, 'purges', 'purge-skipped-at-start');
  const { grade, failures } = await play(PURGE, [], true);
  t.like(failures, [{ checker: 'convergence' }]);
  t.deepEqual([grade.hitHosts, grade.tested.faults], [[2, 3], { 'kill of one host': 3 }]);
});

needs(TRACER, 'curl').serial('a host that misses an action while it is down is found', async (t) => {
  const { grade, failures } = await load(t, 'purges', 'purge-missed-while-down').play(PURGE, []);
  t.regex(failures[0].text, /one on db1 and db2, another on db3; .* raise recovery/);
  t.is(
    diagnose(failures[0]).summary,
    'the hosts end up with different states in a run with the action purge',
  );
  t.false(grade.rare.lacksActionInOutage);
});

needs(TRACER, 'curl').serial('an action that needs all hosts is no failure, and is reported', async (t) => {
  const needsThird = (text) => text.replace(/'(curl.*purge)'/, `"sh -c 'curl -sf db3:8000/state && $1'"`);
  const { grade, failures } = await load(t, 'purges', 'no-bug', needsThird).play(PURGE, []);
  t.deepEqual([failures, grade.reasons, grade.rare.lacksActionInOutage], [[], {}, true]);
  t.true(grade.passed.includes('convergence'));
});

needs(TRACER, 'curl').serial(
  'an action that its host refuses goes to the next, which is killed',
  async (t) => {
    const onlyAtThird = (text) => text.replace(/'(curl.*purge)'/, `"sh -c 'test \${index} = 3 && $1'"`);
    const { play } = load(t, 'purges', 'purge-skipped-at-start', onlyAtThird);
    const { grade, failures } = await play(PURGE, [], true);
    t.like(failures, [{ checker: 'convergence' }]);
    t.deepEqual(grade.hitHosts, [2, 3]);
  },
);

needs(TRACER, 'curl').serial(
  'with a majority up, the host that does the work of an action is killed',
  async (t) => {
    const code = `let seenCount = 0;
if (isLeader) setInterval(() => {
  if (entries.filter(({ key }) => !key).length === seenCount) return;
  seenCount = entries.filter(({ key }) => !key).length;
  fs.writeFileSync('marker', 'x');
}, 50);
if (!fs.existsSync('marker')) fs.writeFileSync('marker', 'x');`;
    const { play } = load(t, 'purges', 'no-bug', undefined, code);
    const work = { action: { name: 'purge', host: 2 }, ticks: 100 };
    const points = [{ ...createCrashPoint(toCall('truncate marker after write log')), waitTicks: 100 }];
    const { grade } = await play(work, points, true);
    t.like(grade.rare.points, [{ tried: ['kill'] }]);
  },
);
