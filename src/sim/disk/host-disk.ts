import { assert, unreachable } from '../../lib/assert.ts';
import type { RandomStream } from '../../lib/random.ts';
import { threshold } from '../../lib/ratio.ts';
import type { DiskFault } from '../../scenario/faults/hosts/host-controls.ts';
import type { AnyLogEntry } from '../../trace/custom-protocol.ts';
import type { RandomStreams } from '../random-streams.ts';
import type { Recovery } from './disk-content.ts';
import { DiskContent } from './disk-content.ts';

/**
 * A write that becomes durable at a known tick: the entry `index`, or the snapshot that replaces all entries before
 * `index`.
 */
export interface DueWrite {
  readonly kind: 'entry' | 'snapshot';
  readonly index: number;
  readonly durableAt: number;
}

/** A write that is not durable yet. */
interface PendingWrite {
  readonly index: number;
  /** False for a write that found the disk full, and for all writes after it: they wait for space. */
  isOnDisk: boolean;
  /** The tick at which it becomes durable; UNKNOWN_TICK if that depends on a fault or an earlier sync. */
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
const SNAPSHOT_SYNCS = 4;

/**
 * The disk of one host: a log of entries, which become durable in order of index, and a snapshot that replaces the
 * beginning of the log once it is complete.
 *
 * Only one sync of the log is active at a time. It includes everything that was appended by the tick at which it
 * begins; later entries wait for the next sync, all together (group commit).
 *
 * The simulator schedules an event at each tick that `append`, `snapshot`, `sync` or `set` returns. At that tick,
 * `sync` or `syncSnapshot` says whether the write is durable now, and only then the node is notified. Events that a
 * later fault or a crash has made obsolete have no effect.
 *
 * A disk has one state (running, stalled or full, with a delay), and may have faults that take effect at a crash or
 * start (torn, rot) until the disk is sound again. Corrupt entries remain corrupt.
 * Source: DeWitt et al., "Implementation techniques for main memory database systems", SIGMOD 1984 (group commit).
 */
export class HostDisk {
  /** Ticks of a sync on a sound disk. */
  readonly #latency: number;
  readonly #random: RandomStream;
  #content: DiskContent;
  /** The host's own content, while a copy of another disk is in use. */
  #ownContent: DiskContent | undefined;
  /** When the host stopped last. */
  #stoppedAt = 0;
  #pending: PendingEntry[] = [];
  #snapshot: PendingSnapshot | undefined;
  /** When the current sync began. */
  #syncStartedAt = 0;
  #state: 'running' | 'stall' | 'full' = 'running';
  /** Ticks of a sync now, which is more than `#latency` on a slow disk. */
  #delay: number;
  #tearsAtCrash = false;
  /** Entries whose random number is below this become corrupt. */
  #corruptBelow = 0;

  /**
   * @param latency ticks until an entry is durable on a sound disk; 0: within the same tick
   * @param maxCopyAge how many ticks before a stop a copy may have been made
   */
  constructor(random: RandomStreams, host: number, latency: number, maxCopyAge = 0) {
    assert(Number.isSafeInteger(latency) && latency >= 0, `not the latency of a disk: ${latency}`);
    this.#random = random.openStream(`disk/n${host}/rot`);
    this.#content = new DiskContent(maxCopyAge);
    this.#latency = latency;
    this.#delay = latency;
  }

  get isFull(): boolean {
    return this.#state === 'full';
  }

  /** @returns the tick at which the entry becomes durable; undefined if it waits for a sync or for space */
  append(index: number, entry: AnyLogEntry, now: number): number | undefined {
    const expectedIndex = this.#content.nextIndex + this.#pending.length;
    assert(index === expectedIndex, 'the log does not continue with entry', index);
    const durableAt = this.#nextSync(now);
    const isOnDisk = this.#state !== 'full' && this.#pending.at(-1)?.isOnDisk !== false;
    this.#pending.push({ index, entry, isOnDisk, durableAt });
    return durableAt === UNKNOWN_TICK ? undefined : durableAt;
  }

