import { lstatSync, readdirSync, renameSync } from 'node:fs';
import { format, join, parse } from 'node:path';
import { compareText } from '../../lib/order.ts';

/** Returns the path of one worker's flight record: `all-n1.rec` for `cluster --flight all.rec`. */
export function getRecordPath(flightPath: string, workerNumber: number): string {
  const { dir, name, ext } = parse(flightPath);
  return format({ dir, name: `${name}-n${workerNumber}`, ext });
}

/** Returns where the previous run's record is kept: `n1.before.rec` for `n1.rec`. */
function formatPreviousRecordPath(path: string): string {
  const { dir, name, ext } = parse(path);
  return format({ dir, name: `${name}.before`, ext });
}

/**
 * Renames an existing flight record before a restarted node overwrites it, because it shows why the last run
 * ended.
 */
export function keepPreviousRecord(path: string): void {
  // Leave devices and pipes alone.
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() === true)
    renameSync(path, formatPreviousRecordPath(path));
}

/**
 * Lists the flight records of all nodes of a cluster, including those of earlier runs.
 * @param flightPath the value of `cluster --flight`
 */
export function findRecordPaths(flightPath: string): readonly string[] {
  const { dir, name, ext } = parse(flightPath);
  const isRecord = (file: string): boolean => file.startsWith(`${name}-n`) && file.endsWith(ext);
  return readdirSync(dir === '' ? '.' : dir)
    .filter(isRecord)
    .sort(compareText)
    .map((file) => join(dir, file));
}
