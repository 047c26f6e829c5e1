/** The stalled threads and withheld values of a run. A run has hundreds, so a story tells only the few near its failure. */

import { formatCount, joinWithAnd } from '../../../../base/lib/words.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import { createWording } from '../../../../runner/run/create-wording.ts';
import type { TraceEvent } from '../../../../sim/trace/event.ts';
import type { DelayNote } from '../../../../sim/trace/kinds.ts';
import { hostNumber } from '../../../../sim/world/node-ids.ts';
import type { Place } from './sighting.ts';
import type { RankedStep } from './tell-trail.ts';

export type Delay = Place & DelayNote & { readonly host: number; readonly text: string };

const TOLD_DELAYS = 2;

export function listDelays({ events, scenario }: WatchedRun): readonly Delay[] {
  const { name } = createWording(scenario);
  return events.flatMap((event, eventIndex): readonly Delay[] => {
    if (event.kind !== 'noted' || (event.note.kind !== 'preempted' && event.note.kind !== 'withheld'))
      return [];
    const { note, tick } = event;
    const host = hostNumber(event.node, scenario.hosts.length);
    const text =
      note.kind === 'withheld'
        ? `packets ${note.what} are held for ${note.ms} ms before ${name(host)} gets them`
        : `${note.thread ? `thread ${note.thread}` : 'a thread'} of ${name(host)} stalls for ${note.ms} ms ${note.place}`;
    return [{ ...note, tick, eventIndex, host, text }];
  });
}

/** Returns the delays before the end of a failure, beginning with those nearest to its events. */
export function rankDelays(delays: readonly Delay[], evidence: readonly TraceEvent[]): readonly Delay[] {
  const rate = ({ tick: from, ms }: Delay): number =>
    evidence.reduce((sum, { tick }) => sum + 1 / (1 + Math.max(0, from - tick, tick - from - ms)), 0);
  return delays
    .filter(({ tick }) => evidence.some((event) => tick <= event.tick))
    .sort((a, b) => rate(b) - rate(a));
}

export function tellDelays(run: WatchedRun, evidence: readonly TraceEvent[]): readonly RankedStep[] {
  const all = rankDelays(listDelays(run), evidence);
  // So few are what shrinking has left, and so they matter wherever they are.
  const areFew = ({ kind }: Delay): boolean =>
    all.filter((delay) => delay.kind === kind).length <= TOLD_DELAYS;
  const near = all.filter(({ tick, ms }) =>
    evidence.some((event) => tick <= event.tick && event.tick <= tick + ms),
  );
  return [...new Set([...all.filter(areFew), ...near.slice(0, TOLD_DELAYS)])].map((delay) => {
    const { tick, eventIndex, host, text } = delay;
    const step = { tick, eventIndex, text, rank: areFew(delay) ? 0 : 1.5 };
    if (delay.kind === 'withheld') return step;
    const stop = { host, tick, ...(delay.thread && { thread: delay.thread, role: 'stall' as const }) };
    return { ...step, text: `${text}; meanwhile ${describeMeanwhile(run, delay)}`, stops: [stop] };
  });
}

function describeMeanwhile({ sockets = [], disks = [] }: WatchedRun, { host, tick, ms }: Delay): string {
  const count = (events: readonly (Place & { host: number; kind: string })[], kind: string): number =>
    events.filter((one) => one.host === host && one.kind === kind && one.tick > tick && one.tick < tick + ms)
      .length;
  const work = [
    ['send', count(sockets, 'write'), 'message'],
    ['make', count(disks, 'write'), 'file write'],
    ['rename', count(disks, 'rename'), 'file'],
  ] as const;
  const parts = work.flatMap(([verb, total, noun]) =>
    total > 0 ? [`${verb} ${formatCount(total, noun)}`] : [],
  );
  return parts.length === 0 ? 'no other thread sends or writes' : `the other threads ${joinWithAnd(parts)}`;
}
