import type { StoredRecord } from '../../../base/model/record.ts';
import { isCell } from '../replication/cell-records.ts';
import { hasMarks } from '../replication/lineage.ts';
import { estimateBytes } from '../replication/memory-estimate.ts';
import type { Settings } from '../settings.ts';
import type { PurgeHistory } from './purge-history.ts';
import { getShortestLife } from './tombstone-life.ts';

/** From this share of its memory limit, an owner purges early. That leaves room for a few minutes without purges. */
const PRESSURE_SHARE = 0.8;
/** It then frees as much as lies beyond this share, since a burst of writes cannot wait for the next purge. */
const RELIEF_SHARE = 0.5;

/** What the last comparisons with all members allow. */
export interface PurgePermit {
  /** The date at which the oldest of them began. */
  readonly comparedAt: number;
  /** The time after which the writes that began before a tombstone are decided. No life is shorter. */
  readonly settlingTicks: number;
  /** The history that all upgraded members have logged. */
  readonly confirmed: PurgeHistory;
  readonly areAllUpgraded: boolean;
  /** Whether some member has other records in the slice. */
  readonly differs: (slice: number) => boolean;
}

/**
 * Decides the fate of the tombstones in one step of `TombstonePurge`, oldest first. A tombstone that is due is first added
 * to the purge history, and is purged in a later sweep, when all members have confirmed that.
 */
export class PurgeSweep {
  readonly #settings: Settings;
  readonly #date: number;
  /** The latest date of a tombstone that some owner has announced to purge. */
  readonly #announcedUpTo: number;
  readonly #permit: PurgePermit | undefined;
  readonly #confirmedSlices: ReadonlySet<number>;
  /** What this node must still free for its own sake. */
  excessBytes: number;
  #horizon = 0;
  #erasedUntil = 0;
  #minErasedCounter = Infinity;
  readonly #erasedSlices = new Set<number>();

  /** @param permit undefined if nothing may be purged now */
  constructor(
    settings: Settings,
    state: { readonly date: number; readonly history: PurgeHistory; readonly excessBytes: number },
    permit: PurgePermit | undefined,
  ) {
    this.#settings = settings;
    this.#date = state.date;
    this.#announcedUpTo = state.history.horizon;
    this.excessBytes = state.excessBytes;
    this.#permit = permit;
    this.#confirmedSlices = new Set(permit?.confirmed.erasure?.slices);
  }

  /** Returns the life of a tombstone of this date, if it has run out. Otherwise no later tombstone is due either. */
  findEndedLife(storedAt: number): number | undefined {
    const { hintLifeTicks, maxClockSkewTicks } = this.#settings;
    if (storedAt + hintLifeTicks <= this.#date) return hintLifeTicks;
    const isWanted = this.excessBytes > 0 || storedAt <= this.#announcedUpTo;
    // One skew for the clock that has dated a watch's position, and one for the margin of the horizon.
    const earlyLife = getShortestLife(this.#settings) + 2 * maxClockSkewTicks;
    const mayEndEarly = this.#permit?.areAllUpgraded === true && storedAt + earlyLife <= this.#date;
    return isWanted && mayEndEarly ? earlyLife : undefined;
  }

  /** Adds a tombstone whose life has ended to `announcement`, unless it must stay. Returns whether to purge it now. */
  judge(record: StoredRecord, slice: number, storedAt: number, life: number): boolean {
    const { hintLifeTicks, cellPrefix } = this.#settings;
    const isEarly = life < hintLifeTicks;
    if (isEarly && hasMarks(record)) return false;
    // Cells are never written under a token.
    const erasesWrites = isEarly && !isCell(record.key, cellPrefix);
    const [until, { counter }] = [storedAt + hintLifeTicks, record.version];
    this.#horizon = storedAt;
    if (erasesWrites) {
      this.#erasedUntil = until;
      this.#minErasedCounter = Math.min(this.#minErasedCounter, counter);
      this.#erasedSlices.add(slice);
    }
    const permit = this.#permit;
    if (permit === undefined || permit.differs(slice)) return false;
    this.excessBytes -= estimateBytes(record);
    const { horizon, erasure } = permit.confirmed;
    const isErasureKnown =
      erasure !== undefined &&
      until <= erasure.until &&
      counter >= erasure.minCounter &&
      this.#confirmedSlices.has(slice);
    const isKnown = storedAt <= horizon && (isErasureKnown || !erasesWrites);
    return isKnown && storedAt + Math.max(life, permit.settlingTicks) <= permit.comparedAt;
  }

  /** The history that covers all tombstones that this step has found due. */
  get announcement(): PurgeHistory {
    const slices = [...this.#erasedSlices].sort((a, b) => a - b);
    const erasure = { until: this.#erasedUntil, minCounter: this.#minErasedCounter, slices };
    return { horizon: this.#horizon, maxCounter: 0, erasure: slices.length === 0 ? undefined : erasure };
  }
}

/**
 * Returns how much memory early purges are to free.
 * @param debtBytes what is left to free of the last pressure, whose tombstones may have been too young
 */
export function getExcessBytes(usedBytes: number, debtBytes: number, { maxMemoryBytes }: Settings): number {
  if (maxMemoryBytes === undefined) return 0;
  const beyondRelief = usedBytes - RELIEF_SHARE * maxMemoryBytes;
  return usedBytes < PRESSURE_SHARE * maxMemoryBytes ? Math.min(debtBytes, beyondRelief) : beyondRelief;
}
