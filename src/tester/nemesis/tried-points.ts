/** What has been tried at each crash point, and what is left for the next run of a row. */

import { type CrashForm, PLAIN_STATES, type PointCall } from '../../sim/trace/crash-form.ts';
import type { RoundLimits } from '../plan/rounds/limits.ts';
import type { CrashPoint } from '../plan/rounds/scripts.ts';

/** A row's budget: so many kills at points, or twice as many power failures. */
const MAX_KILLS = 40;
/** Fewer appends may be those of a snapshot. */
const MIN_LOG_APPENDS = 16;

export function createCrashPoint(call: PointCall): CrashPoint {
  const untried = { passes: 0, crashCount: 0, tried: [], hasStoppedAll: false };
  return { ...call, ...untried, isOfRecovery: false, isOfShutdown: false };
}

export function isWrite({ call }: PointCall): boolean {
  return call === 'write' || call === 'print';
}

/** Whether its call can destroy old data. */
export function isDangerous({ call }: PointCall): boolean {
  return call === 'rename' || call === 'unlink' || call === 'truncate';
}

/** Such a write is also an ordinary point, which gets all other forms of crash. */
export function isTearable({ part }: PointCall): boolean {
  return part === 'blocks';
}

/** The points of one call differ only in the previous change. */
export function nameCall({ call, part, file }: PointCall): string {
  return `${call === 'print' ? 'write' : call} ${part && call === 'write' ? `${part} of ` : ''}${file}`;
}

/** A call counts as tried after one crash at any of its points. */
export function listCalls(points: readonly CrashPoint[]): Readonly<Record<'tried' | 'untried', string[]>> {
  const tried = new Set(points.filter((point) => point.tried.length > 0).map(nameCall));
  return {
    tried: [...tried],
    untried: [...new Set(points.map(nameCall))].filter((call) => !tried.has(call)),
  };
}

/** Returns the crash under load that has first led to a point. */
export function findTrigger({ trigger }: CrashPoint, points: readonly CrashPoint[]): CrashPoint['trigger'] {
  const earlier = points.find(({ name }) => name === trigger?.name);
  return earlier?.isOfRecovery ? findTrigger(earlier, points) : trigger;
}

/** Whether only the recovery from a torn write has shown it. Such points are costly to reach, and so come last. */
export function isOfRepair(point: CrashPoint, points: readonly CrashPoint[]): boolean {
  return point.isOfRecovery && findTrigger(point, points)?.form === 'torn';
}

/** The first form lets the call overtake all that is unsynced. Before a sync, it loses what that sync would store. */
export function listOpenForms(point: CrashPoint, kind: string): readonly CrashForm[] {
  const { call, tried, isOfRecovery, isOfShutdown } = point;
  if (isTearable(point)) return kind === 'kill' || tried.includes('torn') ? [] : ['torn'];
  const first = isWrite(point) ? 'newest' : call === 'sync' ? 'lost' : 'metadata';
  const forms = new Set<CrashForm>(kind === 'kill' ? [kind] : [first, 'drawn', ...PLAIN_STATES]);
  if (kind !== 'kill' && isWrite(point) && !isOfRecovery && !isOfShutdown) forms.add('delayed');
  return [...forms].filter((form) => !tried.includes(form));
}

export function isTried(point: CrashPoint): boolean {
  return point.tried.includes('kill') || listOpenForms(point, 'crash').length === 0;
}

/** Whether no host has been ended there. */
export function isMissed({ tried, crashCount }: CrashPoint): boolean {
  return tried.length === 0 && crashCount === 0;
}

/** Returns the ticks before the next attempt at a point of rare work. None is made once they exceed `recovery`. */
export function getPause({ missCount = 0 }: CrashPoint, { failoverTicks }: RoundLimits): number {
  return missCount === 0 ? 0 : failoverTicks * (1 << (missCount - 1));
}

/** Returns the renames, unlinks and truncations that have had no crash after any change. A recovery does not stand in for the load. */
export function listUrgentPoints(points: readonly CrashPoint[]): readonly CrashPoint[] {
  const tried = points.filter((point) => isDangerous(point) && point.tried.length > 0);
  const isCovered = ({ call, file, isOfRecovery }: CrashPoint): boolean =>
    tried.some((one) => one.call === call && one.file === file && (isOfRecovery || !one.isOfRecovery));
  return points.filter((point) => isDangerous(point) && !isCovered(point) && !isOfRepair(point, points));
}

export function needsOtherLoad(points: readonly CrashPoint[]): boolean {
  return listUrgentPoints(points).some(({ isOfRecovery, isOfShutdown }) => !isOfRecovery && !isOfShutdown);
}

/** Returns the files whose appends have met a power failure, although none of them could be torn. */
export function listUntearableLogs(points: readonly CrashPoint[]): readonly string[] {
  const files = points.flatMap(({ call, file, part, isFirstWrite, tried, passes, isOfRecovery }) => {
    if (isOfRecovery || passes < MIN_LOG_APPENDS || !tried.includes('newest')) return [];
    const others = points.filter((other) => other.file === file);
    const isLog =
      call === 'print' ? others.some((other) => other.call === 'sync') : part === 'end' && !isFirstWrite;
    return isLog && !others.some(isTearable) ? file : [];
  });
  return [...new Set(files)];
}

/** Joins what several runs have seen. */
export function mergeCrashPoints(points: readonly CrashPoint[]): readonly CrashPoint[] {
  const merged = new Map<string, CrashPoint>();
  for (const point of points) {
    const known = merged.get(point.name) ?? point;
    merged.set(point.name, {
      ...known,
      passes: Math.max(known.passes, point.passes),
      isOfRecovery: known.isOfRecovery && point.isOfRecovery,
      isOfShutdown: known.isOfShutdown && point.isOfShutdown,
      crashCount: Math.max(known.crashCount, point.crashCount),
      tried: [...new Set([...known.tried, ...point.tried])],
      hasStoppedAll: known.hasStoppedAll || point.hasStoppedAll,
      ...(point.missCount && { missCount: Math.max(known.missCount ?? 0, point.missCount) }),
    });
  }
  return [...merged.values()];
}

/** Returns the points of one row for another, whose faults may lead to other recoveries, and which counts its own tries. */
export function shareCrashPoints(points: readonly CrashPoint[]): readonly CrashPoint[] {
  return points
    .filter((point) => !point.isOfRecovery && !isTearable(point))
    .map((point) => ({ ...point, trigger: undefined, tried: [], crashCount: 0, hasStoppedAll: false }));
}

/** A dangerous point without any crash is worth more than the budget. */
export function isBudgetSpent(points: readonly CrashPoint[]): boolean {
  const cost = points.reduce(
    (sum, { tried, crashCount }) => sum + (tried.includes('kill') ? 1 : crashCount / 2),
    0,
  );
  return cost >= MAX_KILLS && listUrgentPoints(points).length === 0;
}
