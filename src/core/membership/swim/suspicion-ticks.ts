import { binaryLogarithm } from '../../../lib/binary-logarithm.ts';
import type { Settings } from '../../settings.ts';

/** log₂ 10, in the unit of `binaryLogarithm`: dividing by it gives log₁₀. */
const DECADE = binaryLogarithm(10);

/**
 * How long a suspected member can refute before it is down. The time is long at first, and each further member
 * that suspects it independently shortens it, so that one node with a bad link cannot remove another quickly:
 * max − (max − min) · log(C + 1) / log(K + 1), with min = α · T · max(1, log₁₀ N) and max = β · min.
 * Source: Dadgar, Phillips, Currey, Lifeguard, 2018, §IV-B.
 *
 * @param size N: the number of members, including the suspected one
 * @param confirmations C: how many suspect it besides the first
 */
export function suspicionTicks(settings: Settings, size: number, confirmations: number): number {
  const { probeIntervalTicks, suspicionMultiplier, suspicionMaxMultiplier } = settings;
  const min = Math.ceil(
    (suspicionMultiplier * probeIntervalTicks * Math.max(DECADE, binaryLogarithm(size))) / DECADE,
  );
  const maxConfirmations = wantedConfirmations(settings, size);
  if (confirmations >= maxConfirmations) return min;
  const spread = min * (suspicionMaxMultiplier - 1);
  const reduction = Math.floor(
    (spread * binaryLogarithm(confirmations + 1)) / binaryLogarithm(maxConfirmations + 1),
  );
  return min + spread - reduction;
}

/** K: how many confirmations make the time shortest. In a small group all others must confirm. */
export function wantedConfirmations({ suspicionConfirmations }: Settings, size: number): number {
  return Math.max(0, Math.min(suspicionConfirmations, size - 2));
}

/**
 * After this many rounds some node has almost certainly probed a failed member: all have missed it with a
 * probability of e⁻¹⁶, if half of the others are alive.
 */
const MAX_ROUNDS = 32;
/** Rounds in which a rumour reaches all members. It is sent more often than that takes. */
const SPREADING_ROUNDS = 10;

/**
 * The longest time from the failure of a member until all others have removed it, in ticks, if the network and the
 * others work well. Each of the others probes it within two passes and suspects it a round later; then it has its time
 * to refute, and the rumour spreads.
 * @param isConfirmed whether all others can suspect the member too; if not, it may have the longest time to refute
 */
export function longestRemoval(settings: Settings, size: number, isConfirmed: boolean): number {
  const passes = 2 * Math.max(1, size - 1);
  const removal = (rounds: number, confirmations: number): number =>
    (rounds + SPREADING_ROUNDS) * settings.probeIntervalTicks +
    suspicionTicks(settings, Math.max(2, size), confirmations);
  const withoutConfirmation = removal(Math.min(passes, MAX_ROUNDS), 0);
  return isConfirmed
    ? Math.min(withoutConfirmation, removal(passes, wantedConfirmations(settings, size)))
    : withoutConfirmation;
}
