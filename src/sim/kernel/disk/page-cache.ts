import { Queue } from '../../../base/lib/queue.ts';
import type { Machine } from '../machine.ts';
import type { KernelProcess } from '../process.ts';
import { alters, type Change, type InodeId } from './change.ts';
import type { DiskLog } from './disk-log.ts';
import type { DiskReporter } from './disk-reporter.ts';
import { chooseSurvivors, getList, type Survivor } from './survivors.ts';

/** Whoever holds the bytes of a host's files. Both methods return entries for the disk's log, if it keeps any. */
export interface ByteHolder<C extends Change> {
  /** Called when these changes are sent to the disk. */
  writeBack(changes: readonly C[]): readonly unknown[];
  /** Called when they have become durable. */
  onDurable?(changes: readonly C[]): void;
  /** Called before a power failure, to add the changes that the holder finds only when it looks. */
  reportChanges?(): void;
  /** Called at a power failure. Of the changes that were not durable, all but these are lost. */
  keep(survivors: readonly Survivor<C>[]): readonly unknown[];
}

/**
 * How long Linux waits before it writes back metadata and contents without a sync. Source: Linux,
 * Documentation/admin-guide/ext4.rst (`commit`), and mm/page-writeback.c (`dirty_expire_interval`).
 */
const METADATA_DELAY_MS = 5000;
const CONTENTS_DELAY_MS = 30_000;

type CacheMachine = Pick<Machine, 'dice' | 'startTimer' | 'host' | 'monitor'>;

/** A change with its position among all changes of this boot. */
interface Numbered<C> {
  readonly number: number;
  readonly change: C;
}

/**
 * Tracks the changes to a host's files that are not durable yet: writes them back at a sync or after a while,
 * and lets the seed decide about the rest when the power fails. It holds no bytes. A kernel has at most one.
 */
export class PageCache<C extends Change> {
  readonly #machine: CacheMachine;
  readonly #disk: DiskLog;
  readonly #holder: ByteHolder<C>;
  readonly #reporter: DiskReporter<C> | undefined;
  #changeCount = 0;
  readonly #metadata: Numbered<C>[] = [];
  readonly #writes = new Map<InodeId, Numbered<C>[]>();
  /** The batches that are on their way to the disk. */
  readonly #inFlight = new Set<readonly Numbered<C>[]>();
  readonly #pendingTimers = new Set<'metadata' | 'contents'>();
  /** Whether a blocking sync is under way. What its caller does next has not happened yet, and is postponed. */
  #isBlocked = false;
  readonly #postponed = new Queue<() => void>();

  constructor(machine: CacheMachine, disk: DiskLog, holder: ByteHolder<C>, reporter?: DiskReporter<C>) {
    this.#reporter = reporter;
    this.#machine = machine;
    this.#disk = disk;
    this.#holder = holder;
    disk.onPowerFailure = (unsynced) => {
      // A host without power can start no timer, and writes nothing back.
      this.#pendingTimers.add('metadata').add('contents');
      holder.reportChanges?.();
      const changes = inOrder([...this.#inFlight, this.#metadata, ...this.#writes.values()].flat());
      const survivors =
        unsynced === 'lost' || disk.isStalled ? [] : chooseSurvivors(changes, machine.dice, disk);
      reporter?.reportPowerFailure(changes, survivors);
      return holder.keep(survivors);
    };
  }

  add(change: C): void {
    const report = this.#reporter?.inspect(change);
    this.#inTurn(() => {
      report?.();
      this.#changeCount += 1;
      if (change.kind === 'rename') this.#machine.monitor?.onRename(this.#machine.host);
      const isWrite = change.kind === 'write';
      (isWrite ? getList(this.#writes, change.inode) : this.#metadata).push({
        number: this.#changeCount,
        change,
      });
      this.#scheduleWriteBack(isWrite ? 'contents' : 'metadata');
    });
  }

