import type { Access } from '../../../../check/recovery/accesses.ts';
import { TraceIndex } from '../../../../check/trace/trace-index.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import { listAccesses } from '../../../../runner/run/recovery/judge-recovery.ts';
import type { TraceEvent } from '../../../../sim/trace/event.ts';
import type { Place } from './sighting.ts';

/** Returns what the clients of a recorded run have read and written, whatever the kind of its workload. */
export function listRunAccesses({ events, scenario }: WatchedRun): readonly Access[] {
  const trace = new TraceIndex();
  for (const event of events) {
    const { kind } = event;
    if (
      kind === 'requested' ||
      kind === 'replied' ||
      kind === 'gave-up' ||
      kind === 'called' ||
      kind === 'returned'
    )
      trace.add(event);
  }
  return listAccesses(trace, scenario);
}

export function locateEvent({ events }: WatchedRun, event: TraceEvent): Place {
  return { tick: event.tick, eventIndex: events.indexOf(event) };
}
