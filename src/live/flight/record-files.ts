import { lstatSync, readdirSync, renameSync } from 'node:fs';
import { format, join, parse } from 'node:path';
import { compareText } from '../../lib/order.ts';

/** The record of one node of a cluster: `all-n1.rec` for `--flight all.rec`. */
export function formatRecordPath(flight: string, number: number): string {
  const { dir, name, ext } = parse(flight);
  return format({ dir, name: `${name}-n${number}`, ext });
}

/** The path to which the record of the previous incarnation is moved: `n1.before.rec` for `n1.rec`. */
function formatPreviousRecordPath(path: string): string {
  const { dir, name, ext } = parse(path);
  return format({ dir, name: `${name}.before`, ext });
}

/**
 * Moves an existing record away before the node writes a new one, since it shows what led to the end of the
 * previous incarnation.
 */
export function keepPreviousRecord(path: string): void {
  // Devices and pipes are not moved.
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() === true)
    renameSync(path, formatPreviousRecordPath(path));
}

/**
 * Finds the records of all nodes of a cluster, including former ones. @param flight the value of `cluster
 * --flight`
 */
export function findRecords(flight: string): readonly string[] {
  const { dir, name, ext } = parse(flight);
  const isRecord = (file: string): boolean => file.startsWith(`${name}-n`) && file.endsWith(ext);
  return readdirSync(dir === '' ? '.' : dir)
    .filter(isRecord)
    .sort(compareText)
    .map((file) => join(dir, file));
}