  /**
   * Implements fsync(2): makes the writes to a file durable, and all metadata up to the last change of this
   * file or folder. `onDone` is called when the disk has answered, outside of any process.
   *
   * A sync that fails drops the writes: they stay readable, but no later sync stores them. Source: Rebello et
   * al., "Can applications recover from fsync failures?", USENIX ATC 2020.
   * @returns the error that the call ends with, which is known in advance
   */
  sync(inode: InodeId, onDone: () => void): 'EIO' | undefined {
    const error = this.#disk.syncError;
    this.#inTurn(() => this.#startSync(inode, error, onDone));
    return error;
  }

  /**
   * Like `sync`, for code that cannot wait and runs on at once. Its process is blocked, and its later changes
   * cannot reach the disk, until the sync has completed.
   */
  syncAndBlock(inode: InodeId, process: KernelProcess): 'EIO' | undefined {
    const error = this.#disk.syncError;
    const unblock = process.block();
    this.#inTurn(() => {
      this.#isBlocked = true;
      this.#startSync(inode, error, () => {
        this.#isBlocked = false;
        while (!this.#isBlocked && this.#postponed.first !== undefined) this.#postponed.shift()?.();
        unblock();
      });
    });
    return error;
  }

  /** Blocks a new process until the blocking syncs of its predecessor are over, since it sees what came after them. */
  admit(process: KernelProcess): void {
    if (this.#isBlocked) this.#postponed.push(process.block());
  }

  #inTurn(action: () => void): void {
    if (this.#isBlocked) this.#postponed.push(action);
    else action();
  }

  #startSync(inode: InodeId, error: 'EIO' | undefined, onDone: () => void): void {
    const writes = this.#writes.get(inode) ?? [];
    this.#writes.delete(inode);
    this.#reporter?.report('sync', inOrder(writes));
    if (error !== undefined) return this.#writeBack([], onDone);
    const metadataCount = this.#metadata.findLastIndex(({ change }) => alters(change, inode)) + 1;
    this.#writeBack([...this.#metadata.splice(0, metadataCount), ...writes], onDone);
  }

  #scheduleWriteBack(what: 'metadata' | 'contents'): void {
    if (this.#pendingTimers.has(what)) return;
    this.#pendingTimers.add(what);
    this.#machine.startTimer(what === 'metadata' ? METADATA_DELAY_MS : CONTENTS_DELAY_MS, () => {
      this.#pendingTimers.delete(what);
      const writes = what === 'contents' ? [...this.#writes.values()].flat() : [];
      if (what === 'contents') this.#writes.clear();
      const batch = [...this.#metadata.splice(0), ...writes];
      if (batch.length > 0) this.#writeBack(batch, () => {});
    });
  }

  /** Takes the unsynced writes that a change cuts off entirely. Once it is durable, they no longer matter. */
  #takeTruncatedWrites({ number, change }: Numbered<Change>): readonly Numbered<C>[] {
    const writes = this.#writes.get(change.inode);
    if (change.kind !== 'resize' || writes === undefined) return [];
    const isCutOff = (write: Numbered<Change>): boolean =>
      write.number < number && write.change.kind === 'write' && write.change.offset >= change.size;
    this.#writes.set(
      change.inode,
      writes.filter((write) => !isCutOff(write)),
    );
    return writes.filter(isCutOff);
  }

  #writeBack(due: readonly Numbered<C>[], onDone: () => void): void {
    // The last truncation of a file usually takes all writes, which keeps the earlier ones cheap.
    const batch = [...due, ...due.toReversed().flatMap((entry) => this.#takeTruncatedWrites(entry))];
    const changes = inOrder(batch);
    const reportDone = this.#machine.monitor?.onSync(this.#machine.host);
    this.#inFlight.add(batch);
    for (const entry of this.#holder.writeBack(changes)) this.#disk.save(entry);
    // Entries become durable in order, so this empty one completes after the above and all earlier batches.
    this.#disk.save(null, () => {
      this.#inFlight.delete(batch);
      this.#holder.onDurable?.(changes);
      this.#reporter?.report('durable', changes);
      reportDone?.();
      onDone();
    });
  }
}

function inOrder<C>(changes: readonly Numbered<C>[]): readonly C[] {
  return changes.toSorted((a, b) => a.number - b.number).map(({ change }) => change);
}
