import { formatCount } from '../../../base/lib/words.ts';
import { NODE_WORDING, type Wording } from '../../../sim/trace/format/wording.ts';
import type { ShrinkResult } from '../../shrink/shrink.ts';

type Size = ShrinkResult['after'];

/**
 * Formats the result of shrinking, which reduces a failing scenario to a smaller one that still fails: the
 * sizes before and after, and the number of runs that it took.
 */
export function formatShrunk(
  { before, after, runs, isMinimal }: ShrinkResult,
  wording: Wording,
): readonly string[] {
  return [
    `  before  ${formatSize(before, wording)}`,
    `  after   ${formatSize(after, wording)}`,
    `  ${formatCount(runs, 'run')}; ${isMinimal ? 'the failure needs every remaining fault and operation' : 'may not be minimal'}`,
  ];
}

/** Formats a scenario's size, such as `3 hosts, 1 fault, 2 operations, 50 ticks`. */
export function formatSize(
  { hosts, faults, operations, clients, ticks }: Size,
  wording = NODE_WORDING,
): string {
  const clientsSuffix = clients === 0 ? '' : ` of ${formatCount(clients, 'client')}`;
  return [
    formatCount(hosts, 'host'),
    formatCount(faults, 'fault'),
    `${formatCount(operations, 'operation')}${clientsSuffix}`,
    wording.duration(ticks),
  ].join(', ');
}
