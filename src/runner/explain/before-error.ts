import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { findMessageKinds, readMessageKind } from '../run/message-kinds.ts';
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
  return selectEventsBeforeError(scenario, events, maxEvents);
}

/** Leaves out an own node's timers and periodic messages, except in the step that threw. */
export function selectEventsBeforeError(
  { protocol }: Scenario,
  events: readonly TraceEvent[],
  maxEvents: number,
): readonly TraceEvent[] {
  const kinds = protocol?.ownNode && findMessageKinds(events);
  const lastStep = events.findLastIndex(
    ({ kind }) => kind === 'received' || kind === 'elapsed' || kind === 'requested',
  );
  const isRoutine = (event: TraceEvent, index: number): boolean =>
    kinds !== undefined &&
    index < lastStep &&
    (event.kind === 'elapsed' || kinds.get(readMessageKind(event) ?? '') === true);
  const kept = events.filter((event, index) => !isRoutine(event, index));
  // Every step of a node starts by recording an event, so the last event belongs to the node that threw.
  const isCausalAncestor = new CausalGraph(kept).findPast([kept.length - 1]);
  return kept.filter((_, index) => isCausalAncestor[index] === 1).slice(-maxEvents);
}
