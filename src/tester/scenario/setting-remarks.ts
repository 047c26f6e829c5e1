import { listUnfilled } from '../../scenario/placeholders.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { listShellRemarks } from '../../scenario/shell-syntax.ts';

/** Returns remarks on the placeholders and the shell syntax of services that nothing expands. */
export function listSettingRemarks({ hosts }: Pick<Scenario, 'hosts'>): readonly string[] {
  return [...listUnfilled(hosts), ...listShellRemarks(hosts)];
}
