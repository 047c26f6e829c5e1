import type { ByteRange, InodeId, SyncScope } from '../kernel/disk/change.ts';
import { DiskReporter } from '../kernel/disk/disk-reporter.ts';
import { type ByteHolder, PageCache } from '../kernel/disk/page-cache.ts';
import { getList, type Survivor } from '../kernel/disk/survivors.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { MappingWatch } from './inspect/mapping-watch.ts';
import { MAX_MAPPED_BYTES, MappedFile } from './mapped-file.ts';
import type { ServerFiles, ServerProgram } from './server-program.ts';
import { type ContentChange, changesContent, type FileChange, type NameChange } from './undo-log.ts';

/** How often writes through mappings are looked for, so that they are written back without a sync too. */
const MAPPING_SCAN_MS = 5000;
/** The entry in the disk's log by which the next boot learns that the model had given up a mapping. */
const SPARED_MAPPING = 'spared a mapping';

const disks = new WeakMap<Kernel, CommandDisk>();

/** Returns the disk of a kernel's commands. It outlives each of their processes. */
export function getCommandDisk(kernel: Kernel, program: ServerProgram): CommandDisk {
  return disks.getOrInsertComputed(kernel, () => new CommandDisk(kernel, program));
}

/**
 * Connects the real files of a host to the kernel's disk model. The files always hold what the program has
 * written. When the power fails, the changes that the model does not keep are undone.
 */
export class CommandDisk implements ByteHolder<FileChange> {
  readonly mappingWatch: MappingWatch | undefined;
  readonly #kernel: Kernel;
  readonly #files: ServerFiles;
  readonly #cache: PageCache<FileChange>;
  /** The changes that are not durable, in order. */
  readonly #pending = new Set<FileChange>();
  /** How many of those alter each file or folder. */
  readonly #pendingCounts = new Map<InodeId, number>();
  /** The changes to each file, from the first one that is not durable. */
  readonly #contents = new Map<InodeId, ContentChange[]>();
  /** The files that have had a writable shared mapping in this boot. */
  readonly #mapped = new Map<number, MappedFile>();
  readonly #tooLarge = new Set<number>();

  constructor(kernel: Kernel, program: ServerProgram) {
    this.#kernel = kernel;
    this.#files = program.files;
    const observer = kernel.observer?.disks;
    const inspector = program.inspectFiles();
    if (observer?.readsMappings)
      this.mappingWatch = new MappingWatch(kernel, observer, inspector, this.#mapped);
    this.#cache = new PageCache(
      kernel,
      kernel.disk,
      this,
      observer && new DiskReporter(kernel, observer, inspector),
    );
    if (kernel.disk.saved.includes(SPARED_MAPPING))
      kernel.recordOnce({
        kind: 'not-simulated',
        isLenient: true,
        text: `a power failure loses no write through the mapping of a file with more than ${MAX_MAPPED_BYTES / 2 ** 20} MiB of data; test with less data`,
      });
  }

  add(change: FileChange): void {
    if (changesContent(change)) this.#mapped.get(Number(change.inode))?.follow(change);
    this.#log(change);
  }

  /** Call this when a file has got a writable shared mapping, before the program can use it. */
  addMapping(inode: number): void {
    if (this.#mapped.has(inode) || this.#tooLarge.has(inode)) return;
    this.#mapped.set(inode, new MappedFile(inode, this.#files));
    this.#findMappedWrites(inode);
    const scan = (): void => {
      this.#logMappedWrites(inode);
      if (this.#mapped.has(inode)) this.#kernel.startTimer(MAPPING_SCAN_MS, scan);
    };
    this.#kernel.startTimer(MAPPING_SCAN_MS, scan);
  }

  #findMappedWrites(inode: number): readonly ContentChange[] {
    const writes = this.#mapped.get(inode)?.findWrites();
    if (writes === undefined && this.#mapped.delete(inode)) this.#tooLarge.add(inode);
    return writes ?? [];
  }

  /** @param inode 0 for all files */
  #logMappedWrites(inode: number): void {
    for (const id of inode === 0 ? this.#mapped.keys() : [inode])
      for (const write of this.#findMappedWrites(id)) this.#log(write);
  }

  #log(change: FileChange): void {
    this.#pending.add(change);
    this.#count(change, 1);
    if (changesContent(change)) getList(this.#contents, change.inode).push(change);
    this.#cache.add(change);
  }

  /** Makes the changes to a file or folder durable, or all changes if `inode` is 0. With none it ends at once. */
  sync(inode: number, scope: SyncScope, onDone: (error: 'EIO' | undefined) => void): void {
    this.#logMappedWrites(inode);
    const inodes =
      inode === 0 ? [...this.#pendingCounts.keys()] : [inode].filter((id) => this.#pendingCounts.has(id));
    if (inodes.length === 0) return onDone(undefined);
    let remaining = inodes.length;
    for (const id of inodes) {
      const error = this.#cache.sync(id, scope, () => {
        remaining -= 1;
        if (remaining === 0) onDone(error);
      });
    }
  }

  reportChanges(): void {
    this.#logMappedWrites(0);
  }

  writeBack(): readonly unknown[] {
    return [];
  }

  onDurable(changes: readonly FileChange[]): void {
    for (const change of changes) {
      this.#pending.delete(change);
      this.#count(change, -1);
    }
    for (const inode of new Set(changes.map((change) => change.inode))) {
      const all = this.#contents.get(inode) ?? [];
      const firstPending = all.findIndex((change) => this.#pending.has(change));
      if (firstPending < 0) this.#contents.delete(inode);
      else all.splice(0, firstPending);
    }
  }

  keep(survivors: readonly Survivor<FileChange>[]): readonly unknown[] {
    const survived = new Map(survivors.map(({ change, ranges }) => [change, ranges ?? []]));
    const findSurviving = (change: ContentChange): readonly ByteRange[] | undefined => {
      if (this.#pending.has(change)) return survived.get(change);
      return change.kind === 'write' ? [change] : [];
    };
    this.#files.losePower({
      files: [...this.#contents].map(([inode, changes]) => [
        Number(inode),
        changes.map((change) => ({ change, surviving: findSurviving(change) })),
      ]),
      names: [...this.#pending].filter(
        (change): change is NameChange => !changesContent(change) && !survived.has(change),
      ),
    });
    return this.#tooLarge.size > 0 ? [SPARED_MAPPING] : [];
  }

  #count(change: FileChange, step: 1 | -1): void {
    const folders = [
      ...('folder' in change ? [change.folder] : []),
      ...('toFolder' in change ? [change.toFolder] : []),
    ];
    for (const inode of [change.inode, ...folders]) {
      const count = (this.#pendingCounts.get(inode) ?? 0) + step;
      if (count === 0) this.#pendingCounts.delete(inode);
      else this.#pendingCounts.set(inode, count);
    }
  }
}
