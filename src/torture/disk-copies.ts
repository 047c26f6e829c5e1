import { cpSync, existsSync, lstatSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Act } from '../scenario/act.ts';

interface DiskCopy {
  /** The tick at which the copy was taken. */
  readonly at: number;
  readonly folder: string;
}

/** Older copies are deleted beyond this many, because each holds the data of all nodes. */
const MAX_COPIES = 32;

/**
 * Returns the ticks at which to copy the disks, ascending. A scenario's acts (scripted steps) can restart a
 * host from an old disk or from a copy of another host's, and a copy of the right age must exist by then.
 */
export function planCopyTicks(acts: readonly Act[]): readonly number[] {
  const ticks = acts.flatMap((act) => {
    if (act.kind !== 'restart') return [];
    const { disk, at } = act;
    if (disk.kind === 'copied') return at - disk.ticks;
    return disk.kind === 'older' ? findStopTick(act, acts) - disk.ticks : [];
  });
  return [...new Set(ticks.map((at) => Math.max(0, at)))].sort((a, b) => a - b);
}

/**
 * Returns the tick at which a restart's hosts crashed, or the restart's own tick if there was no earlier
 * crash.
 */
function findStopTick({ hosts, at }: Extract<Act, { kind: 'restart' }>, acts: readonly Act[]): number {
  const selectorJson = JSON.stringify(hosts);
  const isCrashOfSameHosts = (act: Act): boolean => {
    if (act.kind !== 'crash') return false;
    return hosts.kind === 'chosen-by' ? act.number === hosts.act : JSON.stringify(act.hosts) === selectorJson;
  };
  const crash = acts.findLast((act) => act.at <= at && isCrashOfSameHosts(act));
  return crash?.at ?? at;
}

/**
 * Backups of the nodes' data folders, taken during a torture run so that a node can be restarted from stale
 * data.
 */
export class DiskCopies {
  readonly #runFolder: string;
  #copies: readonly DiskCopy[] = [];

  /** `runFolder` contains the nodes' data folders. The copies are stored there too. */
  constructor(runFolder: string) {
    this.#runFolder = runFolder;
  }

  /** Copies the named data folders, and labels the copy with the tick `at`. */
  take(at: number, folderNames: readonly string[]): void {
    const folder = join(this.#runFolder, `copies.${at}`);
    for (const name of folderNames)
      if (existsSync(join(this.#runFolder, name)))
        copyFolder(join(this.#runFolder, name), join(folder, name));
    const copies = [...this.#copies, { at, folder }];
    for (const oldCopy of copies.slice(0, -MAX_COPIES))
      rmSync(oldCopy.folder, { recursive: true, force: true });
    this.#copies = copies.slice(-MAX_COPIES);
  }

  /**
   * Replaces the folder `target` with the copy of folder `name` that was taken closest to tick `at`.
   * @returns false if there is no copy of that folder
   */
  restore(name: string, at: number, target: string): boolean {
    const copies = this.#copies
      .filter(({ folder }) => existsSync(join(folder, name)))
      .sort((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at));
    const [nearest] = copies;
    if (nearest === undefined) return false;
    const path = join(this.#runFolder, target);
    rmSync(path, { recursive: true, force: true });
    copyFolder(join(nearest.folder, name), path);
    return true;
  }
}

/** Copies a folder, except for the Unix socket that a node uses as a lock, which cannot be copied. */
function copyFolder(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
}
