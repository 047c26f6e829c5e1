import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { runUntilFailure } from '../run/run-until-failure.ts';
import { simulate } from '../run/simulate.ts';
import { CausalGraph } from './causal-graph.ts';

/**
 * Reruns a scenario that aborts with an error, and returns the last events that causally precede the error.
 * @returns at most `maxEvents` events, in trace order; empty if the run does not throw
 */
export function findEventsBeforeError(scenario: Scenario, maxEvents: number): readonly TraceEvent[] {
  const events: TraceEvent[] = [];
  if (
    runUntilFailure(() => simulate(scenario, { onEvent: (event) => void events.push(event) })) ===
      undefined ||
    events.length === 0
  )
    return [];
  // Every step of a node starts by recording an event, so the last event belongs to the node that threw.
  const isCausalAncestor = new CausalGraph(events).findPast([events.length - 1]);
  return events.filter((_, index) => isCausalAncestor[index] === 1).slice(-maxEvents);
}
