import { assert, unreachable } from '../../../base/lib/assert.ts';
import type { RandomStream } from '../../../base/lib/random.ts';
import { type Ratio, threshold } from '../../../base/lib/ratio.ts';
import type { DiskFault } from '../../acts/host-controls.ts';
import type { AnyLogEntry } from '../../trace/kinds.ts';
import type { RandomStreams } from '../random-streams.ts';
import { DiskContent, type Recovery } from './disk-content.ts';

/**
 * A write that is scheduled to become durable at `durableAt`: either log entry `index`, or the snapshot that
 * replaces all entries before `index`.
 */
export interface DueWrite {
  readonly kind: 'entry' | 'snapshot';
  readonly index: number;
  readonly durableAt: number;
}

/** A write that is not durable yet. */
interface PendingWrite {
  readonly index: number;
  /** False if the disk was full for this write or an earlier pending one. Such writes wait for space. */
  hasSpace: boolean;
  /** When the write becomes durable, or `UNKNOWN_TICK` while it waits for a fault to end or for the next sync. */
  durableAt: number;
}

interface PendingEntry extends PendingWrite {
  readonly entry: AnyLogEntry;
}

interface PendingSnapshot extends PendingWrite {
  readonly entries: readonly AnyLogEntry[];
}

const UNKNOWN_TICK = -1;

/** Writing a snapshot takes as long as this many syncs of the log. */
const SYNCS_PER_SNAPSHOT = 4;

/**
 * Simulates a host's disk, including write latency and disk faults. It stores a log whose entries become
 * durable in index order, and a snapshot that replaces a prefix of the log.
 *
 * At most one log sync is in flight. A sync covers every entry appended up to the tick in which it starts;
 * later entries are batched into the next sync (group commit: DeWitt et al., "Implementation techniques for
 * main memory database systems", SIGMOD 1984).
 *
 * The disk schedules nothing itself. Its methods return the ticks at which writes should become durable, and
 * the simulator then calls `completeEntry` or `completeSnapshot`. After a fault or crash, that may be a no-op.
 *
 * The disk is running (possibly slowly), stalled or full. Independently, it can tear writes on a crash and
 * corrupt entries (bit rot). The `sound` fault clears all of this, but corrupt entries stay corrupt.
 */
export class HostDisk {
  /**
   * What the log stands for. A disk with files stores what it has accepted even when it is full, since the file system
   * refuses writes in advance. `files` are readable on any host, and of `real-files` the log has only the syncs.
   */
  holds: 'log' | 'files' | 'real-files' = 'log';
  #pendingRot: Ratio | undefined;
  /** How long a sync takes on a healthy disk. */
  readonly #normalSyncTicks: number;
  readonly #random: RandomStream;
  #content: DiskContent;
  /** The host's own content, set aside while the host runs from a copy of another disk. */
  #ownContent: DiskContent | undefined;
  #crashedAt = 0;
  #pendingEntries: PendingEntry[] = [];
  #pendingSnapshot: PendingSnapshot | undefined;
  /** When the current sync began. */
  #syncStartedAt = 0;
  #state: 'running' | 'stall' | 'full' = 'running';
  /** How long a sync takes at present. Greater than `#normalSyncTicks` on a slow disk. */
  #syncTicks: number;
  #tearsAtCrash = false;
  #failsSyncs = false;
  #hasFault = false;
  #isFull = false;
  /** Entries whose 32-bit random draw is below this value get corrupted. */
  #corruptionThreshold = 0;

