import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';

const MEGABYTE = 1024 * 1024;
/** The young generation with which the shares of the heap were measured. */
const YOUNG_BYTES = 48 * MEGABYTE;

/**
 * Returns the size of the heap from which the limits of a node are derived. Data lives in the old generation, but
 * `heap_size_limit` includes the young one, which has up to 192 MB. V8 scales that to the old one,
 * unless a flag sets the size of the old one.
 */
export function getHeapBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ').replaceAll('_', '-');
  const readFlag = (name: string): number =>
    Number([...flags.matchAll(new RegExp(`-${name}[= ]"?([\\d.]+)`, 'g'))].at(-1)?.[1]);
  const memoryBytes = Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
  const oldBytes =
    (readFlag('max-old-space-size-percentage') / 100) * memoryBytes ||
    readFlag('max-old-space-size') * MEGABYTE ||
    Number.POSITIVE_INFINITY;
  return Math.min(getHeapStatistics().heap_size_limit, oldBytes + YOUNG_BYTES);
}
