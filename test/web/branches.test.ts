import test from 'ava';
import { must } from '../../src/base/lib/assert.ts';
import { formatScenario } from '../../src/runner/open/parse/format-scenario.ts';
import type { ScenarioChange } from '../../src/runner/report/recording/change.ts';
import { getKindCode } from '../../src/runner/report/recording/event-log.ts';
import { buildRequested } from '../../src/runner/report/session/build-requested.ts';
import { ScenarioError } from '../../src/scenario/scenario-error.ts';
import { findFirstDifference } from '../../src/web/branches/branch.ts';
import { describeChanges } from '../../src/web/branches/describe-changes.ts';
import {
  cutOff,
  cutOneWay,
  HOST_BUTTONS,
  skewClock,
  slowDown,
} from '../../src/web/branches/fault-changes.ts';
import { delayPacket, deliverFirst, dropPacket } from '../../src/web/branches/packet-changes.ts';
import { listSteps } from '../../src/web/story/steps.ts';
import { EventTimes } from '../../src/web/world/event-times.ts';
import { describeMovedFaults } from '../../src/web/world/fault-intervals.ts';
import { playTestcase } from './play-testcase.ts';

const AT = 60;
const base = playTestcase('multifailure.conf');
const hosts = base.scenario.hosts.length;
const { log } = base.playback;

/** The sending of a packet that arrives, in the tick before AT. */
const sent = log.kind.findLastIndex(
  (kind, at) => kind === getKindCode('sent') && log.tick[at] === AT - 1 && (log.partner[at] ?? -1) >= 0,
);

function pressed(button: string) {
  const found = HOST_BUTTONS.find(({ label }) => label === button);
  return [must(found, 'button', button).createChange(AT, 'n3')];
}

const deeds = {
  crash: pressed('Crash'),
  'restart with a lost disk': pressed('Restart, disk lost'),
  'a clock that is ahead': [skewClock(AT, 2, 40)],
  'a slow node': [slowDown(AT, 2, 10)],
  partition: [cutOff(AT, 2, hosts)],
  'a one-way cut': [cutOneWay(AT, 4, 5)],
  'a lost message': dropPacket(log, hosts, sent),
  'a late message': delayPacket(log, hosts, sent, 30),
  'a message that arrives first': deliverFirst(log, hosts, sent),
};

for (const [name, deed] of Object.entries(deeds)) {
  test(`${name} forks the run: the past stays as it was, the story tells the change, and the file runs alike`, (t) => {
    const branch = playTestcase('multifailure.conf', 1, deed);
    const parts = must(findFirstDifference(base.playback, branch.playback), 'a parting');
    t.true((log.tick[parts] ?? 0) >= AT - 1, `parts at tick ${log.tick[parts]}`);
    t.not(branch.playback.outcome.digest, base.playback.outcome.digest);
    const { playback } = branch;
    const times = new EventTimes(playback.log, playback.outcome.endTick);
    const told = listSteps([], { playback, times, changes: deed }).filter(({ text }) =>
      /your change/.test(text),
    );
    t.deepEqual(
      told.map(({ eventIndex }) => playback.log.tick[eventIndex]),
      deed.map(({ at }) => at).sort(),
    );
    const again = playText('branch.yaml', formatScenario(branch.scenario));
    t.is(again.playback.outcome.digest, branch.playback.outcome.digest);
  });
}

test('the story tells that a node which is cut off is removed, but not whom that node removes', (t) => {
  const changes = [cutOff(AT, 2, hosts)];
  const { playback } = playTestcase('singlefailure.conf', 1, changes);
  const times = new EventTimes(playback.log, playback.outcome.endTick);
  const told = listSteps([], { playback, times, changes }).map(({ text }) => text);
  t.deepEqual(told.join().match(/\d nodes? removes? the live node n\d+/g), [
    '9 nodes remove the live node n2',
  ]);
});

test("two runs that give an own node's messages other codes do not diverge for that", (t) => {
  const run = (code) => ({ log: { ...log, length: 1, message: [code] }, messageKinds: [['ping', code]] });
  t.is(findFirstDifference(run(200), run(201)), undefined);
  t.is(findFirstDifference(run(200), { ...run(201), messageKinds: [['pong', 201]] }), 0);
});

