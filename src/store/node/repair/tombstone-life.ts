/** The times that follow from the settings for the life of a tombstone. */
import type { Settings } from '../settings.ts';

type LifeSettings = Pick<Settings, 'hintLifeTicks' | 'minTombstoneTicks' | 'maxMemoryBytes'>;

/** Tombstones are dated so many times within their shortest life. On real nodes that is every ten seconds. */
const DATES_PER_LIFE = 60;

/** Returns for how long every tombstone is kept, other than that of a lock. */
export function getShortestLife({ hintLifeTicks, minTombstoneTicks, maxMemoryBytes }: LifeSettings): number {
  if (hintLifeTicks === 0) return Infinity;
  return maxMemoryBytes === undefined ? hintLifeTicks : Math.min(hintLifeTicks, minTombstoneTicks);
}

export function getDatingInterval(settings: LifeSettings): number {
  return Math.ceil(getShortestLife(settings) / DATES_PER_LIFE);
}

/** All owners round to the same dates, so they purge the same tombstones at about the same time. */
export function roundUpDate(date: number, settings: LifeSettings): number {
  const interval = getDatingInterval(settings);
  return Math.ceil(date / interval) * interval;
}
