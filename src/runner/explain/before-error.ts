import type { Scenario } from '../../scenario/scenario.ts';
import type { TraceEvent } from '../../sim/trace/event.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { CustomProtocolError } from '../../systems/sandbox/custom-protocol-error.ts';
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
  const error = runUntilFailure(() => simulate(scenario, { onEvent: (event) => void events.push(event) }));
  if (error === undefined || events.length === 0) return [];
  const host = error instanceof CustomProtocolError ? error.facts.origin?.host : undefined;
  return selectEventsBeforeError(scenario, events, maxEvents, host);
}

/**
 * Leaves out an own node's timers and periodic messages, except in the step that threw.
 * @param host where the error was thrown
 */
export function selectEventsBeforeError(
  { protocol, hosts }: Scenario,
  allEvents: readonly TraceEvent[],
  maxEvents: number,
  host: number | undefined,
): readonly TraceEvent[] {
  // Each step of a node begins with an event, but a solution's turn does not, so the last one may be another node's.
  const last = protocol?.ownNode?.isSolution
    ? allEvents.findLastIndex((event) => 'node' in event && hostNumber(event.node, hosts.length) === host)
    : -1;
  const events = last < 0 ? allEvents : allEvents.slice(0, last + 1);
  const kinds = protocol?.ownNode && findMessageKinds(events);
  const lastStep = events.findLastIndex(
    ({ kind }) => kind === 'received' || kind === 'elapsed' || kind === 'requested',
  );
  const isRoutine = (event: TraceEvent, index: number): boolean =>
    kinds !== undefined &&
    index < lastStep &&
    (event.kind === 'elapsed' || kinds.get(readMessageKind(event) ?? '') === true);
  const kept = events.filter((event, index) => !isRoutine(event, index));
  const isCausalAncestor = new CausalGraph(kept).findPast([kept.length - 1]);
  return kept.filter((_, index) => isCausalAncestor[index] === 1).slice(-maxEvents);
}
