import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { JudgedRow, JudgedRun } from '../run/judge.ts';
import type { RunVerdicts } from '../run/judge-run.ts';
import { observeRun } from './observe-run.ts';
import type { PlacedSocketEvent } from './traffic/describe-traffic.ts';
import type { PlacedDiskEvent } from './trail/sighting.ts';

/** A finished run with its full trace and its verdicts: the input for explaining a failure. */
export interface Recording extends Omit<RunVerdicts, 'unreachedGoals'> {
  /** All events in order. Other modules refer to an event by its index in this array. */
  readonly events: readonly TraceEvent[];
  /** For services, what they did with their sockets. `describeTraffic` decodes it. */
  readonly sockets?: readonly PlacedSocketEvent[] | undefined;
  /** For a workload on services, what happened to their files. */
  readonly disks?: readonly PlacedDiskEvent[] | undefined;
}

/** Simulates and checks a scenario, by default keeping all events. The verdicts refer to the same event objects. */
export function recordRun(scenario: Scenario, keeps?: (event: TraceEvent) => boolean): Recording {
  const { events, sockets, disks, outcome } = observeRun(scenario, keeps);
  if (outcome instanceof Error) throw outcome;
  return { events, sockets, disks, ...outcome };
}

/** Picks the violation to explain: the first unexpected one, or else the first expected one. */
export function chooseRowToExplain({ rows }: JudgedRun): JudgedRow | undefined {
  const rowsWithWitness = rows.filter(({ witness }) => witness !== undefined);
  return rowsWithWitness.find(({ met }) => !met) ?? rowsWithWitness[0];
}
