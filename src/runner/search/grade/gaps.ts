import { type Access, isWrite } from '../../../check/recovery/accesses.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import type { Coverage } from '../../run/recovery/coverage.ts';
import { listAccesses } from '../../run/recovery/judge-recovery.ts';

/** Says which fault of a saved run has had no effect. An edit can remove a crash point, or delay the first write. */
export function findMissedFault(
  scenario: Scenario,
  events: readonly RareEvent[],
  trace: TraceIndex,
  { tested, refusedWrites }: { readonly tested?: Coverage | undefined; readonly refusedWrites: number },
): string | undefined {
  const { acts } = scenario;
  const reached = events.flatMap((event) => (event.kind === 'crash-point-reached' ? event.actTick : []));
  const unreached = acts.filter((act) => act.kind === 'crash-at').findLast(({ at }) => !reached.includes(at));
  if (unreached) return `no host has reached the crash point \`${unreached.points[0]}\``;
  const skipped = events.find((event) => event.kind === 'act-skipped');
  if (skipped) return `a fault was skipped: ${skipped.reason}`;
  const crash = events.find((event) =>
    ['down', 'signal'].includes(`${readFaultChange(event)?.begins?.kind}`),
  );
  const isEarlierWrite = (access: Access): boolean =>
    isWrite(access) && access.outcome === 'ok' && (access.end?.event.tick ?? Infinity) <= (crash?.tick ?? 0);
  if (crash && !listAccesses(trace, scenario).some(isEarlierWrite))
    return 'no write has succeeded before the first crash';
  const has = (kind: string): boolean => acts.some((act) => act.kind === kind);
  if (has('preempt') && !tested?.busy?.stalledThreads) return 'no thread was stalled';
  if (has('withhold') && !tested?.busy?.withheldValues) return 'no value was withheld';
  const refuses = events.some(
    (event) => event.kind === 'disk-changed' && REFUSING.includes(`${event.fault}`),
  );
  return refuses && refusedWrites === 0 ? 'no faulty disk has refused a write or a sync' : undefined;
}

const REFUSING = ['full', 'eio'];
