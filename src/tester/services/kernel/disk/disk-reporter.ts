/** Tells the observer of a run what the page cache does. Only a rescue changes the run. */

import type { DiskFact, DiskObserver, DroppedFile, LossCause } from '../../../../sim/trace/disk-event.ts';
import type { Machine } from '../machine.ts';
import { type ByteRange, type Change, type InodeId, isAppend, mergeRanges, type Write } from './change.ts';
import { getList, type Survivor } from './survivors.ts';

/** Shows what the disk model itself never sees: names and bytes. */
export interface FileInspector<C extends Change> {
  /** Returns the path that the changed file has now, or last had. */
  getPath(change: C): string;
  /** Hears of every change, also before they are followed, so it must not look at the files. */
  noteChange?(change: C): void;
  /** Returns the path that a file had before this rename. */
  getOldPath?(rename: C): string | undefined;
  /** Returns what a write has just written, with one Latin-1 character per byte. */
  readBytes(write: C & Write): string;
  /** Returns the lines of the code that is running. */
  readStack?(): readonly string[] | undefined;
}

export class DiskReporter<C extends Change> {
  readonly #machine: Pick<Machine, 'now' | 'host'>;
  readonly #observer: DiskObserver;
  readonly #files: FileInspector<C>;
  readonly #numbers = new WeakMap<Change, number>();
  #changeCount = 0;

  constructor(machine: Pick<Machine, 'now' | 'host'>, observer: DiskObserver, files: FileInspector<C>) {
    this.#machine = machine;
    this.#observer = observer;
    this.#files = files;
  }

