import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { listTargetHosts } from '../../../scenario/scenario.ts';
import { listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import type { Sighting } from './trail/sighting.ts';
import { findTrail, listHolders, locateAcknowledgement, type Trail } from './trail/trail.ts';

/** What has become of a lost write on the hosts that had it, with the text for the key of its failure. */
const FATES = {
  undeleted: 'a deleted key is back',
  unseen: 'it has no trail',
  unheld: 'acknowledged before any host had it',
  'running-alone': 'its only holder kept running',
  running: 'its holders kept running',
  unsynced: 'not synced before a power failure',
  unreplicated: 'not replicated before a restart',
  'some-in-memory': 'only in memory when some holders restarted',
  'in-memory': 'only in memory when all holders restarted',
  'partly-synced': 'partly synced before a power failure',
  written: 'written, but missing after a restart',
};

export type Fate = keyof typeof FATES;

/**
 * Says how the write of a witness was lost, as far as its trail shows, and what 0.6.0 called that. A name of 0.6.0 goes
 * on accepting all that it named then, so it must not be used for anything narrower.
 */
export function findKindOfLoss(run: WatchedRun, witness: TraceWitness): readonly [string, string?] {
  const [trail, targets] = [findTrail(run, witness), listTargetHosts(run.scenario)];
  const fate = findFate(run, witness, trail, targets);
  if (trail === undefined || fate === 'undeleted' || fate === 'unseen') return [FATES[fate]];
  return [FATES[fate], nameReleasedLoss(trail, targets)];
}

function isUnreplicated(trail: Trail, targets: readonly number[]): boolean {
  return targets.length > 1 && targets.filter((host) => listHolders(trail, Infinity).has(host)).length === 1;
}

/** A holder is one of the targets that had the value at the acknowledgement. Its files matter only if it has restarted. */
export function findFate(
  run: WatchedRun,
  { events }: TraceWitness,
  trail: Trail | undefined,
  targets: readonly number[],
): Fate {
  if (events.some((one) => one.kind === 'requested' && one.operation.kind === 'delete')) return 'undeleted';
  if (trail === undefined || !targets.some((host) => listHolders(trail, Infinity).has(host))) return 'unseen';
  const { call } = trail.write;
  // The witness may come from an earlier run of the same scenario.
  const reply = run.events.find(
    (event) => event.kind === 'replied' && call.kind === 'requested' && event.request === call.request,
  );
  const ackIndex = reply?.kind === 'replied' ? locateAcknowledgement(run, reply).eventIndex : Infinity;
  const holders = targets.filter((host) => listHolders(trail, ackIndex - 1).has(host));
  if (holders.length === 0) return 'unheld';
  const stops = listFaultPeriods(run.events, (node) => hostNumber(node, run.scenario.hosts.length)).filter(
    ({ kind, from }) => (kind === 'down' || kind === 'stopped') && from.tick <= (events.at(-1)?.tick ?? 0),
  );
  const restarted = holders.filter((holder) =>
    stops.some(({ host, from }) => host === holder && listHolders(trail, from.eventIndex).has(holder)),
  );
  if (restarted.length === 0) return holders.length === 1 && targets.length > 1 ? 'running-alone' : 'running';
  const was = (kind: Sighting['kind']): boolean =>
    trail.sightings.some((one) => one.kind === kind && restarted.includes(one.host));
  if (was('dropped') && !was('synced')) return 'unsynced';
  if (isUnreplicated(trail, targets)) return 'unreplicated';
  if (!was('written')) return restarted.length < holders.length ? 'some-in-memory' : 'in-memory';
  return was('dropped') ? 'partly-synced' : 'written';
}

/** Users' files have these names, so nothing here may change. */
function nameReleasedLoss(trail: Trail, targets: readonly number[]): string {
  const was = (kind: Sighting['kind']): boolean => trail.sightings.some((one) => one.kind === kind);
  if (was('dropped') && !was('synced')) return 'never synced';
  if (isUnreplicated(trail, targets)) return 'never replicated';
  if (!was('written')) return 'never written to a file';
  return was('dropped') ? 'only partly synced' : 'missing after it was written';
}
