import { formatNearCommand } from '../../cli/format-passed-finding.ts';
import { shortenKey } from '../../runner/search/accepted/failure-key.ts';
import type { Scenario } from '../../scenario/scenario.ts';

/** Says that a saved finding now has other failures, with these keys. */
export function formatChangedFinding(
  file: string,
  { finding, baseline }: Scenario,
  keys: readonly string[],
): readonly string[] {
  if (finding === undefined || keys.some((key) => shortenKey(key) === finding.key)) return [];
  return [
    `  The finding had another failure.${baseline?.norm ? ' If your edit changes how hosts respond, its saved baseline is out of date.' : ''}`,
    `  To search again: ${formatNearCommand(file, finding)}`,
  ];
}

/** Says that the pass of a sweep does not show a fix. */
export function adviseOnSweptFinding(file: string, { finding }: Scenario): readonly string[] {
  return finding
    ? [
        `the pass of a finding does not show a fix; to search for it again: ${formatNearCommand(file, finding)}`,
      ]
    : [];
}
