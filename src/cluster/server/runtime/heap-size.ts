import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';

const MEGABYTE = 1024 * 1024;
/** The young generation with which the shares of the heap were measured. */
const YOUNG_BYTES = 48 * MEGABYTE;
/** The heap that an empty node needs. */
const BASE_HEAP_BYTES = 64 * MEGABYTE;
/** Garbage from reading the log, which V8 may move to the old generation at once. The process ends if it does not fit. */
const RECOVERY_BYTES = 16 * MEGABYTE;
/**
 * The fraction of the remaining memory available for data. The rest is for handovers, listings, pending
 * requests and uncollected garbage.
 */
const DATA_SHARE = 0.5;
const MIN_SHARE_BYTES = MEGABYTE;

/** Returns the memory of the machine, or the limit of the container if that is lower. */
export function getMachineBytes(): number {
  // Without a limit, Node reports 0.
  return Math.min(totalmem(), process.constrainedMemory() || Number.POSITIVE_INFINITY);
}

/** Returns how much data fits into a heap, or a whole process, of this size. */
export function getDataShare(bytes: number): number {
  return Math.max(MIN_SHARE_BYTES, Math.floor(DATA_SHARE * (bytes - BASE_HEAP_BYTES - RECOVERY_BYTES)));
}

/** Returns the limit for the data that stays in the heap, which is also the default of `--max-memory`. */
export function getHeapShare(): number {
  return getDataShare(getHeapBytes());
}

/** Returns whether all data would fit into the heap, including its young generation. */
export function fitsWholeHeap(dataBytes: number): boolean {
  return dataBytes <= getDataShare(getHeapStatistics().heap_size_limit + RECOVERY_BYTES);
}

/**
 * Returns the size of the heap from which the limits of a node are derived. Data lives in the old generation, but
 * `heap_size_limit` includes the young one, which has up to 192 MB. V8 scales that to the old one,
 * unless a flag sets the size of the old one.
 */
export function getHeapBytes(): number {
  const flags = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ').replaceAll('_', '-');
  const readFlag = (name: string): number =>
    Number([...flags.matchAll(new RegExp(`-${name}[= ]"?([\\d.]+)`, 'g'))].at(-1)?.[1]);
  const oldBytes =
    (readFlag('max-old-space-size-percentage') / 100) * getMachineBytes() ||
    readFlag('max-old-space-size') * MEGABYTE ||
    Number.POSITIVE_INFINITY;
  return Math.min(getHeapStatistics().heap_size_limit, oldBytes + YOUNG_BYTES);
}
