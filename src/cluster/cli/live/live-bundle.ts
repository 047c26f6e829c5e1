import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { convertUserErrors } from '../../../base/os/user-error.ts';
import { runBundle } from '../../../cli/run-bundle.ts';
import type * as Live from './entry.ts';

/**
 * Loads `live.cjs` and calls `work` with its exports. The code for real clusters is a separate bundle, so
 * that simulated runs do not pay for loading servers and storage engines.
 */
export async function withLiveBundle<T>(work: (live: typeof Live) => Promise<T>): Promise<T> {
  const thisFile = fileURLToPath(import.meta.url);
  const live = runBundle(join(dirname(thisFile), 'live.cjs')) as typeof Live;
  return convertUserErrors(() => work(live));
}
