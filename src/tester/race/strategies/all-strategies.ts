import { requireNamed } from '../play/steps.ts';
import { BURSTS } from './bursts.ts';
import { CACHES } from './caches.ts';
import { CUTS } from './cuts.ts';
import { EDITS } from './edits.ts';
import { JOB_CUTS } from './job-cuts.ts';
import { JOB_HOSTS } from './job-hosts.ts';
import { JOB_PAIRS } from './job-pairs.ts';
import { LEAKS } from './leaks.ts';
import { ORDERS } from './orders.ts';
import { PAIRS } from './pairs.ts';
import { RETRIES } from './retries.ts';
import type { Strategy } from './strategy.ts';

export const STRATEGIES: readonly Strategy[] = [
  PAIRS,
  RETRIES,
  CUTS,
  LEAKS,
  CACHES,
  EDITS,
  ORDERS,
  BURSTS,
  JOB_HOSTS,
  JOB_PAIRS,
  JOB_CUTS,
];

export function getStrategy(name: string): Strategy {
  return requireNamed(
    STRATEGIES.find((strategy) => strategy.name === name),
    'strategy',
  );
}
