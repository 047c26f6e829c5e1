import { cpSync, existsSync, lstatSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Act } from '../../sim/acts/act.ts';

/** The data folders of all nodes at one moment. */
interface Backup {
  readonly takenAtTick: number;
  readonly folder: string;
}

/** Older backups are deleted beyond this many. */
const MAX_BACKUPS = 32;

/**
 * Returns the ticks at which to back up the disks, ascending. A scenario's acts (scripted steps) can restart
 * a host from its own older disk or from another host's, and a backup of the right age must exist by then.
 */
export function planBackupTicks(acts: readonly Act[]): readonly number[] {
  const ticks = acts.flatMap((act) => {
    if (act.kind !== 'restart') return [];
    const { disk, at } = act;
    // `disk.ticks` is the disk's age: at the restart for another host's, at the crash for an older one.
    if (disk.kind === 'copied') return at - disk.ticks;
    return disk.kind === 'older' ? findCrashTick(act, acts) - disk.ticks : [];
  });
  return [...new Set(ticks.map((at) => Math.max(0, at)))].sort((a, b) => a - b);
}

/** Returns the tick at which a restart's hosts crashed, or the restart's own tick if they did not. */
function findCrashTick({ hosts, at }: Extract<Act, { kind: 'restart' }>, acts: readonly Act[]): number {
  const selectorJson = JSON.stringify(hosts);
  const isCrashOfSameHosts = (act: Act): boolean => {
    if (act.kind !== 'crash') return false;
    // `chosen-by` selects the hosts that an earlier act has picked, and names that act by its number.
    return hosts.kind === 'chosen-by' ? act.number === hosts.act : JSON.stringify(act.hosts) === selectorJson;
  };
  const crash = acts.findLast((act) => act.at <= at && isCrashOfSameHosts(act));
  return crash?.at ?? at;
}

/** Backups of the nodes' data folders in a torture run, so that a node can restart from stale data. */
export class DiskBackups {
  readonly #runFolder: string;
  #backups: readonly Backup[] = [];

  /** `runFolder` contains the nodes' data folders. The backups are stored there too. */
  constructor(runFolder: string) {
    this.#runFolder = runFolder;
  }

  /** Backs up the named data folders. */
  take(takenAtTick: number, folderNames: readonly string[]): void {
    const folder = join(this.#runFolder, `copies.${takenAtTick}`);
    for (const name of folderNames)
      if (existsSync(join(this.#runFolder, name)))
        copyFolder(join(this.#runFolder, name), join(folder, name));
    const backups = [...this.#backups, { takenAtTick, folder }];
    for (const oldBackup of backups.slice(0, -MAX_BACKUPS))
      rmSync(oldBackup.folder, { recursive: true, force: true });
    this.#backups = backups.slice(-MAX_BACKUPS);
  }

  /**
   * Replaces the folder `targetName` with the backup of `sourceName` that was taken closest to `wantedTick`.
   * @returns false if there is no backup of that folder
   */
  restore(sourceName: string, wantedTick: number, targetName: string): boolean {
    const backups = this.#backups
      .filter(({ folder }) => existsSync(join(folder, sourceName)))
      .sort((a, b) => Math.abs(a.takenAtTick - wantedTick) - Math.abs(b.takenAtTick - wantedTick));
    const [nearest] = backups;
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
