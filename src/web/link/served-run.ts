/** Asks `orrery play` for the run that it serves. Any other web server answers null, from `public/served-run.json`. */

import type { RunRequest } from '../../runner/report/session/simulator.ts';
import { InvalidInput } from '../simulator/run-source.ts';
import { parseFragment } from './fragment.ts';

/** Returns the run's address, relative to the page. */
export function fetchServedPage(query = ''): Promise<string | null> {
  return fetch(`served-run.json${query}`, { cache: 'no-store' })
    .then((response) => (response.ok ? (response.json() as Promise<string | null>) : null))
    .catch(() => null);
}

/** Returns the file of the own node, if `play` has one. */
export async function fetchServedNode(): Promise<string | undefined> {
  return new URLSearchParams((await fetchServedPage()) ?? '').get('protocol') ?? undefined;
}

/**
 * Returns the request for another seed. With `flags`, the text holds what one seed has drawn, and only `play` can draw anew.
 * @throws InvalidInput
 */
export async function withSeed(request: RunRequest, seed: number): Promise<RunRequest> {
  const { file, flags } = request;
  if (flags === undefined) return { ...request, seed };
  const served = await parseFragment((await fetchServedPage(`?seed=${seed}`)) ?? '');
  if (served?.file === file && served.flags === flags) return served;
  throw new InvalidInput(`this link holds only one seed; run orrery play with ${flags} --seed ${seed}`);
}
