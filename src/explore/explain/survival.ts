import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { TraceIndex } from '../../check/trace/trace-index.ts';
import { count, list } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import { findSignal } from './signal-note.ts';

/** Summarizes in one sentence which faults a run without a failure survived. @param hostEvents include its signals, which the index leaves out */
export function describeSurvival(
  trace: TraceIndex,
  hostEvents: readonly { readonly event: RareEvent }[],
): string {
  const timeline = new FaultTimeline(trace);
  const nodeFaults = timeline.nodes.flatMap((node) =>
    timeline.faultsOf(node).filter(({ cause }) => cause !== undefined),
  );
  const countFaults = (kind: (typeof nodeFaults)[number]['kind']) =>
    nodeFaults.filter((fault) => fault.kind === kind).length;
  const partitions = timeline.linkFaults.filter(({ groups }) => groups !== undefined).length;
  const faults = [
    ...countSome(countFaults('down'), 'crash', 'crashes'),
    ...countSome(hostEvents.filter(({ event }) => findSignal(event) !== undefined).length, 'signal'),
    ...countSome(countFaults('paused'), 'pause'),
    ...countSome(countFaults('slow'), 'slow node'),
    ...countSome(countFaults('clock'), 'wrong clock'),
    ...countSome(partitions, 'partition'),
    ...countSome(timeline.linkFaults.length - partitions, 'network fault'),
  ];
  const answered =
    [...trace.requests.values()].filter(({ replied }) => replied.length > 0).length +
    [...trace.calls.values()].filter(({ returned }) => returned !== undefined).length;
  const [operations] = countSome(answered, 'operation');
  const survived =
    faults.length === 0
      ? 'no fault of a host or link got in its way'
      : `the group went through ${list(faults)}`;
  return operations === undefined
    ? `Nothing failed: ${survived}`
    : `Nothing failed: clients got a reply to ${operations}, and ${survived}`;
}

function countSome(number: number, singular: string, plural?: string): readonly string[] {
  return number === 0 ? [] : [count(number, singular, plural)];
}
