import type { Operation, OperationResult } from '../base/model/operation.ts';
import type { HostPlan, Scenario } from '../scenario/scenario.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import type { SimulationOptions } from '../sim/world/simulation-options.ts';

/** What a product adds to `simulate`, for tests of services. */
export interface TestParts {
  readonly createFetch: (scenario: Scenario, connector: HostConnector) => typeof fetch;
  /** Returns the plan of a host, once the test has ended or restarted the hosts with these numbers. */
  readonly allowRerun: (host: HostPlan, numbers: readonly number[], hosts: readonly HostPlan[]) => HostPlan;
  /** Implements `faults: 'explore'`. `runAndCheck` rejects if the run fails, and `reproduce` names the options that repeat it. */
  readonly explore: (
    build: (seed: number) => Scenario,
    search: { readonly seed: number; readonly patience: number },
    runAndCheck: (scenario: Scenario, reproduce: string, options: SimulationOptions) => Promise<TestRun>,
  ) => Promise<void>;
}

/** Connects `fetch` to the simulated hosts, which are identified by number. */
export interface HostConnector {
  readonly isDown: (host: number) => boolean;
  readonly sendOperation: (operation: Operation, host: number) => Promise<OperationResult>;
}

/** The outcome of `runWithTest`. */
export interface TestRun {
  /** A scenario that reproduces the run without the test function. */
  readonly scenario: Scenario;
  /** Input for the checkers: all events but packets and timers. Empty unless it `isJudged`. */
  readonly events: readonly RareEvent[];
  /** Set if the test function or the protocol threw. Boxed, because `undefined` can be thrown. */
  readonly thrown?: { readonly error: unknown };
}
