/** Public entry point of `orrery-sim`: runs simulated scenarios from a test, under one seed or many. */

import type { ScenarioSource } from '../api/open.ts';
import type { RunResult } from '../api/result.ts';
import { type RunOptions, runScenario } from '../api/run.ts';
import { type SimulateOptions, simulateSeeds } from '../api/simulate.ts';
import type { SimulatedWorld } from '../api/simulated-world.ts';
import { type SweepOptions, sweepScenario } from '../api/sweep.ts';
import type { SweepSummary } from '../api/sweep-error.ts';
import { throwMasked } from '../base/os/secrets.ts';
import { type RaceOptions, type RaceSummary, raceScenario } from '../tester/api/race.ts';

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
export type { SweepFailure, SweepSummary } from '../api/sweep-error.ts';
export { SweepError } from '../api/sweep-error.ts';
export type { Json } from '../base/lib/json.ts';
export type { EventType, HistoryEvent, ProcessName } from '../check/history/event.ts';
export type { Verb } from '../check/history/verb.ts';
export type { Answer, ClientRequest, Handlers, NodeContext } from '../scenario/protocol.ts';
export type { RaceOptions, RaceSummary } from '../tester/api/race.ts';
export type {
  RaceActor,
  RaceCast,
  RaceSchedule,
  RaceStart,
  RaceStep,
} from '../tester/plan/race-schedule.ts';
export type { Difference } from '../tester/race/check/differences.ts';
export type { RaceResult } from '../tester/race/find-races.ts';
export type {
  CutPlan,
  PairPlan,
  RaceFinding,
  RaceOutcome,
  RaceStatement,
  TrialPlan,
} from '../tester/race/finding.ts';
export type { RaceCoverage } from '../tester/race/search/coverage.ts';
export type { RaceGroup } from '../tester/race/search/finding-groups.ts';
export type { RaceDepth, RaceDropReason } from '../tester/race/strategies/strategy.ts';
export type {
  Adapter,
  AdapterArgs,
  AdapterContext,
  AdapterOperation,
  AdapterResult,
  AdapterStep,
  AdapterWrite,
} from '../tester/services/node/workload/adapter.ts';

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
  return runScenario(source, options).catch(throwMasked);
}

/**
 * Runs a scenario under many seeds, on all cores.
 *
 * @example
 * await sweep('my-scenario.yaml', { seeds: [1, 1000] });
 * @throws SweepError if any run did not pass; it lists the failures, the first few shrunk to small scenarios
 */
export function sweep(source: ScenarioSource, options: SweepOptions = {}): Promise<SweepSummary> {
  return sweepScenario(source, options).catch(throwMasked);
}

/**
 * Finds races and crash bugs in the application of a scenario, from the requests of its clients.
 *
 * @example
 * const result = await race('orrery.yaml');
 * assert.ok(result.passed, result.explain());
 */
export function race(source: ScenarioSource, options: RaceOptions = {}): Promise<RaceSummary> {
  return raceScenario(source, options).catch(throwMasked);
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
  return simulateSeeds(options, testFunction).catch(throwMasked);
}
