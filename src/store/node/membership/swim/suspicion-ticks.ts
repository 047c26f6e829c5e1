import { binaryLogarithm } from '../../../../base/lib/binary-logarithm.ts';
import type { Settings } from '../../settings.ts';

/** log₂ 10 in the fixed-point unit of `binaryLogarithm`. Dividing by it converts log₂ to log₁₀. */
const LOG2_OF_10 = binaryLogarithm(10);

/**
 * Returns SWIM's suspicion timeout: how long a suspected member has to refute before it is declared down.
 * Each independent confirmation shortens it, so that one node with a bad link cannot remove another quickly:
 *
 * timeout = max − (max − min) · log(C + 1) / log(K + 1)
 *
 * where min = α · T · max(1, log₁₀ N) and max = β · min. `Settings` defines α, β, T and K.
 * Source: Dadgar, Phillips and Currey, Lifeguard, 2018, §IV-B.
 * @param memberCount N, the number of members including the suspect
 * @param confirmations C, the number of accusers after the first
 */
export function suspicionTicks(settings: Settings, memberCount: number, confirmations: number): number {
  const { probeIntervalTicks, suspicionMultiplier, suspicionMaxMultiplier } = settings;
  const minTimeout = Math.ceil(
    (suspicionMultiplier * probeIntervalTicks * Math.max(LOG2_OF_10, binaryLogarithm(memberCount))) /
      LOG2_OF_10,
  );
  const maxConfirmations = wantedConfirmations(settings, memberCount);
  if (confirmations >= maxConfirmations) return minTimeout;
  const timeoutRange = minTimeout * (suspicionMaxMultiplier - 1);
  const reduction = Math.floor(
    (timeoutRange * binaryLogarithm(confirmations + 1)) / binaryLogarithm(maxConfirmations + 1),
  );
  return minTimeout + timeoutRange - reduction;
}

/** Returns K, the number of confirmations that minimize the timeout, capped by the nodes that can confirm. */
export function wantedConfirmations({ suspicionConfirmations }: Settings, memberCount: number): number {
  // Neither the suspect nor its first accuser can confirm.
  return Math.max(0, Math.min(suspicionConfirmations, memberCount - 2));
}

/**
 * After this many rounds, some node has almost certainly probed a failed member. If half of the others are
 * alive, the probability that all have missed it is e⁻¹⁶.
 */
const MAX_DETECTION_ROUNDS = 32;
/** A generous bound on the number of rounds that an update needs to reach all members. */
const SPREADING_ROUNDS = 10;

/**
 * Returns an upper bound, in ticks, on the time from a member's failure until all others have removed it,
 * assuming a healthy network. That is the time to probe the member, plus the suspicion timeout, plus gossip.
 * @param isConfirmed whether the other nodes can be expected to confirm the suspicion
 */
export function maxRemovalTicks(settings: Settings, memberCount: number, isConfirmed: boolean): number {
  // Every node probes every other member at least once in two passes; see `ProbeOrder`.
  const roundsInTwoPasses = 2 * Math.max(1, memberCount - 1);
  const removalTicks = (rounds: number, confirmations: number): number =>
    (rounds + SPREADING_ROUNDS) * settings.probeIntervalTicks +
    suspicionTicks(settings, Math.max(2, memberCount), confirmations);
  const withoutConfirmation = removalTicks(Math.min(roundsInTwoPasses, MAX_DETECTION_ROUNDS), 0);
  if (!isConfirmed) return withoutConfirmation;
  const confirmations = wantedConfirmations(settings, memberCount);
  return Math.min(withoutConfirmation, removalTicks(roundsInTwoPasses, confirmations));
}
