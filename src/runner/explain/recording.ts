import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import type { JudgedRow, JudgedRun } from '../run/judge.ts';
import { playRun, type RunRecord, type RunVerdicts } from '../run/judge-run.ts';
import type { WatchedRun } from './explainer.ts';

/** A finished run with its full trace and its verdicts: the input for explaining a failure. */
export interface Recording extends Omit<RunVerdicts, 'unreachedGoals'>, WatchedRun {}

/** Simulates and checks a scenario, by default keeping all events. The verdicts refer to the same event objects. */
export function recordRun(scenario: Scenario, keeps?: (event: TraceEvent) => boolean): Recording {
  const { events, sockets, disks, outcome } = (scenario.system?.code?.explainer?.observe ?? observeTrace)(
    scenario,
    keeps,
  );
  if (outcome instanceof Error) throw outcome;
  return { events, sockets, disks, ...outcome };
}

function observeTrace(scenario: Scenario, keeps?: (event: TraceEvent) => boolean): WatchedRun & RunRecord {
  const events: TraceEvent[] = [];
  const onEvent = (event: TraceEvent): void => {
    if (keeps?.(event) ?? true) events.push(event);
  };
  return { ...playRun(scenario, { onEvent }), events };
}

/** Picks the violation to explain: the first unexpected one, or else the first expected one. */
export function chooseRowToExplain({ rows }: JudgedRun): JudgedRow | undefined {
  const rowsWithWitness = rows.filter(({ witness }) => witness !== undefined);
  return rowsWithWitness.find(({ met }) => !met) ?? rowsWithWitness[0];
}
