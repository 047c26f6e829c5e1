import test from 'ava';
import { readScenarioFile } from '../../../src/runner/open/parse/scenario-file.ts';
import { playSimulation } from '../../../src/runner/run/simulation.ts';
import { createRecorder } from '../../../src/runner/run/trace.ts';

const CRASH_TICK = 20_000;

/**
 * Crashes node 2.
 * @returns for each survivor the ticks until it suspected and removed node 2, and other nodes that were removed
 */
function detectCrash(nodes: number, profile: string, speed: number, detector = 'heartbeat') {
  const at = CRASH_TICK / speed;
  const text = `title: t\nprofile: ${profile}\nsettings: { detector: ${detector}, antiEntropyIntervalTicks: 0 }\ncluster: { nodes: ${nodes} }\nnetwork: { latency: { min: 1, max: 2 } }
faults: [{ at: ${at}, crash: n2 }]\nend: ${at + 9_000 / speed}\n`;
  const suspected = new Map<number, number>();
  const removed = new Map<number, number>();
  const removedByMistake: number[] = [];
  const recorder = createRecorder({
    onEvent: (event) => {
      if (event.kind !== 'noted') return;
      const { note } = event;
      if (note.kind === 'member-removed' && note.member !== 2) removedByMistake.push(note.member);
      if (event.tick < at || !('member' in note) || note.member !== 2) return;
      if (note.kind === 'member-suspected') suspected.set(event.node, event.tick - at);
      if (note.kind === 'member-removed') removed.set(event.node, event.tick - at);
    },
  });
  playSimulation(readScenarioFile(text, 'lan.yaml').build(1), recorder);
  return { suspected: [...suspected.values()], removed: [...removed.values()], wrongly: removedByMistake };
}

for (const [detector, nodes] of [
  ['heartbeat', 3],
  ['heartbeat', 10],
  ['heartbeat', 100],
  ['swim', 3],
  ['swim', 10],
  ['swim', 100],
] as const) {
  test(`${detector} in profile lan: of ${nodes} nodes only the crashed one is suspected, within 3 s, and removed, within 8 s`, (t) => {
    const { suspected, removed, wrongly } = detectCrash(nodes, 'lan', 1, detector);
    t.is(suspected.length, nodes - 1);
    t.is(removed.length, nodes - 1);
    t.true(Math.max(...suspected) <= 3_000, `${Math.max(...suspected)}`);
    t.true(Math.max(...removed) <= 8_000, `${Math.max(...removed)}`);
    t.deepEqual(wrongly, []);
  });
}

test('the profile drill detects a failure twenty times faster', (t) => {
  const { removed, wrongly } = detectCrash(10, 'drill', 20);
  t.is(removed.length, 9);
  t.true(Math.max(...removed) <= 400, `${Math.max(...removed)}`);
  t.deepEqual(wrongly, []);
});
