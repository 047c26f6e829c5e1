import { runsStore } from '../../../scenario/own-node.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { countKeysByCopies } from '../../run/simulate.ts';
import { closeSimulation, openSimulation } from '../../run/simulation.ts';
import { createRecorder } from '../../run/trace.ts';

export interface CopySample {
  readonly tick: number;
  /** The number of keys at the end of the tick, indexed by their number of current copies. */
  readonly keyCounts: readonly number[];
}

/** Enough for every tick of a classic testcase. */
const MAX_SAMPLES = 800;

/** Simulates a run of a store, and counts copies as its facts do. The last tick is always sampled. */
export function sampleCopies(scenario: Scenario, stopTick = Infinity): readonly CopySample[] {
  if (!runsStore(scenario)) return [];
  const intervalTicks = Math.ceil(scenario.endTick / MAX_SAMPLES);
  const simulation = openSimulation(scenario, createRecorder(), { stopTick });
  const { world } = simulation;
  const samples: CopySample[] = [];
  try {
    while (!simulation.isOver) {
      const tick = world.now;
      simulation.playTick();
      if (tick % intervalTicks === 0 || simulation.isOver)
        samples.push({ tick, keyCounts: countKeysByCopies(world) });
    }
  } finally {
    closeSimulation(simulation);
  }
  return samples;
}
