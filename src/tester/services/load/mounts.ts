import { posix, resolve } from 'node:path';
import { readText } from '../../../base/os/read-text.ts';
import type { ProcessPlan } from '../../plan/services.ts';

/**
 * Returns the plan with those of its `mounts` that are copies among its files. Secrets are in memory, and so are
 * written at each start.
 * @throws UserError if a file cannot be read
 */
export function withMounts(plan: ProcessPlan, folder: string): ProcessPlan {
  if (plan.command === undefined || (plan.mounts ?? plan.files) === undefined) return plan;
  const mounts = Object.entries(plan.mounts ?? {});
  const isCopy = (path: string): boolean => isSecretPath(path) || !posix.isAbsolute(path);
  const copies = mounts
    .filter(([path]) => isCopy(path))
    .map(([path, source]) => [path, readText(resolve(folder, source), 'configuration')] as const);
  const all = [...copies, ...Object.entries(plan.files ?? {})];
  return {
    ...plan,
    mounts: Object.fromEntries(mounts.filter(([path]) => !isCopy(path))),
    files: Object.fromEntries(all.filter(([path]) => !isSecretPath(path))),
    runFiles: Object.fromEntries(all.filter(([path]) => isSecretPath(path))),
  };
}

export function isSecretPath(path: string): boolean {
  return posix.dirname(path) === '/run/secrets' && posix.normalize(path) === path;
}
