/**
 * The folder that keeps what was compiled. Several processes may use it at once: a file is named by all that went into
 * it, appears whole, and is never replaced. A tool writes only into a draft folder of its own.
 */
import { createHash } from 'node:crypto';
import { existsSync, linkSync, mkdirSync, mkdtempDisposableSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { attempt } from '../../base/lib/attempt.ts';
import { findCacheFolder } from '../../base/os/cache-folder.ts';
import { INSTALL_ROOT } from '../../base/os/home.ts';

export const ADAPTER_FOLDER = join(INSTALL_ROOT, 'src', 'course', 'adapter');

export function toCachePath(inputs: readonly (string | Buffer)[], extension: string): string {
  const hash = createHash('sha256');
  for (const input of inputs) hash.update(`${input.length} `).update(input);
  return join(findCacheFolder('course'), hash.digest('hex').slice(0, 32) + extension);
}

export function createDraftFolder(): Disposable & { readonly path: string } {
  mkdirSync(findCacheFolder('course'), { recursive: true });
  return mkdtempDisposableSync(join(findCacheFolder('course'), 'draft-'));
}

/** Puts a file of a draft folder into the cache, unless another process was faster and may be reading it. */
export function publish(draft: string, path: string): void {
  attempt(() => linkSync(draft, path));
  // Not every file system has links.
  if (!existsSync(path)) renameSync(draft, path);
}
