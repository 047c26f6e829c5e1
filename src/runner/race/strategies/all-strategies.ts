import { requireNamed } from '../play/steps.ts';
import { CACHES } from './caches.ts';
import { CUTS } from './cuts.ts';
import { LEAKS } from './leaks.ts';
import { PAIRS } from './pairs.ts';
import { RETRIES } from './retries.ts';
import type { Strategy } from './strategy.ts';

export const STRATEGIES: readonly Strategy[] = [PAIRS, RETRIES, CUTS, LEAKS, CACHES];

export function getStrategy(name: string): Strategy {
  return requireNamed(
    STRATEGIES.find((strategy) => strategy.name === name),
    'strategy',
  );
}
