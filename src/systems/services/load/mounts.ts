import { posix, resolve } from 'node:path';
import { readText } from '../../../base/os/read-text.ts';
import type { ProcessPlan } from '../../../sim/scenario/services.ts';

/**
 * Returns the plan with the contents of its `mounts` among its files. Secrets are in memory, and so are written at
 * each start.
 * @throws UserError if a file cannot be read
 */
export function withMounts(plan: ProcessPlan, folder: string): ProcessPlan {
  if (plan.command === undefined) return plan;
  const mounted = Object.entries(plan.mounts ?? {}).map(
    ([path, source]) => [path, readText(resolve(folder, source), 'configuration')] as const,
  );
  const all = [...mounted, ...Object.entries(plan.files ?? {})];
  if (all.length === 0) return plan;
  return {
    ...plan,
    files: Object.fromEntries(all.filter(([path]) => !isSecretPath(path))),
    runFiles: Object.fromEntries(all.filter(([path]) => isSecretPath(path))),
  };
}

export function isSecretPath(path: string): boolean {
  return posix.dirname(posix.normalize(path)) === '/run/secrets';
}
