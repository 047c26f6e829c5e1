/** Validates the options of the library's functions, since JavaScript callers can pass anything. */
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { MAX_SEED } from '../base/lib/random.ts';
import { suggestName } from '../base/lib/similar-name.ts';
import { badUsage } from '../base/os/user-error.ts';
import type { SeedRange } from '../runner/search/sweep/seed-range.ts';

/** Throws a `UserError` for an unknown option, so that a typo is not silently ignored. */
export function rejectUnknownOptions(options: object, allowedOptions: Readonly<Record<string, true>>): void {
  const names = Object.keys(allowedOptions);
  const unknownName = Object.keys(options).find((name) => !names.includes(name));
  if (unknownName === undefined) return;
  const hint = suggestName(unknownName, names);
  throw badUsage(`there is no option ${unknownName}${hint}; allowed: ${names.join(', ')}`);
}

/** @throws UserError if an option is not an integer from `min` to `max` */
export function requireInteger(name: string, value: unknown, min: number, max: number): void {
  if (typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max) return;
  const givenText = typeof value === 'string' ? JSON.stringify(value) : String(value);
  throw badUsage(`${name} is ${givenText}; allowed: a whole number from ${min} to ${max}`);
}

/** Returns the `folder` option, a path or file URL, as a path relative to the working directory. */
export function resolveFolder({ folder = '' }: { readonly folder?: string | URL | undefined }): string {
  const path = `${folder}`;
  return relative('', path.startsWith('file:') ? fileURLToPath(path) : path);
}

/** Converts the `seeds` option, a count or a `[first, last]` pair, to a range, or throws a `UserError`. */
export function parseSeeds(seeds: number | readonly [number, number] | undefined): SeedRange | undefined {
  if (seeds === undefined) return undefined;
  if (typeof seeds !== 'number' && !(Array.isArray(seeds) && seeds.length === 2))
    throw badUsage(
      `seeds is ${JSON.stringify(seeds)}; allowed: how many, such as 1000, or the first and the last, such as [1, 1000]`,
    );
  const [from, to] = typeof seeds === 'number' ? [1, seeds] : seeds;
  requireInteger('the first of seeds', from, 0, MAX_SEED);
  requireInteger('the last of seeds', to, from, MAX_SEED);
  return { from, to };
}