  /** @returns the tick at which the snapshot becomes durable; undefined if that is unknown */
  snapshot(upTo: number, entries: readonly AnyLogEntry[], now: number): number | undefined {
    assert(this.#snapshot === undefined, 'a snapshot while another one is under way');
    assert(upTo <= this.#content.nextIndex, 'a snapshot of what is not durable, up to', upTo);
    const durableAt = this.#state === 'running' ? now + SNAPSHOT_SYNCS * this.#delay : UNKNOWN_TICK;
    this.#snapshot = { index: upTo, entries, isOnDisk: this.#state !== 'full', durableAt };
    return durableAt === UNKNOWN_TICK ? undefined : durableAt;
  }

  /**
   * Called at a tick at which the entry may become durable.
   * @returns undefined if it does not; otherwise the writes of the next sync, if one begins now
   */
  sync(index: number, now: number): readonly DueWrite[] | undefined {
    const oldestWrite = this.#pending[0];
    if (oldestWrite === undefined || oldestWrite.index !== index || !isDue(oldestWrite, now))
      return undefined;
    this.#content.write(oldestWrite.entry, now);
    this.#pending.shift();
    return this.#state === 'stall' || this.#pending[0]?.durableAt !== UNKNOWN_TICK
      ? []
      : this.#beginSync(now);
  }

  /**
   * Called at a tick at which the snapshot that replaces all entries before `upTo` may become durable.
   * @returns whether it does
   */
  syncSnapshot(upTo: number, now: number): boolean {
    const snapshot = this.#snapshot;
    if (snapshot === undefined || snapshot.index !== upTo || !isDue(snapshot, now)) return false;
    this.#content.writeSnapshot(upTo, snapshot.entries, now);
    this.#snapshot = undefined;
    return true;
  }

  /** Applies a fault from now on. @returns writes that become durable at another tick than before, in order */
  set(fault: DiskFault, now: number): readonly DueWrite[] {
    switch (fault.kind) {
      case 'sound':
        this.#content.corrupt(this.#random, this.#corruptBelow);
        this.#tearsAtCrash = false;
        this.#corruptBelow = 0;
        return this.#setState('running', this.#latency, now);
      case 'slow':
        assert(Number.isSafeInteger(fault.ticks) && fault.ticks >= 0, `not a delay: ${fault.ticks}`);
        return this.#setState('running', Math.max(this.#latency, fault.ticks), now);
      case 'stall':
      case 'full':
        return this.#setState(fault.kind, this.#latency, now);
      case 'torn':
        this.#tearsAtCrash = true;
        return [];
      case 'rot':
        this.#content.corrupt(this.#random, this.#corruptBelow);
        this.#corruptBelow = threshold(fault.ratio);
        return [];
      default:
        return unreachable(fault);
    }
  }

  /**
   * The host stops. Durable entries remain, even if the node was not notified; pending ones are lost, but a
   * torn disk keeps half of the first pending entry and of a pending snapshot.
   */
  crash(now: number): void {
    for (let first = this.#pending[0]; first !== undefined && isDue(first, now); first = this.#pending[0])
      this.sync(first.index, now);
    if (this.#snapshot !== undefined) this.syncSnapshot(this.#snapshot.index, now);
    if (this.#tearsAtCrash && this.#pending[0]?.isOnDisk === true) this.#content.tear();
    if (this.#tearsAtCrash && this.#snapshot?.isOnDisk === true) this.#content.tearSnapshot();
    this.#pending = [];
    this.#snapshot = undefined;
    this.#stoppedAt = now;
    this.#content = this.#ownContent ?? this.#content;
    this.#ownContent = undefined;
  }

  /** Reads the disk for the next start. A disk without writes has no entries and no damage. */
  recover(unreadable?: (entry: AnyLogEntry) => AnyLogEntry): Recovery {
    assert(this.#pending.length === 0, 'a host that is up does not recover');
    this.#content.corrupt(this.#random, this.#corruptBelow);
    return this.#content.recover(unreadable);
  }

  /** Replaces the disk by a new one. The host must be down. */
  wipe(): void {
    assert(this.#pending.length === 0, 'the disk of a host that is up cannot be taken out');
    this.#content = new DiskContent(this.#content.maxCopyAge);
  }

  /** Whether copies of the disk may be restored. */
  get keepsCopies(): boolean {
    return this.#content.maxCopyAge > 0;
  }

  /** Restores a copy that was made this many ticks before the host stopped. */
  restoreCopy(age: number): void {
    assert(this.#pending.length === 0, 'the disk of a host that is up cannot be replaced');
    assert(age <= this.#content.maxCopyAge, 'no copy was made so long ago:', age);
    this.#content.corrupt(this.#random, this.#corruptBelow);
    this.#content.restoreCopy(this.#stoppedAt - age);
  }

  /** Uses a copy of another disk's durable content, made at the end of this tick, until the host stops. */
  useCopyOf(other: HostDisk, tick: number): void {
    assert(this.#pending.length === 0, 'the disk of a host that is up cannot be replaced');
    this.#ownContent = this.#content;
    this.#content = other.#content.copyAt(tick);
  }

  /** Swaps the content of two disks. Their faults stay with the hosts, which must both be down. */
  swapWith(other: HostDisk): void {
    assert(
      this.#pending.length === 0 && other.#pending.length === 0,
      'the disk of a host that is up cannot be taken out',
    );
    this.#content.corrupt(this.#random, this.#corruptBelow);
    other.#content.corrupt(other.#random, other.#corruptBelow);
    const ownContent = this.#content;
    this.#content = other.#content;
    other.#content = ownContent;
  }

  /**
   * When an entry that is appended now becomes durable, if that is known: with the sync that begins at this
   * tick.
   */
  #nextSync(now: number): number {
    const last = this.#pending.at(-1);
    if (this.#state !== 'running' || last?.durableAt === UNKNOWN_TICK) return UNKNOWN_TICK;
    if (last !== undefined && this.#syncStartedAt !== now && this.#delay > 0) return UNKNOWN_TICK;
    this.#syncStartedAt = now;
    return Math.max(now + this.#delay, last?.durableAt ?? 0);
  }

  /** Begins a sync of all entries that found space on the disk. */
  #beginSync(now: number): readonly DueWrite[] {
    this.#syncStartedAt = now;
    const durableAt = now + this.#delay;
    const synced = this.#pending.filter((write) => write.isOnDisk);
    for (const write of synced) write.durableAt = durableAt;
    return synced.map(({ index }) => ({ kind: 'entry', index, durableAt }));
  }

  /**
   * Changes the state, and reschedules pending writes: those of the present sync as if they were appended now, the
   * others with the sync after it.
   */
  #setState(state: 'running' | 'stall' | 'full', delay: number, now: number): readonly DueWrite[] {
    this.#state = state;
    this.#delay = delay;
    const isSyncing = this.#pending.some(({ durableAt }) => durableAt !== UNKNOWN_TICK);
    const rescheduled: DueWrite[] = [];
    for (const write of this.#pending) {
      const earliestTick = isSyncing && write.durableAt === UNKNOWN_TICK ? UNKNOWN_TICK : now + delay;
      if (this.#reschedule(write, earliestTick))
        rescheduled.push({ kind: 'entry', index: write.index, durableAt: write.durableAt });
    }
    if (!isSyncing) this.#syncStartedAt = now;
    const snapshot = this.#snapshot;
    if (snapshot !== undefined && this.#reschedule(snapshot, now + SNAPSHOT_SYNCS * delay))
      rescheduled.push({ kind: 'snapshot', index: snapshot.index, durableAt: snapshot.durableAt });
    return rescheduled;
  }

  /** @returns whether the write becomes durable at another tick than before */
  #reschedule(write: PendingWrite, earliestTick: number): boolean {
    if (this.#state === 'running') write.isOnDisk = true;
    const previousTick = write.durableAt;
    const isBlocked = this.#state === 'stall' || !write.isOnDisk || earliestTick === UNKNOWN_TICK;
    if (isBlocked) write.durableAt = UNKNOWN_TICK;
    else
      write.durableAt = previousTick === UNKNOWN_TICK ? earliestTick : Math.min(previousTick, earliestTick);
    return write.durableAt !== previousTick && write.durableAt !== UNKNOWN_TICK;
  }
}

function isDue(pending: PendingWrite, now: number): boolean {
  return pending.durableAt !== UNKNOWN_TICK && pending.durableAt <= now;
}
