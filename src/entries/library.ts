/** Public entry point of `orrery-sim`: runs simulated scenarios from a test, under one seed or many. */

import type { ScenarioSource } from '../api/open.ts';
import type { RunResult } from '../api/result.ts';
import { type RunOptions, runScenario } from '../api/run.ts';
import { type SimulateOptions, simulateSeeds } from '../api/simulate.ts';
import type { SimulatedWorld } from '../api/simulated-world.ts';
import { type SweepOptions, sweepScenario } from '../api/sweep.ts';
import type { SweepSummary } from '../api/sweep-error.ts';
import type { TestParts } from '../api/test-parts.ts';
import { throwMasked } from '../base/os/secrets.ts';
import { COURSE_PARTS } from '../course/solution-testcase.ts';
import { createLoader } from '../runner/open/load.ts';
import { TESTER_TEST_PARTS } from '../tester/api/test-parts.ts';
import { TESTER_PARTS } from '../tester/load.ts';

export { always, eventually, settles, sometimes } from '../api/assertions.ts';
export type { ScenarioSource } from '../api/open.ts';
export type { Check, RunEvent, RunResult, Verdict } from '../api/result.ts';
export type { RunOptions } from '../api/run.ts';
export type { ProtocolClass, ProtocolFunction, Scenario } from '../api/scenario.ts';
export type {
  ActionFault,
  AimFault,
  BandwidthFault,
  BurstFault,
  CallFault,
  ChangeFault,
  ClockFault,
  ClogFault,
  Cluster,
  CorruptFault,
  CrashFault,
  DiskFault,
  DismissFault,
  DuplicateFault,
  Expectations,
  Fault,
  FaultStart,
  FixedHosts,
  HealFault,
  HoldFault,
  Host,
  HostFaultEnd,
  Hosts,
  JoinFault,
  KillFault,
  Latency,
  LatencyFault,
  LeaveFault,
  LinkFaultEnd,
  LinkSides,
  LossFault,
  MassFailureFault,
  Network,
  OneWayFault,
  OperationFault,
  PacketFault,
  PartitionFault,
  PauseFault,
  PreemptFault,
  ProgramCommand,
  RemoveFault,
  ReorderFault,
  RestartFault,
  ResumeFault,
  RollingRestartFault,
  ScenarioFields,
  SetLossFault,
  Settings,
  Share,
  SignalFault,
  SlowFault,
  SwarmRange,
  SwizzleFault,
  WithholdFault,
  Workload,
} from '../api/scenario-fields.ts';
export type { SimulateOptions } from '../api/simulate.ts';
export type { ClientAnswer, NodeName, SimulatedClient, SimulatedWorld } from '../api/simulated-world.ts';
export { SimulationError } from '../api/simulation-error.ts';
export type { SweepOptions, SweepProgress } from '../api/sweep.ts';
export { SweepError, type SweepFailure, type SweepSummary } from '../api/sweep-error.ts';
export type { Json } from '../base/lib/json.ts';
export type { EventType, HistoryEvent, ProcessName } from '../check/history/event.ts';
export type { Verb } from '../check/history/verb.ts';
export type { Answer, ClientRequest, Handlers, NodeContext } from '../scenario/protocol.ts';

export * from '../tester/library.ts';

const LOADER = createLoader({
  ...COURSE_PARTS,
  ...TESTER_PARTS,
});
const [TEST_PARTS] = Object.values<TestParts>({
  TESTER_TEST_PARTS,
});

/**
 * Runs a scenario once and checks it.
 *
 * @example
 * const result = await run('my-scenario.yaml', { seed: 7 });
 * assert.ok(result.passed, result.explain());
 * @param source the path or URL of a testcase file, or a scenario object
 * @throws if the scenario is invalid; the message gives the file, line and column, or the field
 */
export function run(source: ScenarioSource, options: RunOptions = {}): Promise<RunResult> {
  return runScenario(source, options, LOADER).catch(throwMasked);
}

/**
 * Runs a scenario under many seeds, on all cores.
 *
 * @example
 * await sweep('my-scenario.yaml', { seeds: [1, 1000] });
 * @throws SweepError if any run did not pass; it lists the failures, the first few shrunk to small scenarios
 */
export function sweep(source: ScenarioSource, options: SweepOptions = {}): Promise<SweepSummary> {
  return sweepScenario(source, options, LOADER).catch(throwMasked);
}

/**
 * Runs a test function against a simulated cluster, once per seed. The function acts as a client and can
 * inject faults.
 *
 * @example
 * await simulate({ nodes: 5, protocol: Replica, faults: 'swarm' }, async ({ client }) => {
 *   await client.put('k', 'v');
 *   assert.equal((await client.read('k')).value, 'v');
 * });
 * @throws SimulationError at the first seed that fails
 */
export function simulate(
  options: SimulateOptions,
  testFunction: (world: SimulatedWorld) => unknown,
): Promise<{ readonly runs: number }> {
  return simulateSeeds(options, testFunction, LOADER, TEST_PARTS).catch(throwMasked);
}
