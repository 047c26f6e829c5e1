/** Names and finds the files of flight records: all inputs of one run of a node, kept for replay. */
import { lstatSync, readdirSync, renameSync } from 'node:fs';
import { format, join, parse } from 'node:path';
import { compareText } from '../../../base/lib/order.ts';

/** Returns the record path of a cluster's nth node process: `all-n1.rec` for the base path `all.rec`. */
export function getRecordPath(basePath: string, workerNumber: number): string {
  const { dir, name, ext } = parse(basePath);
  return format({ dir, name: `${name}-n${workerNumber}`, ext });
}

/** Renames `n1.rec` to `n1.before.rec` before a restart overwrites it: it shows why the last run ended. */
export function keepPreviousRecord(path: string): void {
  // Leave devices and pipes alone.
  if (lstatSync(path, { throwIfNoEntry: false })?.isFile() !== true) return;
  const { dir, name, ext } = parse(path);
  renameSync(path, format({ dir, name: `${name}.before`, ext }));
}

/** Lists the records of all nodes of a cluster, including earlier runs. `basePath` is `cluster --flight`. */
export function findRecordPaths(basePath: string): readonly string[] {
  const { dir, name, ext } = parse(basePath);
  const isRecord = (file: string): boolean => file.startsWith(`${name}-n`) && file.endsWith(ext);
  return readdirSync(dir === '' ? '.' : dir)
    .filter(isRecord)
    .sort(compareText)
    .map((file) => join(dir, file));
}
