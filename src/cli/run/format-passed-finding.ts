import { dirname, join } from 'node:path';
import { applicationCommand } from '../../base/os/home.ts';
import { quotePath } from '../../base/os/quote.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Says what the pass of a saved finding does not show, and which command does. */
export function formatPassedFinding(file: string, { finding }: Scenario, digest: string): readonly string[] {
  if (finding === undefined) return [];
  if (finding.digest === digest)
    return ['', '  This is the very run that failed, so the checks have changed and the behaviour has not.'];
  const search = quotePath(join(dirname(file), finding.search));
  const command =
    finding.row === undefined ? `explore ${search} --near ${quotePath(file)}` : `grade ${search}`;
  return [
    '',
    '  This run took another course than the one that failed, so it does not show a fix: any edit can shift',
    '  the timing. To search for the failure again:',
    `    ${applicationCommand()} ${command}`,
  ];
}
