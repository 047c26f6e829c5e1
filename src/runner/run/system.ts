/** The interface between the runner and a system under test. */

import type { Scenario } from '../../scenario/scenario.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { Recorder } from '../../sim/trace/recorder.ts';
import type { Hosting } from '../../sim/world/hosting.ts';
import type { SimulationOptions } from '../../sim/world/simulation-options.ts';
import type { World } from '../../sim/world/world.ts';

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

declare module '../../scenario/protocol-program.ts' {
  interface CustomProtocol {
    /** Runs the external program. Attached just before the run; not part of the scenario file. */
    readonly runner?: System & { readonly saveLogs: (folder: string) => void };
  }
}
