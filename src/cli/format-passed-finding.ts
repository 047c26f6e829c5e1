import { dirname, join } from 'node:path';
import { applicationCommand } from '../base/os/home.ts';
import { quotePath } from '../base/os/quote.ts';
import type { FindingRecord } from '../scenario/finding.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** Says what the pass of a saved finding does not show, and which command does. */
export function formatPassedFinding(file: string, { finding }: Scenario, digest: string): readonly string[] {
  if (finding === undefined) return [];
  if (finding.digest === digest)
    return ['', '  This is the very run that failed, so the checks have changed and the behaviour has not.'];
  return [
    '',
    finding.digest === undefined
      ? '  This run may have taken another course than the one that failed, so it does not show a fix: any edit can shift'
      : '  This run took another course than the one that failed, so it does not show a fix: any edit can shift',
    '  the timing. To search for the failure again:',
    `    ${formatNearCommand(file, finding)}`,
  ];
}

export function formatNearCommand(file: string, { search, row, sweep }: FindingRecord): string {
  const path = quotePath(join(dirname(file), search));
  if (sweep) return `${applicationCommand()} sweep ${path}`;
  return `${applicationCommand()} ${row === undefined ? `explore ${path} --near ${quotePath(file)}` : `grade ${path}`}`;
}
