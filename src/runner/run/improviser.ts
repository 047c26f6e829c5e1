import type { Scenario } from '../../scenario/scenario.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';

/** Chooses acts while the run goes on. */
export interface Improviser extends Required<Pick<SimulationOptions, 'improvise'>> {
  observe(recorder: Recorder): void;
  readonly played: Played;
}

/** What a run has played. An `Improviser` adds what it has seen, with `declare module`. */
export interface Played {
  /** It lists all acts, and repeats the run without any improviser. */
  readonly scenario: Scenario;
}
