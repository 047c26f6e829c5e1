import { nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { DiskFault } from '../../../../src/sim/acts/host-controls.ts';
import { type DueWrite, HostDisk } from '../../../../src/sim/world/disk/host-disk.ts';
import { RandomStreams } from '../../../../src/sim/world/random-streams.ts';
import type { NodeAcknowledgement } from '../../../../src/store/node/durability/write-ahead-log.ts';
import { WriteAheadLog } from '../../../../src/store/node/durability/write-ahead-log.ts';
import { type LogEntry, lostEntry, type RecoveredLog } from '../../../../src/store/node/log-entry.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import { EMPTY_LOG } from '../empty-log.ts';
import { RecordedEffects, sends } from '../recorded-effects.ts';

const SETTINGS = { ...DRILL, snapshotAfterEntries: 3 };

/** A write-ahead log on a simulated disk. Each entry is acknowledged with a message of its own. */
export class LogNode {
  readonly disk: HostDisk;
  now = 0;
  /** Indexes of the acknowledged entries, over all incarnations. */
  readonly acknowledged: number[] = [];
  /** All entries that may have reached the disk, in order. A crash removes those that were lost. */
  written: LogEntry[] = [];
  snapshots = 0;
  #log = new WriteAheadLog(EMPTY_LOG, SETTINGS);
  readonly #effects = new RecordedEffects();
  #dueWrites: DueWrite[] = [];

  constructor(latency: number) {
    this.disk = new HostDisk(new RandomStreams(1), 1, latency);
  }

  append(entry: LogEntry): void {
    const message: NodeAcknowledgement['message'] = {
      kind: 'stored',
      request: requestId(this.written.length),
    };
    this.written.push(entry);
    this.#log.append(entry, this.#effects);
    this.#log.sendWhenDurable({ to: nodeId(2), message }, this.#effects);
    this.#settle();
  }

  set(fault: DiskFault): void {
    this.#dueWrites.push(...this.disk.applyFault(fault, this.now));
    this.#settle();
  }

  run(ticks: number): void {
    for (let n = 0; n < ticks; n += 1) {
      this.now += 1;
      this.#settle();
    }
  }

  /**
   * Loses power and restarts.
   * @returns the log that is found
   */
  restart(): RecoveredLog {
    this.disk.crash(this.now);
    this.#dueWrites = [];
    this.#effects.take();
    const found = this.disk.recover((entry) => lostEntry(entry as LogEntry)) as RecoveredLog;
    this.#log = new WriteAheadLog(found, SETTINGS);
    this.written.length = found.nextIndex;
    return found;
  }

  #settle(): void {
    this.#applyEffects();
    for (let due = this.#takeDue(); due !== undefined; due = this.#takeDue()) {
      this.#completeWrite(due);
      this.#applyEffects();
    }
  }

  #takeDue(): DueWrite | undefined {
    const at = this.#dueWrites.findIndex((due) => due.durableAt === this.now);
    return at === -1 ? undefined : this.#dueWrites.splice(at, 1)[0];
  }

  #completeWrite({ kind, index }: DueWrite): void {
    if (kind === 'snapshot') {
      if (!this.disk.completeSnapshot(index, this.now)) return;
      this.snapshots += 1;
      this.#log.markSnapshotDurable(index, this.#effects);
      return;
    }
    const next = this.disk.completeEntry(index, this.now);
    if (next === undefined) return;
    this.#dueWrites.push(...next);
    this.#log.markDurable(index, this.#effects);
  }

  #applyEffects(): void {
    const asked = this.#effects.take();
    for (const { message } of sends(asked))
      if (message.kind === 'stored') this.acknowledged.push(message.request);
    for (const effect of asked) {
      const due =
        effect.kind === 'append' || effect.kind === 'snapshot' ? this.#beginWrite(effect) : undefined;
      if (due !== undefined) this.#dueWrites.push(due);
    }
  }

  #beginWrite(effect: Parameters<typeof isAppend>[0]): DueWrite | undefined {
    const index = isAppend(effect) ? effect.index : effect.upTo;
    const durableAt = isAppend(effect)
      ? this.disk.append(index, effect.entry, this.now)
      : this.disk.snapshot(index, effect.entries, this.now);
    return durableAt === undefined
      ? undefined
      : { kind: isAppend(effect) ? 'entry' : 'snapshot', index, durableAt };
  }
}

type Append = { readonly kind: 'append'; readonly index: number; readonly entry: LogEntry };
type Snapshot = { readonly kind: 'snapshot'; readonly upTo: number; readonly entries: readonly LogEntry[] };

function isAppend(effect: Append | Snapshot): effect is Append {
  return effect.kind === 'append';
}
