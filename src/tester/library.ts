/** The tester's names in `orrery-sim`. */

export { type RaceOptions, type RaceSummary, race } from './api/race.ts';
export type {
  RaceActor,
  RaceCast,
  RaceSchedule,
  RaceStart,
  RaceStep,
} from './plan/race-schedule.ts';
export type { Difference } from './race/check/differences.ts';
export type { RaceResult } from './race/find-races.ts';
export type {
  CutPlan,
  PairPlan,
  RaceFinding,
  RaceOutcome,
  RaceStatement,
  TrialPlan,
} from './race/finding.ts';
export type { RaceCoverage } from './race/search/coverage.ts';
export type { RaceGroup } from './race/search/finding-groups.ts';
export type { RaceDepth, RaceDropReason } from './race/strategies/strategy.ts';
export type {
  Adapter,
  AdapterArgs,
  AdapterContext,
  AdapterOperation,
  AdapterResult,
  AdapterStep,
  AdapterWrite,
} from './services/node/workload/adapter.ts';
