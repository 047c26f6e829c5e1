import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { badInput } from '../../../base/os/user-error.ts';
import { findMax } from '../../../check/collections.ts';
import { WORKLOAD_NAMES } from '../../../scenario/maelstrom/call-workload.ts';

/** Returns the folder of the run that `maelstrom test` wrote last. */
export function findLatestRun(outFolder: string): string {
  const runs = WORKLOAD_NAMES.map((workload) => join(outFolder, workload))
    .filter((folder) => statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    .flatMap((folder) => readdirSync(folder).map((seed) => join(folder, seed)))
    .filter((folder) => existsSync(join(folder, 'result.json')));
  const getTime = (folder: string): number => statSync(join(folder, 'result.json')).mtimeMs;
  const latest = findMax(runs, (a, b) => getTime(a) - getTime(b));
  if (latest !== undefined) return latest;
  throw badInput(`${outFolder}: no run to show; run maelstrom test first, or name its folder with --out`);
}