  /**
   * @param normalSyncTicks how long a sync takes on a healthy disk; 0 means within the same tick
   * @param maxBackupAgeTicks the age of the oldest backup that `restoreBackup` may be asked for
   */
  constructor(random: RandomStreams, host: number, normalSyncTicks: number, maxBackupAgeTicks = 0) {
    assert(
      Number.isSafeInteger(normalSyncTicks) && normalSyncTicks >= 0,
      'invalid latency:',
      normalSyncTicks,
    );
    this.#random = random.openStream(`disk/n${host}/rot`);
    this.#content = new DiskContent(maxBackupAgeTicks);
    this.#normalSyncTicks = normalSyncTicks;
    this.#syncTicks = normalSyncTicks;
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  get isStalled(): boolean {
    return this.#state === 'stall';
  }

  get tearsAtCrash(): boolean {
    return this.#tearsAtCrash;
  }

  get failsSyncs(): boolean {
    return this.#failsSyncs;
  }

  /** Whether any fault has been applied since the disk was last sound. */
  get hasFault(): boolean {
    return this.#hasFault;
  }

  /** Starts writing an entry. Returns the tick at which it will be durable, or undefined if not yet known. */
  append(index: number, entry: AnyLogEntry, now: number): number | undefined {
    const expectedIndex = this.#content.nextIndex + this.#pendingEntries.length;
    assert(index === expectedIndex, 'the log does not continue with entry', index);
    const durableAt = this.#joinOrStartSync(now);
    const hasSpace = this.#state !== 'full' && this.#pendingEntries.at(-1)?.hasSpace !== false;
    this.#pendingEntries.push({ index, entry, hasSpace, durableAt });
    return durableAt === UNKNOWN_TICK ? undefined : durableAt;
  }

  /** Starts writing a snapshot. Returns the tick at which it will be durable, or undefined if not yet known. */
  snapshot(upTo: number, entries: readonly AnyLogEntry[], now: number): number | undefined {
    assert(this.#pendingSnapshot === undefined, 'a snapshot while another one is under way');
    assert(upTo <= this.#content.nextIndex, 'a snapshot must cover only durable entries, not up to', upTo);
    const durableAt = this.#state === 'running' ? now + SYNCS_PER_SNAPSHOT * this.#syncTicks : UNKNOWN_TICK;
    this.#pendingSnapshot = { index: upTo, entries, hasSpace: this.#state !== 'full', durableAt };
    return durableAt === UNKNOWN_TICK ? undefined : durableAt;
  }

  /**
   * Makes entry `index` durable if it is due.
   * @returns undefined if the entry is not due; otherwise the writes of the sync that starts next, if any
   */
  completeEntry(index: number, now: number): readonly DueWrite[] | undefined {
    const oldestWrite = this.#pendingEntries[0];
    if (oldestWrite === undefined || oldestWrite.index !== index || !isDue(oldestWrite, now))
      return undefined;
    this.#content.write(oldestWrite.entry, now);
    this.#pendingEntries.shift();
    const shouldStartSync = this.#state !== 'stall' && this.#pendingEntries[0]?.durableAt === UNKNOWN_TICK;
    return shouldStartSync ? this.#beginSync(now) : [];
  }

  /** Makes the pending snapshot for `upTo` durable if it is due, and returns whether it did. */
  completeSnapshot(upTo: number, now: number): boolean {
    const snapshot = this.#pendingSnapshot;
    if (snapshot === undefined || snapshot.index !== upTo || !isDue(snapshot, now)) return false;
    this.#content.writeSnapshot(upTo, snapshot.entries, now);
    this.#pendingSnapshot = undefined;
    return true;
  }

  /** Applies a disk fault. Returns the pending writes that it rescheduled, in order. */
  applyFault(fault: DiskFault, now: number): readonly DueWrite[] {
    this.#hasFault = fault.kind !== 'sound';
    switch (fault.kind) {
      case 'sound':
        this.#failsSyncs = false;
        this.#applyRot();
        this.#tearsAtCrash = false;
        this.#corruptionThreshold = 0;
        return this.#setState('running', this.#normalSyncTicks, now);
      case 'slow':
        assert(Number.isSafeInteger(fault.ticks) && fault.ticks >= 0, `not a delay: ${fault.ticks}`);
        return this.#setState('running', Math.max(this.#normalSyncTicks, fault.ticks), now);
      case 'stall':
      case 'full':
        return this.#setState(fault.kind, this.#normalSyncTicks, now);
      case 'torn':
        this.#tearsAtCrash = true;
        return [];
      case 'eio':
        this.#failsSyncs = true;
        return [];
      case 'spikes':
        return [];
      case 'rot':
        this.#applyRot();
        if (this.holds === 'real-files') this.#pendingRot = fault.ratio;
        else this.#corruptionThreshold = threshold(fault.ratio);
        return [];
      default:
        return unreachable(fault);
    }
  }

  /**
   * Handles a crash of the host. Writes that are due survive, even if the node was not yet notified; the rest
   * are lost. With the `torn` fault, the first pending entry and a pending snapshot are left half-written.
   * @param lastEntries are stored after the writes that are due
   */
  crash(now: number, lastEntries: readonly AnyLogEntry[] = []): void {
    let oldestWrite = this.#pendingEntries[0];
    while (oldestWrite !== undefined && isDue(oldestWrite, now)) {
      this.completeEntry(oldestWrite.index, now);
      oldestWrite = this.#pendingEntries[0];
    }
    if (this.#pendingSnapshot !== undefined) this.completeSnapshot(this.#pendingSnapshot.index, now);
    for (const entry of lastEntries) this.#content.write(entry, now);
    if (this.#tearsAtCrash && this.#pendingEntries[0]?.hasSpace === true) this.#content.tearLastEntry();
    if (this.#tearsAtCrash && this.#pendingSnapshot?.hasSpace === true) this.#content.tearSnapshot();
    this.#pendingEntries = [];
    this.#pendingSnapshot = undefined;
    this.#crashedAt = now;
    // If the host ran from a copy of another disk, it gets its own back.
    this.#content = this.#ownContent ?? this.#content;
    this.#ownContent = undefined;
  }

  /** Reads the disk at boot. See `DiskContent.recover`. */
  recover(salvageEntry?: (entry: AnyLogEntry) => AnyLogEntry): Recovery {
    this.#assertHostDown();
    this.#applyRot();
    return this.#content.recover(salvageEntry);
  }

  /** Returns the share of real files that has rotted since the last boot. */
  takeRot(): Ratio | undefined {
    const share = this.#pendingRot;
    this.#pendingRot = undefined;
    return share;
  }

  /** Replaces the disk with a blank one. The host must be down. */
  wipe(): void {
    this.#assertHostDown();
    this.#content = new DiskContent(this.#content.maxBackupAgeTicks);
  }

  /** Whether the disk keeps the history needed to restore backups. */
  get keepsBackups(): boolean {
    return this.#content.maxBackupAgeTicks > 0;
  }

  /** Restores a backup taken `ageTicks` before the host's last crash. */
  restoreBackup(ageTicks: number): void {
    this.#assertHostDown();
    assert(ageTicks <= this.#content.maxBackupAgeTicks, 'no backup is that old:', ageTicks);
    this.#applyRot();
    this.#content.rollBackTo(this.#crashedAt - ageTicks);
  }

  /** Switches to a copy of another disk, as of the end of `tick`, until this host next crashes. */
  useCopyOf(other: HostDisk, tick: number): void {
    this.#assertHostDown();
    this.#ownContent = this.#content;
    this.#content = other.#content.copyAt(tick);
  }

  /** Swaps the content of two disks. Their faults stay with the hosts, which must both be down. */
  swapWith(other: HostDisk): void {
    this.#assertHostDown();
    other.#assertHostDown();
    this.#applyRot();
    other.#applyRot();
    [this.#content, other.#content] = [other.#content, this.#content];
  }

  #assertHostDown(): void {
    assert(this.#pendingEntries.length === 0, 'the disk has pending writes, so its host is still up');
  }

  /** Rot is applied lazily: call this before the content is read or replaced, and before the rate changes. */
  #applyRot(): void {
    this.#content.corrupt(this.#random, this.#corruptionThreshold);
  }

  /**
   * Assigns an entry appended now to the sync that starts in this tick, and returns when that sync completes.
   * Returns `UNKNOWN_TICK` if the entry has to wait for a fault or an earlier sync.
   */
  #joinOrStartSync(now: number): number {
    const lastWrite = this.#pendingEntries.at(-1);
    if (this.#state !== 'running' || lastWrite?.durableAt === UNKNOWN_TICK) return UNKNOWN_TICK;
    // A sync from an earlier tick is still in flight.
    if (lastWrite !== undefined && this.#syncStartedAt !== now && this.#syncTicks > 0) return UNKNOWN_TICK;
    this.#syncStartedAt = now;
    // Entries become durable in order, even if the disk has become faster in between.
    return Math.max(now + this.#syncTicks, lastWrite?.durableAt ?? 0);
  }

  /** Starts a sync of all pending entries that are not waiting for space. */
  #beginSync(now: number): readonly DueWrite[] {
    this.#syncStartedAt = now;
    const durableAt = now + this.#syncTicks;
    const batch = this.#pendingEntries.filter((write) => write.hasSpace);
    for (const write of batch) write.durableAt = durableAt;
    return batch.map(({ index }) => ({ kind: 'entry', index, durableAt }));
  }

  /**
   * Changes the state and speed, and reschedules pending writes. Entries of the sync in flight complete no
   * later than if appended now; the others keep waiting for the next sync.
   */
  #setState(state: 'running' | 'stall' | 'full', syncTicks: number, now: number): readonly DueWrite[] {
    this.#isFull = state === 'full';
    this.#state = this.#isFull && this.holds !== 'log' ? 'running' : state;
    this.#syncTicks = syncTicks;
    const isSyncing = this.#pendingEntries.some(({ durableAt }) => durableAt !== UNKNOWN_TICK);
    const rescheduled: DueWrite[] = [];
    for (const write of this.#pendingEntries) {
      const waitsForNextSync = isSyncing && write.durableAt === UNKNOWN_TICK;
      const earliestTick = waitsForNextSync ? UNKNOWN_TICK : now + syncTicks;
      if (this.#reschedule(write, earliestTick))
        rescheduled.push({ kind: 'entry', index: write.index, durableAt: write.durableAt });
    }
    if (!isSyncing) this.#syncStartedAt = now;
    const snapshot = this.#pendingSnapshot;
    if (snapshot !== undefined && this.#reschedule(snapshot, now + SYNCS_PER_SNAPSHOT * syncTicks))
      rescheduled.push({ kind: 'snapshot', index: snapshot.index, durableAt: snapshot.durableAt });
    return rescheduled;
  }

  /** Updates `write.durableAt` for the current state. Returns true if the write needs a new event. */
  #reschedule(write: PendingWrite, earliestTick: number): boolean {
    if (this.#state === 'running') write.hasSpace = true;
    const previousTick = write.durableAt;
    const isBlocked = this.#state === 'stall' || !write.hasSpace || earliestTick === UNKNOWN_TICK;
    if (isBlocked) write.durableAt = UNKNOWN_TICK;
    else
      write.durableAt = previousTick === UNKNOWN_TICK ? earliestTick : Math.min(previousTick, earliestTick);
    return write.durableAt !== previousTick && write.durableAt !== UNKNOWN_TICK;
  }
}

function isDue(write: PendingWrite, now: number): boolean {
  return write.durableAt !== UNKNOWN_TICK && write.durableAt <= now;
}
