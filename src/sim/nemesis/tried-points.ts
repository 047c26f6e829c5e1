/** What has been tried at each crash point, and what is left for the next run of a row. */

import type { CrashPoint } from '../scenario/rounds/scripts.ts';
import { type CrashForm, PLAIN_STATES, TEARABLE_WRITE } from '../trace/crash-form.ts';

/** A row's budget: so many kills at points, or twice as many power failures. */
const MAX_KILLS = 40;
/** A message in a text log names no part of its file. */
const DATA_WRITE = /^write \w+ of /;
/** Fewer appends may be those of a snapshot. */
const MIN_LOG_APPENDS = 16;
/** An append to a file that has not just been made or emptied. */
const LATER_APPEND = /^write end of (\S+) after (?!(?:create|truncate) \1$)/;

/** The name of a point begins with its call and file. */
export function getCall({ name }: Pick<CrashPoint, 'name'>): string {
  return name.split(' after ')[0] ?? name;
}

export function getFile(point: Pick<CrashPoint, 'name'>): string | undefined {
  return getCall(point).split(' ').at(-1);
}

export function isPlainWrite({ name }: CrashPoint): boolean {
  return /^(?:write|sync) /.test(name);
}

/** Whether its call can destroy old data. */
export function isDangerous({ name }: CrashPoint): boolean {
  return /^(?:rename|unlink|truncate) /.test(name);
}

/** Such a write is also an ordinary point, which gets all other forms of crash. */
export function isTearable({ name }: Pick<CrashPoint, 'name'>): boolean {
  return name.startsWith(TEARABLE_WRITE);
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
  const { name, tried, isOfRecovery, isOfShutdown } = point;
  if (isTearable(point)) return kind === 'kill' || tried.includes('torn') ? [] : ['torn'];
  const first = name.startsWith('write ') ? 'newest' : name.startsWith('sync ') ? 'lost' : 'metadata';
  const forms = new Set<CrashForm>(kind === 'kill' ? [kind] : [first, 'drawn', ...PLAIN_STATES]);
  if (kind !== 'kill' && DATA_WRITE.test(name) && !isOfRecovery && !isOfShutdown) forms.add('delayed');
  return [...forms].filter((form) => !tried.includes(form));
}

export function isTried(point: CrashPoint): boolean {
  return point.tried.includes('kill') || listOpenForms(point, 'crash').length === 0;
}

/** Returns the forms that need no crash after one in this form. A state that is not `distinct` equals the one before it. */
export function listCoveredForms(form: CrashForm, distinct: readonly CrashForm[]): readonly CrashForm[] {
  if (form === 'kill' || form === 'delayed' || form === 'torn' || distinct.length === 0) return [form];
  const all = [...PLAIN_STATES, 'drawn'] as const;
  if (distinct.every((one) => one === 'lost')) return [...all, 'delayed'];
  const played =
    form === 'drawn' ? form : all.slice(0, all.indexOf(form) + 1).findLast((one) => distinct.includes(one));
  return all.filter((one) => one === played || !distinct.includes(one));
}

/** Returns the files whose appends have met a power failure, although none of them could be torn. */
export function listUntearableLogs(points: readonly CrashPoint[]): readonly string[] {
  const calls = new Set(points.map(getCall));
  const files = points.flatMap(({ name, tried, passes, isOfRecovery }) => {
    if (isOfRecovery || passes < MIN_LOG_APPENDS || !tried.includes('newest')) return [];
    const file = getFile({ name }) ?? '';
    const isLog = LATER_APPEND.test(name) || (name === `write ${file}` && calls.has(`sync ${file}`));
    return isLog && !calls.has(TEARABLE_WRITE + file) ? file : [];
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
  const left = points.filter((point) => isDangerous(point) && point.tried.length === 0);
  return cost >= MAX_KILLS && left.every((point) => isOfRepair(point, points));
}
