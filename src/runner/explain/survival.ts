import { formatCount, joinWithAnd } from '../../base/lib/words.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { findSignal } from '../../sim/trace/process-note.ts';

/**
 * Summarizes a run without failures in one sentence: how many operations were answered, and which faults it
 * survived.
 * @param hostEvents used to count signals, which `trace` does not index
 */
export function describeSurvival(
  trace: TraceIndex,
  hostEvents: readonly { readonly event: RareEvent }[],
): string {
  const timeline = new FaultTimeline(trace);
  // A fault without a cause is only the downtime before a node's first start.
  const nodeFaults = timeline.nodes.flatMap((node) =>
    timeline.faultsOf(node).filter(({ cause }) => cause !== undefined),
  );
  const countFaults = (kind: (typeof nodeFaults)[number]['kind']) =>
    nodeFaults.filter((fault) => fault.kind === kind).length;
  const signalCount = hostEvents.filter(({ event }) => findSignal(event) !== undefined).length;
  const partitionCount = timeline.linkFaults.filter(({ groups }) => groups !== undefined).length;
  const faults = [
    ...formatNonzeroCount(countFaults('down'), 'crash', 'crashes'),
    ...formatNonzeroCount(signalCount, 'signal'),
    ...formatNonzeroCount(countFaults('paused'), 'pause'),
    ...formatNonzeroCount(countFaults('slow'), 'slow node'),
    ...formatNonzeroCount(countFaults('clock'), 'wrong clock'),
    ...formatNonzeroCount(partitionCount, 'partition'),
    ...formatNonzeroCount(timeline.linkFaults.length - partitionCount, 'network fault'),
  ];
  // Store operations, plus calls to Maelstrom programs.
  const answeredCount =
    [...trace.requests.values()].filter(({ replied }) => replied.length > 0).length +
    [...trace.calls.values()].filter(({ returned }) => returned !== undefined).length;
  const [operationsText] = formatNonzeroCount(answeredCount, 'operation');
  const faultsClause =
    faults.length === 0
      ? 'no fault of a host or link got in its way'
      : `the group went through ${joinWithAnd(faults)}`;
  return operationsText === undefined
    ? `Nothing failed: ${faultsClause}`
    : `Nothing failed: clients got a reply to ${operationsText}, and ${faultsClause}`;
}

/** Returns `['3 crashes']`, or an empty array for zero, so that the result can be spread into a list. */
function formatNonzeroCount(amount: number, singular: string, plural?: string): readonly string[] {
  return amount === 0 ? [] : [formatCount(amount, singular, plural)];
}
