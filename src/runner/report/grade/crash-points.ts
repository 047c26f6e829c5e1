/** What the rows say of their crash points. */

import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import {
  isDangerous,
  isTearable,
  isTried,
  listUntearableLogs,
  listUrgentPoints,
} from '../../../sim/nemesis/tried-points.ts';
import type { Baseline } from '../../../sim/scenario/baseline.ts';
import type { Row } from '../../search/grade/row.ts';

export interface CrashPointReport {
  readonly tried: readonly string[];
  /** Those of the tried points at which only some of the hosts that pass them had stopped. */
  readonly partial: readonly string[];
  readonly untried: readonly string[];
  /** Those of the untried points whose rename, unlink or truncation has not been tested at any other point either. */
  readonly urgent: readonly string[];
}

const MAX_NAMES = 3;

export function reportCrashPoints({ crashPoints }: Row): CrashPointReport | undefined {
  const listNames = (points: typeof crashPoints): readonly string[] => points.map(({ name }) => name);
  if (crashPoints.length === 0) return undefined;
  return {
    tried: listNames(crashPoints.filter(isTried)),
    partial: listNames(crashPoints.filter((point) => isTried(point) && !point.hasStoppedAll)),
    untried: listNames(crashPoints.filter((point) => !isTried(point))),
    urgent: listNames(listUrgentPoints(crashPoints)),
  };
}

export function describeCrashPoints(rows: readonly Row[], baseline: Baseline | undefined): readonly string[] {
  const counts = rows.flatMap((row) => {
    const { tried = [], partial = [], untried = [] } = reportCrashPoints(row) ?? {};
    const total = tried.length + untried.length;
    const some =
      partial.length > 0 ? `; at ${partial.length} of these, only some hosts had reached the point` : '';
    const begunCount = row.crashPoints.filter((point) => point.tried.length > 0).length - tried.length;
    const begun =
      begunCount > 0
        ? `; ${formatCount(begunCount, 'more point has', 'more points have')} disk states that were not tried`
        : '';
    const left = row.crashPoints.filter(
      (point) => (isDangerous(point) || isTearable(point)) && point.tried.length === 0,
    );
    const names = joinSome(
      left.map(({ name }) => `\`${name}\``),
      'others in grade.json',
    );
    const rest = names && !row.hasFailed ? `; not tried: ${names}` : '';
    return total === 0
      ? []
      : `${row.situation.title} at ${tried.length} of ${formatCount(total, 'crash point')}${some}${begun}${rest}`;
  });
  const mapped = [
    ...new Set(rows.flatMap(({ runs }) => runs.flatMap(({ mappedFiles = [] }) => mappedFiles))),
  ];
  const files = joinSome(mapped, 'other files');
  return [
    ...(counts.length > 0 ? [...counts, ...describeGaps(rows)] : explainNoPoint(rows, baseline)),
    ...(files ? [`writes through the mapping of ${files} have no system call, and so no crash point`] : []),
  ];
}

function joinSome(names: readonly string[], rest: string): string {
  return joinWithAnd([...names.slice(0, MAX_NAMES), ...(names.length > MAX_NAMES ? [rest] : [])]);
}

function describeGaps(rows: readonly Row[]): readonly string[] {
  const hasShutDown = rows.some(({ runs }) => runs.some((run) => run.hasShutDown));
  const points = rows.flatMap((row) => row.crashPoints);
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
