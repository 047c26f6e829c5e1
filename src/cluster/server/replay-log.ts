import { type ClusterFacts, withoutAbandonedCluster } from '../../store/node/cluster/cluster-facts.ts';
import { IndexedState } from '../../store/node/durability/indexed-state.ts';
import type { LogEntry } from '../../store/node/log-entry.ts';
import { EncodedLog } from './flight/encoded-log.ts';
import type { RecoveryTarget } from './storage/engine.ts';

/**
 * What a node boots from. Its state and indexes are built entry by entry while the log is read, so that no entry is
 * kept, and the boot does not block.
 */
export class LogReplay implements RecoveryTarget {
  readonly state: IndexedState;
  entryCount = 0;
  /** The entries for the flight record, if there is one. A snapshot would not do: it gives another order of the keys. */
  readonly encoded: EncodedLog | undefined;
  /** All entries so far, until one is a record. Only a log without records can belong to an abandoned cluster. */
  #recordlessEntries: LogEntry[] | undefined = [];

  /** @param maxFlightBytes the size limit of the flight record; undefined without one */
  constructor(maxFlightBytes?: number) {
    this.state = new IndexedState();
    this.state.buildIndexes();
    this.encoded = maxFlightBytes === undefined ? undefined : new EncodedLog(maxFlightBytes);
  }

  apply(entry: LogEntry): void {
    this.state.apply(entry);
    this.entryCount += 1;
    this.encoded?.add(entry);
    if (entry.kind === 'put') this.#recordlessEntries = undefined;
    this.#recordlessEntries?.push(entry);
  }

  toSnapshot(): Iterable<LogEntry> {
    return this.state.toSnapshot();
  }

  /** Call this once, after the last entry. Returns the replay to boot from. */
  finish(facts: ClusterFacts): LogReplay {
    const entries = this.#recordlessEntries;
    this.#recordlessEntries = undefined;
    const kept = entries && withoutAbandonedCluster(entries, facts);
    if (kept === undefined || kept === entries) return this;
    const replay = new LogReplay(this.encoded?.maxBytes);
    for (const entry of kept) replay.apply(entry);
    return replay;
  }
}
