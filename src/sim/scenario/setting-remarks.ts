import { listUnfilled } from './placeholders.ts';
import type { Scenario } from './scenario.ts';
import { listShellRemarks } from './shell-syntax.ts';

/** Returns remarks on the placeholders and the shell syntax of services that nothing expands. */
export function listSettingRemarks({ hosts }: Pick<Scenario, 'hosts'>): readonly string[] {
  return [...listUnfilled(hosts), ...listShellRemarks(hosts)];
}
