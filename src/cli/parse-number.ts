/** Parsers for numeric flag values. They throw a `UserError` that names the flag. */

import { availableParallelism } from 'node:os';
import { MAX_SEED } from '../base/lib/random.ts';
import { parseInteger } from '../base/os/parse-number.ts';
import { badUsage } from '../base/os/user-error.ts';
import { MAX_WORKERS } from '../runner/search/sweep/bounds.ts';

const MAX_NODE_ID = 2 ** 31 - 1;

/** Parses a seed. A number too large to represent exactly is rejected, not rounded. */
export function parseSeed(text: string, flag = '--seed'): number {
  return parseInteger(text, flag, 0, MAX_SEED);
}

export function parseNodeId(text: string, flag: string): number {
  return parseInteger(text, flag, 1, MAX_NODE_ID);
}

/** Parses `--workers`, which defaults to one per core. */
export function parseWorkerCount(text: string | undefined, queue?: string): number {
  if (queue !== undefined && text !== undefined)
    throw badUsage('--workers has no effect with --queue; pass it to the worker command instead');
  return text === undefined ? availableParallelism() : parseInteger(text, '--workers', 1, MAX_WORKERS);
}
