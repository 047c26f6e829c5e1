/** Decides whether a scenario stays within the conditions under which the consistency levels promise anything. */

import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { canServe, hasCapacity } from '../node/cache/cache-settings.ts';
import { resolveSettings } from '../node/profiles.ts';

/** Errs towards false: the store survives the loss of one disk, but this does not count the losses of each key. */
export function meetsLevelConditions(scenario: Scenario): boolean {
  const { profile, hosts, acts, workload, endTick } = scenario;
  const settings = resolveSettings(scenario);
  const { agreedRing, cacheCoherence, hintLifeTicks } = settings;
  const isOneCluster = new Set(hosts.map(({ cluster }) => cluster)).size === 1;
  const hasStaleCache = canServe(cacheCoherence, 'quorum') && !canServe(cacheCoherence, 'linearizable');
  const hasWrongLeases = cacheCoherence === 'lease' && acts.some(({ kind }) => kind === 'set-clock');
  // A write that is repeated after the purge of its key's tombstone is applied again.
  const mayForget =
    (workload?.repeats ?? workload?.overtaken) !== undefined && hintLifeTicks > 0 && hintLifeTicks < endTick;
  const mayLoseData = hasCapacity(settings) || mayForget || acts.some(destroysData);
  return (
    profile !== 'classic' && agreedRing && isOneCluster && !hasStaleCache && !hasWrongLeases && !mayLoseData
  );
}

function destroysData(act: Act): boolean {
  if (act.kind === 'restart') return act.disk.kind !== 'kept';
  if (act.kind === 'set-disk') return act.disk.kind === 'rot';
  return act.kind === 'dismiss' && act.lost === true;
}
