import { cpSync, existsSync, lstatSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Act } from '../scenario/act.ts';

interface DiskCopy {
  readonly takenAtTick: number;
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
    // `disk.ticks` is the age of the disk: at the restart for a copy, and at the crash for an older one.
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

  /** Copies the named data folders, and labels the copy with the current tick. */
  take(takenAtTick: number, folderNames: readonly string[]): void {
    const folder = join(this.#runFolder, `copies.${takenAtTick}`);
    for (const name of folderNames)
      if (existsSync(join(this.#runFolder, name)))
        copyFolder(join(this.#runFolder, name), join(folder, name));
    const copies = [...this.#copies, { takenAtTick, folder }];
    for (const oldCopy of copies.slice(0, -MAX_COPIES))
      rmSync(oldCopy.folder, { recursive: true, force: true });
    this.#copies = copies.slice(-MAX_COPIES);
  }

  /**
   * Replaces the folder `targetName` with the copy of `sourceName` that was taken closest to `wantedTick`.
   * @returns false if there is no copy of that folder
   */
  restore(sourceName: string, wantedTick: number, targetName: string): boolean {
    const copies = this.#copies
      .filter(({ folder }) => existsSync(join(folder, sourceName)))
      .sort((a, b) => Math.abs(a.takenAtTick - wantedTick) - Math.abs(b.takenAtTick - wantedTick));
    const [nearest] = copies;
    if (nearest === undefined) return false;
    const path = join(this.#runFolder, targetName);
    rmSync(path, { recursive: true, force: true });
    copyFolder(join(nearest.folder, sourceName), path);
    return true;
  }
}

/** Copies a folder, except for the Unix socket that a node uses as a lock, which cannot be copied. */
function copyFolder(from: string, to: string): void {
  cpSync(from, to, { recursive: true, filter: (path) => !lstatSync(path).isSocket() });
}