  /** Looks at a change as soon as it is made, and returns the function that reports it when its time has come. */
  inspect(change: C): (() => void) | undefined {
    this.#files.noteChange?.(change);
    const fact = this.#observer.followsChanges ? this.#describe(change) : undefined;
    const stack = fact && this.#files.readStack?.();
    return fact && (() => this.#record({ ...fact, ...(stack && { stack }) }));
  }

  report(kind: 'sync' | 'durable', all: readonly C[]): void {
    const changes = all.flatMap((change) => this.#numbers.get(change) ?? []);
    if (changes.length > 0) this.#record({ kind, changes });
  }

  reportFailedSync(file: InodeId): void {
    this.#observer.onRefusal?.({ host: this.#machine.host, file });
  }

  /** Returns those of the unsynced changes that the observer wants to survive the power failure. */
  listRescued(unsynced: readonly C[]): readonly C[] {
    const { tick, files = [], isOfNames } = this.#observer.rescue ?? {};
    if (tick !== this.#machine.now) return [];
    const byPath = this.#groupByPath(unsynced);
    const named = files.flatMap(({ host, path }) => (host === this.#machine.host && byPath.get(path)) || []);
    if (isOfNames) return named.filter(({ kind }) => kind !== 'write');
    const inodes = new Set(named.map(({ inode }) => inode));
    return unsynced.filter(({ inode }) => inodes.has(inode));
  }

  /** @param causes has each change that is not durable, in order */
  reportPowerFailure(causes: ReadonlyMap<C, LossCause | undefined>, survivors: readonly Survivor<C>[]): void {
    const unsynced = [...causes.keys()];
    const survived = new Map<Change, readonly ByteRange[]>(
      survivors.map(({ change, ranges = [] }) => [change, ranges]),
    );
    const findCause = (change: C): LossCause | undefined => {
      const kept = survived.get(change);
      const isLost = !kept || (change.kind === 'write' && countBytes(kept) < change.length);
      return isLost ? causes.get(change) : undefined;
    };
    const undone = unsynced.filter((change) => change.kind !== 'write' && !survived.has(change));
    const ranks = new Map(undone.map((change, index) => [change, index + 1]));
    const files = [...this.#groupByPath(unsynced)].map(([path, changes]) => ({
      path,
      byteCount: countBytes(
        changes.flatMap((change) =>
          change.kind === 'write' ? subtract(change, survived.get(change) ?? []) : [],
        ),
      ),
      undone: nameUndone(changes.filter((change) => ranks.has(change))),
      undoneRank: changes.map((change) => ranks.get(change)).findLast(Boolean),
      cause: changes.map(findCause).find(Boolean) ?? findZeros(changes, survived),
    }));
    this.#record({
      kind: 'power-failure',
      dropped: files.filter(({ byteCount, undone }) => byteCount > 0 || undone),
      undone: undone.flatMap((change) => this.#numbers.get(change) ?? []),
      kept: [...survived].flatMap(([write, ranges]) =>
        ranges.map((range) => ({ change: this.#numbers.get(write) ?? 0, ...range })),
      ),
    });
  }

  /** A file that was renamed counts under its last name. */
  #groupByPath(changes: readonly C[]): ReadonlyMap<string, readonly C[]> {
    const named = changes.flatMap((change) =>
      change.kind === 'attributes' ? [] : { change, path: this.#files.getPath(change) },
    );
    const renamed = new Map(
      named.flatMap(({ change, path }) => (change.kind === 'rename' ? [[change.inode, path]] : [])),
    );
    const byPath = new Map<string, C[]>();
    for (const { change, path } of named) getList(byPath, renamed.get(change.inode) ?? path).push(change);
    return byPath;
  }

  #describe(change: C): DiskFact | undefined {
    this.#numbers.set(change, ++this.#changeCount);
    const locate = (): { change: number; file: InodeId; path: string } => ({
      change: this.#changeCount,
      file: change.inode,
      path: this.#files.getPath(change),
    });
    switch (change.kind) {
      case 'write': {
        const bytes = this.#files.readBytes(change as C & Write);
        const { offset, isShort, isMapped, oldSize } = change;
        return { kind: 'write', ...locate(), offset, bytes, isShort, isMapped, oldSize };
      }
      case 'resize':
        return { kind: 'resize', ...locate(), size: change.size };
      case 'rename':
        return { kind: 'rename', ...locate(), oldPath: this.#files.getOldPath?.(change) };
      case 'create':
      case 'unlink':
        return { kind: change.kind, ...locate() };
      default:
        return undefined;
    }
  }

  #record(fact: DiskFact): void {
    this.#observer.record({ ...fact, tick: this.#machine.now, host: this.#machine.host });
  }
}

/** A file that is about to be renamed may have its later name already, so a lost rename says more than a creation. */
function nameUndone(changes: readonly Change[]): DroppedFile['undone'] {
  const kinds = changes.flatMap(({ kind }) => (kind === 'write' ? [] : kind));
  return kinds.at(-1) === 'create' && kinds.includes('rename') ? 'rename' : kinds.at(-1);
}

/** Finds where the lost appends to one file read as zeros, since the file reaches beyond them. */
function findZeros(
  changes: readonly Change[],
  survived: ReadonlyMap<Change, readonly ByteRange[]>,
): LossCause | undefined {
  const writes = changes.filter((change) => change.kind === 'write');
  const last = mergeRanges(writes.flatMap((write) => survived.get(write) ?? [])).at(-1);
  if (last === undefined) return undefined;
  if (last.length === 0) return 'zeros';
  const gaps = writes.filter(isAppend).flatMap((write) => subtract(write, survived.get(write) ?? []));
  return gaps.some(({ offset, length }) => length > 0 && offset < last.offset) ? 'hole' : undefined;
}

/** Returns the gaps that the ascending `parts` leave in `whole`. */
function subtract(whole: ByteRange, parts: readonly ByteRange[]): readonly ByteRange[] {
  const starts = [whole.offset, ...parts.map(({ offset, length }) => offset + length)];
  return starts.map((offset, index) => ({
    offset,
    length: (parts[index]?.offset ?? whole.offset + whole.length) - offset,
  }));
}

function countBytes(ranges: readonly ByteRange[]): number {
  return mergeRanges(ranges).reduce((count, { length }) => count + length, 0);
}
