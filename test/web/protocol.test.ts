import test from 'ava';
import { tick } from '../../src/base/model/time.ts';
import { sampleCopies } from '../../src/runner/report/session/sample-copies.ts';
import { createBadge, formatDamage } from '../../src/runner/report/terminal/damage.ts';
import { simulateHostState } from '../../src/runner/run/host-state.ts';
import { findFirstDifference } from '../../src/web/branches/branch.ts';
import { compareOperations } from '../../src/web/branches/changed-results.ts';
import { createRequestChange, listVerbs } from '../../src/web/branches/request-change.ts';
import { playTestcase } from './play-testcase.ts';

const read = playTestcase('read.conf');

for (const detector of ['heartbeat', 'waves'] as const)
  test(`under ${detector}, the heartbeat of a crashed member stands still and ages until its removal`, (t) => {
    const scenario = { ...read.scenario, settings: { ...read.scenario.settings, detector } };
    const getRow = (at: number, member: number) =>
      simulateHostState(scenario, tick(at), 1)?.memberTable.find(({ id }) => id === member);
    // n8 crashes at the end of tick 175.
    const early = getRow(179, 8);
    t.like(early, { state: 'alive', ageTicks: 4 });
    t.like(getRow(194, 8), { state: 'suspected', ageTicks: 19, heartbeat: early?.heartbeat });
    t.is(getRow(195, 8)?.state, detector === 'heartbeat' ? 'removed' : undefined);
    t.like(getRow(190, 1), { state: 'alive', ageTicks: 0, heartbeat: (getRow(180, 1)?.heartbeat ?? 0) + 10 });
    t.deepEqual(simulateHostState(scenario, tick(180), 8)?.memberTable, []);
  });

test('the membership table of SWIM has states, and no heartbeats', (t) => {
  const text = 'title: SWIM\ncluster: { nodes: 2 }\nsettings: { detector: swim }\nend: 200';
  const { scenario } = playTestcase('swim.yaml', 1, [], text);
  t.deepEqual(simulateHostState(scenario, tick(190), 1)?.memberTable, [
    { id: 1, state: 'alive' },
    { id: 2, state: 'alive' },
  ]);
});

test('each crash of read.conf is followed by one period of stabilization', (t) => {
  const { stabilizations } = read.playback;
  t.deepEqual(
    stabilizations.map(({ from }) => from),
    [199, 249, 309],
  );
  t.is(stabilizations[2]?.text, 'stabilization sends 12 records from n7 and n9 to n6 and n9');
  t.deepEqual(playTestcase('create.conf').playback.stabilizations, []);
});

for (const [file, at] of [
  ['read.conf', 120],
  ['quorum/a-client-never-goes-back.yaml', 1343],
] as const)
  test(`a request that is added to ${file} is answered and judged, and changes nothing before its tick`, (t) => {
    const { playback } = playTestcase(file);
    for (const verb of listVerbs(playback)) {
      const request = {
        nodeId: 1,
        verb,
        key: verb === 'create' ? 'n2' : (playback.keys[0] ?? ''),
        value: 'new',
      };
      const fork = playTestcase(file, 1, [createRequestChange(playback, at, request)]);
      t.is(fork.playback.log.tick[findFirstDifference(playback, fork.playback) ?? -1], at, verb);
      const added = compareOperations(playback, fork.playback).changed.filter(({ before }) => !before);
      t.deepEqual(
        added.map(({ after }) => [after.key, after.end]),
        [[request.key, 'ok']],
        verb,
      );
      t.is(fork.judged.met, 'yes', verb);
    }
  });

for (const [title, file, changes] of [
  ['all replicas crash', 'read.conf', [{ at: 225, crash: 'n5' }]],
  ['keys are deleted', 'delete.conf', []],
  ['a node crashes in the last tick', 'create.conf', [{ at: 699, crash: 'n5' }]],
  ['not every tick is sampled', 'disk/one-lost-disk-loses-nothing.yaml', []],
] as const)
  test(`the chart of copies ends with the facts if ${title}`, (t) => {
    const { scenario, judged } = playTestcase(file, 1, changes);
    const [lostKeys, one = 0, two = 0, replicatedKeys] = sampleCopies(scenario).at(-1)?.keyCounts ?? [];
    t.like(judged.facts?.figures, { lostKeys, underReplicatedKeys: one + two, replicatedKeys });
  });

test('the keys that a crash leaves with two copies are those that stabilization sends', (t) => {
  const samples = sampleCopies(read.scenario);
  t.deepEqual(samples[190]?.keyCounts, [0, 0, 37, 63]);
  t.regex(read.playback.stabilizations[0]?.text ?? '', / 37 records /);
  t.deepEqual(samples[210]?.keyCounts, [0, 0, 0, 100]);
});

test('a run that has repaired its crashes has no damage to show', (t) => {
  t.deepEqual(createBadge(read.playback.outcome), { style: 'holds', text: 'passed' });
  t.is(formatDamage(read.judged.facts), '');
});
