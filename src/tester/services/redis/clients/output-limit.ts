/** Redis's defaults: `client-output-buffer-limit pubsub 32mb 8mb 60`. */
const HARD_LIMIT_BYTES = 32 * 1024 * 1024;
const SOFT_LIMIT_BYTES = 8 * 1024 * 1024;
const SOFT_LIMIT_MS = 60_000;

/** Detects a pub/sub subscriber that reads too slowly and must be disconnected, as Redis does. */
export class OutputLimit {
  #overSoftLimitSince: number | undefined;

  /** Whether the backlog is over the hard limit, or has been over the soft limit for too long. */
  isExceeded(unsentBytes: number, now: number): boolean {
    if (unsentBytes <= SOFT_LIMIT_BYTES) this.#overSoftLimitSince = undefined;
    else this.#overSoftLimitSince ??= now;
    return unsentBytes > HARD_LIMIT_BYTES || now - (this.#overSoftLimitSince ?? now) > SOFT_LIMIT_MS;
  }
}
