import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import type { Sighting, WatchedRun } from '../trail/sighting.ts';
import { findTrail, listHolders } from '../trail/trail.ts';

/** Says how the write of a witness was lost, as far as its trail shows. */
export function findKindOfLoss(run: WatchedRun, witness: TraceWitness): string {
  if (witness.events.some((event) => event.kind === 'requested' && event.operation.kind === 'delete'))
    return 'a deleted key is back';
  const trail = findTrail(run, witness);
  const targets = listTargetHosts(run.scenario);
  const holders = targets.filter((host) => trail && listHolders(trail, Infinity).has(host));
  if (trail === undefined || holders.length === 0) return 'it has no trail';
  const was = (kind: Sighting['kind']): boolean => trail.sightings.some((one) => one.kind === kind);
  if (was('dropped') && !was('synced')) return 'never synced';
  if (holders.length === 1 && targets.length > 1) return 'never replicated';
  if (!was('written')) return 'never written to a file';
  return was('dropped') ? 'only partly synced' : 'missing after it was written';
}
