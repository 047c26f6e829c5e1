import type { Scenario } from '../../sim/scenario/scenario.ts';
import { Recorder } from '../../sim/trace/recorder.ts';
import { Judge, type JudgedRun } from './judge.ts';
import { simulate } from './simulate.ts';

/**
 * Simulates a scenario and returns its checker verdicts. The checkers read only the "rare" events (faults,
 * requests, replies and notes), so the far more numerous packets and timers are never allocated.
 */
export function judgeRun(scenario: Scenario): JudgedRun {
  const judge = new Judge(scenario);
  const recorder = new Recorder({ onRareEvent: (event) => judge.add(event) });
  simulate(scenario, recorder);
  return judge.end();
}
