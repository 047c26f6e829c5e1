import type { Scenario } from '../../scenario/scenario.ts';
import { listUnfilled } from '../plan/placeholders.ts';
import { listShellRemarks } from '../plan/shell-syntax.ts';

/** Returns remarks on the placeholders and the shell syntax of services that nothing expands. */
export function listSettingRemarks({ hosts }: Pick<Scenario, 'hosts'>): readonly string[] {
  return [...listUnfilled(hosts), ...listShellRemarks(hosts)];
}
