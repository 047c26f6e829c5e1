/** Keeps the snapshots of this process within a bound on memory, and the folders that they roll back. */

import { availableParallelism, totalmem } from 'node:os';
import { reportNote } from '../../../../base/os/notes.ts';
import type { HostFolder } from '../host-folder.ts';
import type { InodeIds } from '../inode-ids.ts';
import type { TracedProgram } from '../traced-program.ts';
import type { Exchange } from './exchange.ts';

/** A host at one point of a run. */
export interface Snapshot {
  /** All that the host was asked until then. */
  readonly log: readonly Exchange[];
  /** Undefined if no program was alive. The log alone then serves until the host is needed again. */
  readonly program: SavedProgram | undefined;
  readonly sizeBytes: number;
}

export interface SavedProgram {
  readonly tracer: TracedProgram;
  /** The number of the snapshot in its tracer, and that of the program on its host. */
  readonly snapshotNumber: number;
  readonly programNumber: number;
  readonly folder: HostFolder;
  readonly inodeIds: InodeIds;
}

const MIB = 1024 * 1024;
/** Each snapshot also holds processes and descriptors. */
const MAX_SNAPSHOTS = 200;

/** All snapshots of this process with their owners, from the one that was used longest ago. */
const owners = new Map<Snapshot, HostSnapshots>();
/** The hosts of runs that have not ended, with what they need. */
export const users = new Set<{
  readonly base: Snapshot | undefined;
  readonly folder: HostFolder | undefined;
}>();

/** By default, half of the machine's memory is shared among one process for each core. */
function getMemoryLimit(): number {
  const megabytes = Number(process.env['ORRERY_SNAPSHOT_MB']);
  if (megabytes > 0) return megabytes * MIB;
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  return Math.min(4096 * MIB, memory / 2 / availableParallelism());
}

/** Drops the snapshots that were used longest ago, except those that a run is about to start from. */
export function limitSnapshots(): void {
  const limit = getMemoryLimit();
  let size = [...owners.keys()].reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  for (const [snapshot, owner] of owners) {
    if (size <= limit && owners.size <= MAX_SNAPSHOTS) return;
    if ([...users].some(({ base }) => base === snapshot)) continue;
    size -= snapshot.sizeBytes;
    owner.drop(snapshot);
  }
}

export function isFolderInUse(folder: HostFolder): boolean {
  return [...users].some((user) => user.folder === folder);
}

/** Removes a folder unless a run or a snapshot still needs it. */
export function releaseFolder(folder: HostFolder): void {
  if (!isFolderInUse(folder) && ![...owners.keys()].some(({ program }) => program?.folder === folder))
    folder.remove();
}

/** The snapshots of one host of a loaded scenario. */
export class HostSnapshots {
  readonly hostName: string;
  /** How many runs in a row have had a set-up of their own. */
  missCount = 0;
  /** False once saving after the set-up has destroyed a program. */
  savesLater = true;
  #hasGivenUp = false;
  #all: readonly Snapshot[] = [];

  constructor(hostName: string) {
    this.hostName = hostName;
  }

  get all(): readonly Snapshot[] {
    return this.#all;
  }

  get hasGivenUp(): boolean {
    return this.#hasGivenUp;
  }

  add(snapshot: Snapshot): void {
    this.#all = [...this.#all, snapshot];
    owners.set(snapshot, this);
  }

  markUsed(snapshot: Snapshot): void {
    if (owners.delete(snapshot)) owners.set(snapshot, this);
  }

  drop(snapshot: Snapshot): void {
    if (!owners.delete(snapshot)) return;
    this.#all = this.#all.filter((other) => other !== snapshot);
    const { program } = snapshot;
    if (program === undefined) return;
    program.tracer.dropSnapshot(program.snapshotNumber);
    releaseFolder(program.folder);
  }

  dropAll(): void {
    for (const snapshot of this.#all) this.drop(snapshot);
  }

  /** The note is no part of a run, whose trace must not depend on snapshots. */
  giveUp(reason: string): void {
    if (this.#hasGivenUp) return;
    this.#hasGivenUp = true;
    this.dropAll();
    reportNote(`note: every run starts ${this.hostName} from scratch, without a snapshot: ${reason}\n`);
  }
}
