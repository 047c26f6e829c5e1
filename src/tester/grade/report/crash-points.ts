/** What the rows say of their crash points. */

import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import {
  isDangerous,
  isMissed,
  isTearable,
  isTried,
  listCalls,
  listUntearableLogs,
  listUrgentPoints,
} from '../../nemesis/tried-points.ts';
import type { Baseline } from '../../plan/baseline.ts';
import type { CrashPoint } from '../../plan/rounds/scripts.ts';
import { CRASH_KINDS, listRarePoints, type Row } from '../search/row.ts';

export interface CrashPointReport {
  readonly tried: readonly string[];
  /** Those of the tried points at which only some of the hosts that pass them had stopped. */
  readonly partial: readonly string[];
  readonly untried: readonly string[];
  /** Those of the untried points at which no host was ended at all. */
  readonly missed: readonly string[];
  /** Those of the untried points whose rename, unlink or truncation has not been tested at any other point either. */
  readonly urgent: readonly string[];
  /** The same without the previous changes. A call is tried after one crash at any of its points. */
  readonly calls: Readonly<Record<'tried' | 'untried', readonly string[]>>;
}

type Search = { readonly subject: string; readonly points: readonly CrashPoint[] };

const MAX_NAMES = 3;
const VERBS = { kill: 'are killed', crash: 'lose power' };

export function reportCrashPoints(row: Row): CrashPointReport | undefined {
  const points = row.listedPoints;
  const listNames = (some: readonly CrashPoint[]): readonly string[] => [
    ...new Set(some.map(({ name }) => name)),
  ];
  if (points.length === 0) return undefined;
  const untried = listNames(points.filter((point) => !isTried(point)));
  const tried = points.filter(({ name }) => !untried.includes(name));
  return {
    tried: listNames(tried),
    partial: listNames(tried.filter((point) => !point.hasStoppedAll)),
    untried,
    missed: listNames(points.filter(isMissed)),
    urgent: listNames(listSearches(row).flatMap((search) => listUrgentPoints(search.points))),
    calls: listCalls(points),
  };
}

/** A row has the points of its load, and those of an action or of timers for each kind of crash. */
function listSearches(row: Row): readonly Search[] {
  const { title, hasQuickAction } = row.situation;
  const rare = CRASH_KINDS.map((kind) => ({
    subject: hasQuickAction ? `during ${title}, hosts ${VERBS[kind]}` : `after idling, ${title}`,
    points: listRarePoints(row, kind),
  }));
  return [{ subject: title, points: row.crashPoints }, ...rare].filter(({ points }) => points.length > 0);
}

function describeSearch({ subject, points }: Search, hasFailed: boolean): string {
  const tried = points.filter(isTried);
  const partialCount = tried.filter((point) => !point.hasStoppedAll).length;
  const begunCount = points.filter((point) => point.tried.length > 0).length - tried.length;
  const calls = listCalls(points);
  const left = points.filter(
    (point) => (isDangerous(point) || isTearable(point)) && point.tried.length === 0,
  );
  const names = joinSome(
    left.map(({ name }) => `\`${name}\``),
    'others in grade.json',
  );
  return [
    subject,
    `${tried.length} of ${formatCount(points.length, 'crash point was', 'crash points were')} tried`,
    partialCount > 0 && `at ${partialCount} of these, only some hosts had reached the point`,
    begunCount > 0 &&
      `${begunCount} of the others ${begunCount === 1 ? 'was' : 'were'} tried with only some disk states`,
    tried.length < points.length &&
      !hasFailed &&
      `${calls.tried.length} of ${formatCount(calls.tried.length + calls.untried.length, 'file call')} had a crash`,
    names && !hasFailed && `not tried: ${names}`,
  ]
    .filter(Boolean)
    .join('; ');
}

export function describeCrashPoints(rows: readonly Row[], baseline: Baseline | undefined): readonly string[] {
  const counts = rows.flatMap((row) => listSearches(row).map((one) => describeSearch(one, row.hasFailed)));
  const mapped = [
    ...new Set(rows.flatMap(({ runs }) => runs.flatMap(({ mappedFiles = [] }) => mappedFiles))),
  ];
  const files = joinSome(mapped, 'other files');
  return [
    ...(counts.length > 0 ? [...counts, ...describeGaps(rows)] : explainNoPoint(rows, baseline)),
    ...describeUnrepeated(rows),
    ...(files ? [`writes through the mapping of ${files} have no system call, and so no crash point`] : []),
  ];
}

/** A point that any row counts needs no further word. */
function describeUnrepeated(rows: readonly Row[]): readonly string[] {
  const counted = new Set(rows.flatMap(({ listedPoints }) => listedPoints.map(({ name }) => name)));
  return rows.flatMap(({ runs, situation: { title } }) => {
    const names = [...new Set(runs.flatMap(({ rare }) => rare?.unrepeated ?? []))];
    const points = joinSome(
      names.flatMap((name) => (counted.has(name) ? [] : `\`${name}\``)),
      'other points',
    );
    return points ? `no crash was tried at ${points}, seen during ${title} but not when it was repeated` : [];
  });
}

function joinSome(names: readonly string[], rest: string): string {
  return joinWithAnd([...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? [rest] : [])]);
}

function describeGaps(rows: readonly Row[]): readonly string[] {
  const hasShutDown = rows.some(({ runs }) => runs.some((run) => run.hasShutDown));
  const points = rows.flatMap(({ listedPoints }) => listedPoints);
  const hasCompacted = points.some((one) => isDangerous(one) && !one.isOfRecovery && !one.isOfShutdown);
  const untorn = joinSome(listUntearableLogs(points), 'other files');
  return [
    `no crash point was tried in the first start${hasShutDown ? '' : ' or in a shutdown'}`,
    ...(hasCompacted ? [] : ['no compaction was seen: no file was replaced or shortened under load']),
    ...(untorn
      ? [
          `no append to ${untorn} could be torn, because none crossed a 4 kB boundary; try \`valueSize: 5000\` in the workload`,
        ]
      : []),
  ];
}

function explainNoPoint(rows: readonly Row[], baseline: Baseline | undefined): readonly string[] {
  const runs = rows.slice(1).flatMap((row) => row.runs);
  if (runs.length > 0 && baseline?.writesFiles === false)
    return ['no crash point was tried, because the store wrote no file in its baseline'];
  return runs.some(({ crashPoints }) => crashPoints)
    ? ['no crash point was tried, because no host has passed one']
    : [];
}
