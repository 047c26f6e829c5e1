import type { RareEvent, TraceEvent } from '../../trace/event.ts';
import type { CausalGraph } from './causal-graph.ts';
import type { Focus } from './focus.ts';
import { isAbout } from './focus.ts';

/**
 * Computes the slice of a trace: the events that are relevant to explaining a failure.
 *
 * These are the events that causally precede a target and match the focus. The delivery or drop of each
 * selected packet is included even if it comes later, since a late or lost packet is often the cause.
 * @param targets the indexes of the events to explain
 * @returns event indexes in ascending order
 */
export function selectSlice(graph: CausalGraph, targets: readonly number[], focus: Focus): readonly number[] {
  const causalPast = graph.findPast(targets);
  const selectedIndexes = new Set<number>();
  for (const [eventIndex, event] of graph.events.entries()) {
    if (causalPast[eventIndex] !== 1 && !isHostOrLinkChangeBefore(event, targets, eventIndex)) continue;
    if (!isAbout(event, focus)) continue;
    selectedIndexes.add(eventIndex);
    if (event.kind === 'sent') for (const end of graph.findEnds(eventIndex)) selectedIndexes.add(end);
  }
  return [...selectedIndexes].sort((a, b) => a - b);
}

/**
 * Returns the trace indexes of the events that prove a failure. Checkers may cite a trimmed copy of a survey
 * (a dump of a node's final state), so surveys are also looked up by node.
 */
export function findEventIndexes(graph: CausalGraph, witnessEvents: readonly RareEvent[]): readonly number[] {
  const indexByEvent = new Map<TraceEvent, number>();
  const surveyIndexByNode = new Map<number, number>();
  for (const [eventIndex, event] of graph.events.entries()) {
    indexByEvent.set(event, eventIndex);
    if (event.kind === 'surveyed') surveyIndexByNode.set(event.node, eventIndex);
  }
  return witnessEvents.flatMap((event) => {
    const eventIndex =
      indexByEvent.get(event) ?? (event.kind === 'surveyed' ? surveyIndexByNode.get(event.node) : undefined);
    return eventIndex === undefined ? [] : [eventIndex];
  });
}

/**
 * Whether the event is a host or link fault that comes before a target. These are selected by time, since
 * link faults and crashes without a restart have no causal successor.
 */
function isHostOrLinkChangeBefore(
  event: TraceEvent,
  targets: readonly number[],
  eventIndex: number,
): boolean {
  switch (event.kind) {
    case 'fault-installed':
    case 'fault-removed':
    case 'healed':
    case 'loss-changed':
    case 'host-started':
    case 'host-crashed':
    case 'host-paused':
    case 'host-resumed':
    case 'host-slowed':
      return targets.some((target) => eventIndex < target);
    default:
      return false;
  }
}
