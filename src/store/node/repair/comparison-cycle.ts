/** The times of anti-entropy. Every rule that rests on the length of its cycle takes that from here. */
import { MAX_PEERS_PER_INTERVAL } from '../../../base/model/peer-cycle.ts';
import type { Settings } from '../settings.ts';

type CycleSettings = Pick<Settings, 'antiEntropyIntervalTicks' | 'stretchesCycle'>;

/** The longest operation, which on real nodes is ten intervals, and a margin. */
const SETTLING_INTERVALS = 12;
/** One cycle, and a margin. */
const SETTLING_CYCLES = 2;

/** Whether a node has more peers than it compares its records with in one interval. */
export function isCycleStretched({ stretchesCycle }: CycleSettings, peerCount: number): boolean {
  return stretchesCycle && peerCount > MAX_PEERS_PER_INTERVAL;
}

function countTurnsPerInterval(settings: CycleSettings, peerCount: number): number {
  return isCycleStretched(settings, peerCount) ? MAX_PEERS_PER_INTERVAL : peerCount;
}

/** Returns the time from one peer's turn to that of the next. */
export function getTurnTicks(settings: CycleSettings, peerCount: number): number {
  const turnCount = Math.max(1, countTurnsPerInterval(settings, peerCount));
  return Math.max(1, Math.floor(settings.antiEntropyIntervalTicks / turnCount));
}

/** Returns the time in which each peer has a turn, or 0 if anti-entropy is off. */
export function getCycleTicks(settings: CycleSettings, peerCount: number): number {
  const interval = settings.antiEntropyIntervalTicks;
  return interval === 0 ? 0 : Math.max(interval, peerCount * getTurnTicks(settings, peerCount));
}

/**
 * Returns the time after which the writes that began before a tombstone are decided: all nodes have heard of its counter,
 * and their open operations have ended. A short `hintLifeTicks` cuts the margins, but not what a large cluster adds.
 */
export function getSettlingTicks(
  settings: CycleSettings & Pick<Settings, 'hintLifeTicks'>,
  peerCount: number,
): number {
  const { hintLifeTicks, antiEntropyIntervalTicks: interval } = settings;
  const intervalCount = SETTLING_INTERVALS + SETTLING_CYCLES * countTurnsPerInterval(settings, peerCount);
  const stretchTicks = getCycleTicks(settings, peerCount) - interval;
  return Math.min(hintLifeTicks, intervalCount * interval) + SETTLING_CYCLES * stretchTicks;
}
