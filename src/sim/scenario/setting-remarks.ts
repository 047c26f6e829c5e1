import { majorityOf } from '../../base/lib/numbers.ts';
import { DEFAULT_REPLICAS } from './file/cluster-fields.ts';
import type { Scenario } from './scenario.ts';

/** Returns remarks on settings that a scenario gives, but that the nodes of the built-in store do not use. */
export function listSettingRemarks(scenario: Pick<Scenario, 'profile' | 'settings' | 'protocol'>): string[] {
  const {
    quorum,
    replicas = DEFAULT_REPLICAS,
    agreedRing = scenario.profile !== 'classic',
  } = scenario.settings;
  if (scenario.protocol !== undefined || quorum === undefined) return [];
  if (!agreedRing || quorum === majorityOf(replicas)) return [];
  return [
    `quorum: ${quorum} has no effect, because an agreed ring always uses a majority of the replicas; to use it, add agreedRing: off to settings`,
  ];
}