test('a fork is named by its changes alone', (t) => {
  const name = (changes: readonly ScenarioChange[]) =>
    describeChanges(changes, base.playback, playTestcase('multifailure.conf', 1, changes).playback);
  const message = `a message n${log.node[sent]} → n${log.peer[sent]} of tick 59`;
  t.is(name(deeds['restart with a lost disk']), 'n3 starts with an empty disk at 60');
  t.is(name(deeds['a slow node']), 'n2 is slow by 10 ticks at 60');
  t.is(name(deeds['a clock that is ahead']), 'the clock of n2 is 40 ticks ahead at 60');
  t.is(name(deeds['a one-way cut']), 'n4 cannot reach n5 at 60');
  t.is(name(deeds['a late message']), `${message} is 30 ticks late`);
  t.is(name([{ at: AT, crash: ['n1', 'n2'], until: 90 }]), 'crash n1 n2 at 60 until 90');
  t.is(
    name([...deeds.crash, ...deeds.partition, ...deeds['a lost message']]),
    'n3 crashes at 60, n2 is cut off at 60, and 1 more change',
  );
});

test('a fork without some faults is named by those that it lacks, and not by others of the same tick', (t) => {
  const origin = playTestcase('read.conf');
  const [act] = origin.scenario.acts.filter(({ kind, at }) => kind === 'crash' && at === 225);
  const changes = [{ at: 225, without: [must(act, 'a crash').number] }];
  const added = { at: 225, crash: 'n9' };
  const [before, after] = [
    playTestcase('read.conf', 1, [added]),
    playTestcase('read.conf', 1, [added, ...changes]),
  ];
  t.regex(describeChanges(changes, before.playback, after.playback), /^without “n[23]( n3)? down” at 225$/);
});

test('a fork says if the faults of its testcase hit other nodes, and only then', (t) => {
  const describe = (change: ScenarioChange) =>
    describeMovedFaults(playTestcase('read.conf').playback, playTestcase('read.conf', 1, [change]).playback);
  t.regex(describe({ at: 120, pause: 'n5' }), /: n3 down at 175 instead of n8; .* at 225 instead of /);
  t.is(describe({ at: 300, crash: 'n7' }), '');
});

function playText(file: string, text: string): ReturnType<typeof playTestcase> {
  return playTestcase(file, undefined, [], text);
}

test('a message that is delivered first arrives before all others in transit to its receiver', (t) => {
  const branch = playTestcase('multifailure.conf', 1, deeds['a message that arrives first']).playback.log;
  const isIt = (at: number) =>
    branch.kind[at] === getKindCode('sent') &&
    branch.tick[at] === log.tick[sent] &&
    branch.node[at] === log.node[sent] &&
    branch.peer[at] === log.peer[sent];
  const [begun = -1, ...others] = [...branch.kind.keys()].filter(isIt);
  t.deepEqual(others, []);
  const arrival = must(branch.partner[begun], 'its arrival');
  const overtaking = [...branch.kind.keys()].filter(
    (at) =>
      branch.kind[at] === getKindCode('received') &&
      branch.node[at] === branch.peer[begun] &&
      at < arrival &&
      (branch.partner[at] ?? -1) > begun,
  );
  t.deepEqual(overtaking, []);
  t.is(branch.tick[arrival], log.tick[log.partner[sent] ?? -1]);
});

test('impossible changes are refused with a message', (t) => {
  const hostile: readonly ScenarioChange[] = [
    { at: 1, crash: 'n99' },
    { at: 1, crash: { toString: 'x' } },
    { at: -5, crash: 'n1' },
    { at: 1, __proto__: 'n1' },
    { at: 1, partition: [['n1'], ['n1']] },
    { at: 1, operation: { put: 'k', value: 'x'.repeat(10), by: '<script>' } },
  ];
  for (const change of hostile)
    t.throws(() => playTestcase('multifailure.conf', 1, [change]), { instanceOf: ScenarioError });
});

test('without changes, the scenario is that of the testcase', (t) => {
  t.deepEqual(buildRequested({ file: 'a.conf', text: 'MAX_NNB: 10', seed: 3, changes: [] }).expectations, []);
});
