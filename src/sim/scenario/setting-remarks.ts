import { majorityOf } from '../../base/lib/numbers.ts';
import { QUORUM_SETTINGS } from '../../base/model/quorums.ts';
import { DEFAULT_REPLICAS } from './file/cluster-fields.ts';
import { listUnfilled } from './placeholders.ts';
import type { Scenario } from './scenario.ts';
import { listShellRemarks } from './shell-syntax.ts';

/** Returns remarks on settings that a scenario gives, but that the nodes of the built-in store do not use, and on placeholders and shell syntax that nothing expands. */
export function listSettingRemarks(
  scenario: Pick<Scenario, 'profile' | 'settings' | 'protocol' | 'hosts'>,
): readonly string[] {
  if (scenario.protocol !== undefined)
    return [...listUnfilled(scenario.hosts), ...listShellRemarks(scenario.hosts)];
  const { settings } = scenario;
  const { replicas = DEFAULT_REPLICAS, agreedRing = scenario.profile !== 'classic' } = settings;
  const majority = majorityOf(replicas);
  return QUORUM_SETTINGS.filter((name) => agreedRing && (settings[name] ?? majority) !== majority).map(
    (name) =>
      `${name}: ${settings[name]} has no effect, because an agreed ring always uses a majority of the replicas; to use it, add agreedRing: off to settings`,
  );
}
