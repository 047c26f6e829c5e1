import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import { listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import type { Sighting, WatchedRun } from '../trail/sighting.ts';
import { findTrail, listHolders, locateAcknowledgement, type Trail } from '../trail/trail.ts';

/**
 * Says how the write of a witness was lost, as far as its trail shows, and what 0.6.0 called that. A name of 0.6.0 goes
 * on accepting all that it named then, so it must not be used for anything narrower.
 * @param targets the hosts that store values. Keys of failures rely on the default.
 */
export function findKindOfLoss(
  run: WatchedRun,
  witness: TraceWitness,
  targets: readonly number[] = listTargetHosts(run.scenario),
): readonly [kind: string, releasedKind?: string] {
  if (witness.events.some((event) => event.kind === 'requested' && event.operation.kind === 'delete'))
    return ['a deleted key is back'];
  const trail = findTrail(run, witness);
  const reached = targets.filter((host) => trail && listHolders(trail, Infinity).has(host));
  if (trail === undefined || reached.length === 0) return ['it has no trail'];
  const loss = {
    trail,
    isUnreplicated: reached.length === 1 && targets.length > 1,
    readTick: witness.events.at(-1)?.tick ?? 0,
  };
  return [nameLoss(run, loss, targets), nameReleasedLoss(loss)];
}

interface Loss {
  readonly trail: Trail;
  /** Whether the value has only ever reached one of several hosts. */
  readonly isUnreplicated: boolean;
  readonly readTick: number;
}

/** A holder is a host that had the value at the acknowledgement. Its files matter only if it has restarted. */
function nameLoss(
  run: WatchedRun,
  { trail, isUnreplicated, readTick }: Loss,
  targets: readonly number[],
): string {
  const { call } = trail.write;
  // The witness may come from an earlier run of the same scenario.
  const reply = run.events.find(
    (event) => event.kind === 'replied' && call.kind === 'requested' && event.request === call.request,
  );
  const ackIndex = reply?.kind === 'replied' ? locateAcknowledgement(run, reply).eventIndex : Infinity;
  const holders = targets.filter((host) => listHolders(trail, ackIndex - 1).has(host));
  if (holders.length === 0) return 'acknowledged before any host had it';
  const stops = listFaultPeriods(run.events, (node) => hostNumber(node, run.scenario.hosts.length)).filter(
    ({ kind, from }) => (kind === 'down' || kind === 'stopped') && from.tick <= readTick,
  );
  const restarted = holders.filter((holder) =>
    stops.some(({ host, from }) => host === holder && listHolders(trail, from.eventIndex).has(holder)),
  );
  if (restarted.length === 0)
    return holders.length === 1 && targets.length > 1
      ? 'its only holder kept running'
      : 'its holders kept running';
  const was = (kind: Sighting['kind']): boolean =>
    trail.sightings.some((one) => one.kind === kind && restarted.includes(one.host));
  if (was('dropped') && !was('synced')) return 'not synced before a power failure';
  if (isUnreplicated) return 'not replicated before a restart';
  if (!was('written'))
    return `only in memory when ${restarted.length < holders.length ? 'some' : 'all'} holders restarted`;
  return was('dropped') ? 'partly synced before a power failure' : 'written, but missing after a restart';
}

/** Users' files have these names, so nothing here may change. */
function nameReleasedLoss({ trail, isUnreplicated }: Loss): string {
  const was = (kind: Sighting['kind']): boolean => trail.sightings.some((one) => one.kind === kind);
  if (was('dropped') && !was('synced')) return 'never synced';
  if (isUnreplicated) return 'never replicated';
  if (!was('written')) return 'never written to a file';
  return was('dropped') ? 'only partly synced' : 'missing after it was written';
}
