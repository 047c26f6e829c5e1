/** The further runs of a promised row, which crash the hosts around an operator's action or a slow timer. */

import { must } from '../../../base/lib/assert.ts';
import type { Hits } from '../../nemesis/interpreter.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import { getPause, isMissed, listCalls } from '../../nemesis/tried-points.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import type { CrashPoint, RareWork, RowRun } from '../../plan/rounds/scripts.ts';
import type { Timers } from '../../services/baseline/find-timers.ts';
import { CRASH_KINDS, listRarePoints, type Row } from './row.ts';

/** These keep a peer away during an action, if no crash may. */
const ABSENCE_KINDS = ['partition', 'pause'] as const;
/** A row goes on with each kind of crash up to this run, while a call is untried. */
const MAX_RUNS = 3;

/** Whether the row would crash the hosts at the points of their timers. */
export function needsTimers(row: Row): boolean {
  return row.situation.shortRun !== undefined && !row.situation.obstacle && !row.hasFailed;
}

/** Returns what a run reports that has tried none of its points. */
export function toUnplayed({ rare, crashPoints: points = [] }: Partial<RowRun> = {}): Hits['rare'] {
  return rare && { kind: rare.kind, points };
}

/** @param rows all of the table, beginning with the one without faults */
export function planRareRun(
  row: Row,
  rows: readonly Row[],
  limits: RoundLimits,
  timers: Timers | undefined,
): RoundChoice | undefined {
  const { name, choice, hasQuickAction } = row.situation;
  const { recoveryTicks = 0 } = row.scenario;
  if (!choice || row.hasFailed) return undefined;
  const plan = (rare: RareWork, crashPoints: readonly CrashPoint[]): RoundChoice => ({
    ...choice,
    kinds: row === rows[0] ? [] : [rare.kind],
    plan: { name, attempt: row.attemptCount, rare, crashPoints },
  });
  const rareRuns = row.runs.filter(({ rare }) => rare);
  const listing = (rareRuns.findLast(({ rare }) => !rare?.kind) ?? rareRuns[0])?.rare;
  // The idle run has no checkers, so one with them must show why a server has ended.
  if (row === rows[0])
    return timers?.hasEnded && !listing ? plan({ kind: 'kill', ticks: timers.ticks }, []) : undefined;
  const work = hasQuickAction ? row.runs.find((run) => run.action)?.action : undefined;
  if (!work && !(timers && needsTimers(row) && !row.needsRun)) return undefined;
  const kinds = CRASH_KINDS.filter((kind) =>
    work ? mayInject(kind, rows, limits) : choice.kinds.includes(kind),
  );
  if (work && (!listing || (row.lacksActionBeforeCrash && rareRuns.length < MAX_RUNS))) {
    const absences = limits.servers.length > 1 ? ABSENCE_KINDS : [];
    const kind = kinds[0] ?? absences.find((one) => mayInject(one, rows, limits));
    return kind && plan({ ...work, kind }, []);
  }
  const usual = new Set([...row.sharedPoints, ...row.crashPoints].map((point) => point.name));
  const found = must(work ? listing : timers, 'points').points.filter((point) => !usual.has(point.name));
  const mayRetry = (point: CrashPoint): boolean =>
    isMissed(point) && point.missCount !== undefined && getPause(point, limits) <= recoveryTicks;
  for (const kind of kinds) {
    const runs = row.runs.filter(({ rare }) => rare?.kind === kind);
    const points = runs.length === 0 ? found : listRarePoints(row, kind);
    const { tried, untried } = listCalls(points);
    const hasProgress =
      tried.length > listCalls(listRarePoints({ runs: runs.slice(0, -1) }, kind)).tried.length;
    const isDue = runs.length === 0 || hasProgress || points.some(mayRetry);
    if (untried.length === 0 || runs.length >= MAX_RUNS || !isDue) continue;
    const ticks = Math.max(work?.ticks ?? 0, ...points.map(({ waitTicks = 0 }) => waitTicks));
    return plan({ ...work, kind, ticks }, points);
  }
  return undefined;
}

/** An action must not be blamed for what the fault does alone. A failure that the store may have is no reason to spare it. */
function mayInject(kind: RareWork['kind'], rows: readonly Row[], { kinds }: RoundLimits): boolean {
  const failsAlone = (row: Row): boolean =>
    row.situation.isPromised &&
    [kind, `${kind}-all`].includes(row.situation.name) &&
    row.failures.some(
      ({ column, breaksPromise, isAccepted }) =>
        ['writes', 'recovery', 'agreement'].includes(column) && breaksPromise && !isAccepted,
    );
  return kinds.includes(kind) && !rows.some(failsAlone);
}
