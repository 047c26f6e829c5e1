import test from 'ava';
import { openSimulation } from '../../src/runner/run/simulation.ts';
import { createRecorder } from '../../src/runner/run/trace.ts';
import { getStore } from '../../src/store/simulated/store-node.ts';
import type { WorldState } from '../../src/web/world/world-state.ts';
import { WorldTimeline } from '../../src/web/world/world-timeline.ts';
import { playTestcase } from './play-testcase.ts';

function createRingMembers(state: WorldState, rows: WorldTimeline['rows'], id: number): readonly number[] {
  const row = rows.rowOf(id);
  return rows.ids.filter((_, about) => state.opinions[row * rows.count + about] !== 0);
}

for (const file of ['read.conf', 'msgdropsinglefailure.conf']) {
  test(`the world folded from the events of ${file} is, at each tick, what its nodes believe`, (t) => {
    const { playback, scenario } = playTestcase(file);
    const timeline = new WorldTimeline(playback);
    const recorder = createRecorder();
    const simulation = openSimulation(scenario, recorder);
    while (!simulation.isOver) {
      simulation.playTick();
      if (simulation.world.now % 9 !== 0) continue;
      const state = timeline.stateAt(recorder.digest.events);
      for (const { nodeId, node, state: nodeState } of simulation.world.hosts) {
        if (state.nodeStates[timeline.rows.rowOf(nodeId)] !== nodeState) t.fail(`${nodeId} is ${nodeState}`);
        if (node === undefined || nodeState !== 'up') continue;
        if (`${createRingMembers(state, timeline.rows, nodeId)}` !== `${node.view?.().members}`)
          t.fail(`tick ${simulation.world.now}: n${nodeId}`);
      }
    }
    t.is(recorder.digest.events, playback.log.length);
  });
}

test('the owners of the ring follow from its epochs, through joins, crashes and lost disks', (t) => {
  const { playback, scenario } = playTestcase('ring/several-join-at-once.yaml', undefined);
  const timeline = new WorldTimeline(playback);
  const recorder = createRecorder();
  const simulation = openSimulation({ ...scenario, expectations: [] }, recorder);
  while (!simulation.isOver) {
    simulation.playTick();
    if (simulation.world.now % 50 !== 0) continue;
    const state = timeline.stateAt(recorder.digest.events);
    for (const { nodeId, node, state: nodeState } of simulation.world.hosts) {
      const epoch = getStore(node)?.epoch;
      if (epoch === undefined || nodeState !== 'up') continue;
      const seen = state.epochs[timeline.rows.rowOf(nodeId)]?.number;
      if (seen !== epoch.number) t.fail(`n${nodeId} is in ${epoch.number}`);
    }
  }
  t.pass();
});

test('going back gives exactly the same state as going forward', (t) => {
  const { playback } = playTestcase('read.conf');
  const forwards = new WorldTimeline(playback);
  const backwards = new WorldTimeline(playback);
  const places = Array.from({ length: 40 }, (_, nth) => ((nth * playback.log.length) / 39) | 0);
  const ahead = places.map((at) => forwards.stateAt(at));
  const back = [...places]
    .reverse()
    .map((at) => backwards.stateAt(at))
    .reverse();
  t.deepEqual(ahead, back);
  t.true(new Set(ahead.map((state) => `${state.opinions}`)).size > 3);
});
