import type { Tick, Ticks } from '../../../base/model/time.ts';
import { disguise } from '../durability/disguised-entry.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import { TIMERS } from '../timer.ts';
import { type CacheSettings, getLeaseWaitTicks, UNSTATED_LEASE } from './cache-settings.ts';

/**
 * The leases of a replica's earlier incarnations. It has forgotten their keys and holders, so it stays silent until
 * the longest has ended, whatever its settings are now, and even without a cache.
 *
 * Invariant: the log has a wait that covers every lease that may be active. It is raised before the first longer
 * grant, and lowered only after the silence.
 */
export class EarlierLeases {
  readonly #log: WriteAheadLog;
  /** For the leases of this incarnation; 0 if it grants none. */
  readonly #waitTicks: Ticks;
  readonly #endAt: Tick;

  constructor(settings: CacheSettings, incarnation: number, log: WriteAheadLog, now: Tick) {
    this.#log = log;
    const grantsLeases = settings.cacheCoherence === 'lease';
    this.#waitTicks = grantsLeases ? getLeaseWaitTicks(settings) : (0 as Ticks);
    // Version 0.14.0 logs no wait, and a damaged or older disk may lack the latest.
    const loggedTicks = log.state.leaseWaitTicks || (grantsLeases ? getLeaseWaitTicks(UNSTATED_LEASE) : 0);
    const silentTicks = incarnation > 1 ? Math.max(loggedTicks, this.#waitTicks) : 0;
    this.#endAt = (silentTicks === 0 ? Number.NEGATIVE_INFINITY : now + silentTicks) as Tick;
  }

  mayBeActive(now: Tick): boolean {
    return now < this.#endAt;
  }

  /** Whether a restart would wait for a lease that is granted now. */
  get coversNewLeases(): boolean {
    return this.#log.state.leaseWaitTicks >= this.#waitTicks;
  }

  /** Logs the wait of this incarnation, as soon as that is safe. Called at the start, and by the timer. */
  updateLog(now: Tick, effects: Effects): void {
    if (this.#log.state.leaseWaitTicks === this.#waitTicks) return;
    // No lease is revoked during the silence, so `CopyDirectory` does not need the timer.
    if (this.coversNewLeases && this.mayBeActive(now))
      effects.setTimer(TIMERS.leases, (this.#endAt - now) as Ticks);
    else this.#log.append(disguise({ kind: 'lease-wait', ticks: this.#waitTicks }), effects);
  }
}
