/** Says what has become of a finding: how far it was shrunk, and what its absence from later runs means. */

import { formatCount } from '../../../base/lib/words.ts';
import { hasShortKey } from '../../../runner/search/accepted/failure-key.ts';
import type { Size } from '../../../runner/shrink/size.ts';
import type { FindingRecord } from '../../../scenario/finding.ts';
import type { FaultExploration } from '../../explore/search/search.ts';
import type { ShrunkFinding } from '../../explore/search/shrink-findings.ts';

/** @param command shrinks it further */
export function formatShrinking(shrunk: ShrunkFinding | undefined, command: string): string {
  if (shrunk === undefined) return `is not shrunk; to shrink it: ${command}`;
  const { before, after, isMinimal } = shrunk;
  const format = ({ faults, operations }: Size): string =>
    `${formatCount(faults, 'fault')}${before.operations === 0 ? '' : ` and ${formatCount(operations, 'operation')}`}`;
  if (format(before) === format(after))
    return isMinimal ? 'is shrunk, so its saved faults may be milder' : formatShrinking(undefined, command);
  const change = `from ${format(before)} to ${format(after)}`;
  return isMinimal ? `is shrunk ${change}` : `is partly shrunk, ${change}; to go on: ${command}`;
}

/** Above this chance of a miss, a longer search is advised. */
const MAX_MISS_PERCENT = 5;

/** Compares a search with the one that has made a finding. */
export function formatComparison(
  { key, failed, runs: earlierRuns }: FindingRecord,
  { findings, runs }: FaultExploration,
): readonly string[] {
  const count = findings.find((finding) => hasShortKey(finding, key))?.runCount ?? 0;
  const now = `  the failure of the finding showed in ${count} of ${formatCount(runs, 'run')}`;
  if (failed === undefined || earlierRuns === undefined) return [now];
  const missPercent = Math.round(100 * (1 - failed / earlierRuns) ** (runs - 1));
  return [
    `${now}; before, it showed in ${failed} of ${earlierRuns}`,
    ...(findings.length === 0 && missPercent > MAX_MISS_PERCENT
      ? [`  at that rate, ${missPercent}% of searches of this length would miss it; raise --time or --runs`]
      : []),
  ];
}
