/** The interface between the runner and a system under test. */

import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { CheckerName } from '../../scenario/expectation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { Hosting } from '../../sim/world/hosting.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import type { World } from '../../sim/world/world.ts';
import type { CHECKER_FUNCTIONS } from './checker-table.ts';
import type { Improviser } from './improviser.ts';
import type { listCaveats } from './list-caveats.ts';

/** A run that is about to begin. Its world will hold only the nodes that the system boots. */
export interface NewRun<Node extends ServingNode = ServingNode> {
  readonly scenario: Scenario;
  readonly world: World<Node>;
  readonly recorder: Recorder;
  readonly options: SimulationOptions;
}

/** What the hosts of a scenario run. `built-in-systems.ts` has the systems that the runner knows. */
export interface System<Node extends ServingNode = ServingNode> {
  /** Connects the clients of one run, and returns what boots its nodes. */
  createHosting(run: NewRun<Node>): Hosting<Node>;
}

/** A system that the parser was handed may do these jobs in its own way. `createHosting` comes with its code. */
declare module '../../scenario/scenario.ts' {
  interface ExternalSystem extends Partial<System> {
    readonly createWording?: (scenario: Scenario) => Wording;
    /** Returns undefined if the scenario lists all its acts. */
    readonly createImproviser?: (scenario: Scenario, options: SimulationOptions) => Improviser | undefined;
    /** These replace the checkers of the same names. */
    readonly checkers?: Partial<typeof CHECKER_FUNCTIONS>;
    /** Returns the checkers that must hold although the scenario does not name them. */
    readonly listCheckers?: (
      scenario: Scenario,
      trace: TraceIndex,
      isJudged: boolean,
    ) => readonly CheckerName[];
    readonly listCaveats?: typeof listCaveats;
  }
}
