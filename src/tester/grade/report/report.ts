/** The result of `grade` for stores, as `--json` prints it. All other forms are made from this. */

import { must } from '../../../base/lib/assert.ts';
import { mapTexts } from '../../../base/lib/json.ts';
import { escapeDirection } from '../../../base/lib/terminal-codes.ts';
import { type Caveat, mergeCaveats } from '../../../base/model/caveat.ts';
import { version } from '../../../base/os/home.ts';
import { maskSecrets } from '../../../base/os/secrets.ts';
import type { CodeCoverage } from '../../../runner/report/code-coverage.ts';
import type { Column } from '../search/checks.ts';
import { COLUMNS, findPromise } from '../search/checks.ts';
import type { EarlierCause, SavedRunAnswer } from '../search/earlier-cause.ts';
import type { StoreGrading } from '../search/grade-store.ts';
import type { Row } from '../search/row.ts';
import type { RowFailure } from '../search/run-failure.ts';
import type { Situation } from '../search/situations.ts';
import { type CellVerdict, judgeStore, type StoreVerdict } from '../search/verdicts.ts';
import type { NamedStore } from '../stores.ts';
import { describeAdvice, formatAdvice, listPromisingLines } from './advice.ts';
import { type CrashPointReport, describeCrashPoints, reportCrashPoints } from './crash-points.ts';
import { groupByCause } from './group-causes.ts';

export interface GradeReport {
  readonly version: string;
  readonly verdict: StoreVerdict;
  readonly stores: readonly StoreTable[];
}

export interface StoreTable extends NamedStore {
  /** By the promised cells alone. */
  readonly verdict: StoreVerdict;
  /** Why the store could not be run, or got no fault. */
  readonly error?: string | undefined;
  /** Set if it could not be started, written or read, so that no fault was tried. */
  readonly neverServed: boolean;
  /** How long the store has run without a restart, in simulated time. Absent if no promised row has crash points. */
  readonly uptimeMs?: number | undefined;
  /** The model of registers that its scenario promises. */
  readonly promisedModel?: string | undefined;
  /** The causes of the previous grading that have not shown again, each with the runs that could have shown it. */
  readonly unseen: readonly EarlierSummary[];
  /** The `sometimes` assertions that no run has reached. They prevent a pass. */
  readonly unreached: readonly string[];
  readonly remarks: readonly string[];
  readonly caveats: readonly Caveat[];
  readonly baseline: readonly string[];
  readonly codeCoverage?: CodeCoverage | undefined;
  readonly rows: readonly TableRow[];
  /** With `--rows`: the other rows that apply. No mixed or aimed faults have run either. */
  readonly leftOut?: readonly Pick<TableRow, 'name' | 'promised'>[] | undefined;
  readonly failures: readonly TableFailure[];
  /** The lines of a scenario that hold the store to what it has survived. */
  readonly advice: readonly string[];
  readonly adviceNotes: readonly string[];
  /** What the scenario would need, so that more of the failures break a promise. */
  readonly promisingLines: readonly string[];
}

export interface EarlierSummary {
  readonly summary: string;
  readonly runs: number;
  /** What its saved run has shown with its saved baseline. */
  readonly savedRun?: SavedRunAnswer;
  /** Set if that run has broken a promise, but passes with today's baseline. */
  readonly retestPasses?: true;
  /** After the rows: why they have not confirmed a fix, and what would confirm it. */
  readonly gap?: string | undefined;
}

export interface TableRow {
  readonly name: string;
  readonly title: string;
  readonly promised: boolean;
  readonly notApplicable?: string | undefined;
  /** The kinds of faults that a row of mixed faults had. */
  readonly mixes?: readonly string[] | undefined;
  readonly runs: number;
  /** The commands that replay them. A run that the tracer could not finish has none. */
  readonly commands: readonly string[];
  readonly writesReadBack: number;
  readonly cells: Readonly<Record<Column, TableCell>>;
  /** The strongest model that the reads have met. */
  readonly model?: string | undefined;
  readonly servedPercent?: number | undefined;
  readonly recoveryMs?: number | undefined;
  readonly crashPoints?: CrashPointReport | undefined;
}

export interface TableCell {
  readonly verdict: CellVerdict;
  readonly promised: boolean;
  /** Their numbers. */
  readonly failures: readonly number[];
  readonly reason?: string | undefined;
}

export interface TableFailure
  extends Pick<
    RowFailure,
    'column' | 'checker' | 'key' | 'text' | 'cause' | 'file' | 'command' | 'steps' | 'diagnosis'
  > {
  /** Counts through all stores, from 1. */
  readonly number: number;
  /** Counts the causes of its store from 1, beginning with the bugs. Reports show this number. */
  readonly causeNumber: number;
  /** The title of its row. */
  readonly situation: string;
  readonly promised: boolean;
  readonly accepted: boolean;
  /** Whether the scenario expects its checker to fail. */
  readonly expected: boolean;
  /** Set if only the saved faults of an earlier finding have shown it. */
  readonly retried: boolean;
  /** Whether the previous grading had its cause. Absent in a first grading. */
  readonly seenBefore?: boolean | undefined;
  /** Whether the saved faults of that cause have failed again. Otherwise another bug may have the same symptom. */
  readonly savedFaultsFail?: boolean | undefined;
  /** Set if the saved run of that cause has passed. */
  readonly savedRunPasses?: true;
}

/** A store while it is being graded. */
export interface GradedStore extends NamedStore {
  isFinished: boolean;
  grading?: StoreGrading;
  /** As its file states it. */
  swarm?: Readonly<Record<string, unknown>>;
  error?: string;
  codeCoverage?: CodeCoverage | undefined;
  /** Absent in a first grading. */
  earlier?: readonly EarlierCause[] | undefined;
  notes?: readonly string[];
}

/** Returns the report, and the compressed run of each failure in the order of their numbers. */
export function createGradeReport(
  stores: readonly GradedStore[],
  isStopped: boolean,
): { readonly report: GradeReport; readonly timelines: readonly string[] } {
  const failures = stores.flatMap(listInRows).map(({ failure }) => failure);
  const tables = stores.map((store) => createTable(store, (failure) => failures.indexOf(failure) + 1));
  const has = (verdict: StoreVerdict): boolean => tables.some((table) => table.verdict === verdict);
  const report = {
    version,
    verdict: chooseVerdict(has('failed'), isStopped || has('undecided')),
    stores: tables,
  };
  return {
    report: mapTexts(maskSecrets(report), escapeDirection),
    timelines: failures.map(({ timeline }) => timeline),
  };
}

/** Returns the failures of a store in the order of their numbers. */
export function listInRows({
  grading,
}: GradedStore): readonly { failure: RowFailure; situation: Situation }[] {
  return (grading?.shownRows ?? []).flatMap(({ failures, situation }) =>
    COLUMNS.flatMap((column) => failures.filter((failure) => failure.column === column)).map((failure) => ({
      failure,
      situation,
    })),
  );
}

function chooseVerdict(hasFailed: boolean, isOpen: boolean): StoreVerdict {
  if (hasFailed) return 'failed';
  return isOpen ? 'undecided' : 'passed';
}

const FORWARDED_READS =
  'the hosts were not compared, since one host seems to supply the values of all reads; to compare their own copies, add `state` to the service: a command that prints what its host holds';

function createTable(store: GradedStore, getNumber: (failure: RowFailure) => number): StoreTable {
  const { name, file, grading, swarm, error = grading?.obstacle, isFinished, earlier, notes = [] } = store;
  const { shownRows: rows = [], scenario, unreachedGoals: unreached = [], remarks = [] } = grading ?? {};
  const seen = earlier?.flatMap(({ seen, savedRun }) =>
    seen.map((one) => ({ ...one, verdict: savedRun?.answer.verdict })),
  );
  const neverServed = grading?.cannotServe === true;
  const failures = listInRows(store).map(
    ({ failure, situation: { title, isPromised } }): Omit<TableFailure, 'causeNumber'> => {
      const { column, checker, key, text, cause, command, steps, diagnosis } = failure;
      const alike = seen?.filter((one) => one.failure.diagnosis?.id === diagnosis?.id);
      return {
        number: getNumber(failure),
        situation: title,
        promised: isPromised && failure.breaksPromise,
        accepted: failure.isAccepted,
        expected: scenario?.expectations.find((named) => named.checker === checker)?.wanted === 'broken',
        retried: failure.isRetried === true,
        seenBefore: alike && alike.length > 0,
        savedFaultsFail: alike?.some((one) => one.saved || one.verdict === 'failed'),
        ...(alike?.some((one) => one.verdict === 'passed') && { savedRunPasses: true }),
        ...{ column, checker, key, text, cause, file: failure.file, command, steps, diagnosis },
      };
    },
  );
  const causes = groupByCause(failures, neverServed);
  const hasAdvice = grading && isFinished && !grading.leftOut;
  return {
    name,
    file,
    verdict: judgeStore(
      [...(grading?.rows ?? []), ...(grading?.savedMixtures ?? [])],
      unreached.length > 0 || !isFinished || error !== undefined,
    ),
    error,
    neverServed,
    uptimeMs: grading?.uptimeTicks,
    promisedModel: scenario && findPromise(scenario, 'register'),
    unseen: (earlier ?? [])
      .filter((cause) => cause.seen.length === 0)
      .map((cause) => ({
        ...summarizeEarlier(cause, earlier ?? []),
        ...(cause.remainingGap && { gap: cause.remainingGap }),
      })),
    unreached,
    remarks: [
      ...describeCrashPoints(rows, scenario?.baseline),
      ...rows.flatMap(({ runs, situation }) =>
        runs.findLast(({ rare }) => rare && !rare.kind)?.rare?.lacksActionInOutage
          ? `${situation.title} did not succeed while another host was down, so catching up with it was not tested`
          : [],
      ),
      ...(rows.some((row) => row.hasKeptLeader)
        ? ['no new leader was cut off, since no host took over']
        : []),
      ...(scenario?.baseline?.forwardsReads && !scenario.hosts.some(({ process }) => process?.state)
        ? [FORWARDED_READS]
        : []),
      ...remarks,
      ...notes,
    ],
    caveats: mergeCaveats(
      ...rows.flatMap(({ runs, repeats }) => [...runs, ...repeats].map(({ caveats }) => caveats)),
    ),
    baseline: scenario?.baseline?.lines ?? [],
    codeCoverage: store.codeCoverage,
    rows: rows.map((row) => createRow(row, must(grading, 'a grading'), getNumber)),
    leftOut: grading?.leftOut?.map((row) => ({ name: row.name, promised: row.isPromised })),
    failures: failures.map((failure) => ({
      ...failure,
      causeNumber: causes.findIndex((cause) => cause.failures.includes(failure)) + 1,
    })),
    advice: hasAdvice ? formatAdvice(grading, swarm) : [],
    promisingLines: grading ? listPromisingLines(grading) : [],
    adviceNotes: [
      ...(hasAdvice ? describeAdvice(grading) : []),
      ...(hasAdvice && rows.length > grading.rows.length
        ? ['This leaves aside the failures of the earlier mixtures.']
        : []),
    ],
  };
}

/** Two causes with one summary are told apart by their rows, or else by their keys, which name the service and the error. */
export function summarizeEarlier(cause: EarlierCause, all: readonly EarlierCause[]): EarlierSummary {
  const describe = ({ failures: [first] }: EarlierCause): readonly string[] => {
    const { diagnosis, key, situation } = must(first, 'a finding');
    const summary = diagnosis?.summary ?? key;
    return [summary, `${summary}, in "${situation}"`, `${summary} (${key})`];
  };
  const others = all.filter((other) => other !== cause).flatMap(describe);
  const names = describe(cause);
  return {
    summary: others.includes(`${names[0]}`)
      ? (names.find((name) => !others.includes(name)) ?? `${names[1]}`)
      : (cause.failures[0]?.diagnosis?.summary ?? `${names[0]}`),
    runs: cause.cleanRuns,
    ...(cause.savedRun && { savedRun: cause.savedRun.answer }),
    ...(cause.savedRun?.broken.length && !cause.isDisputed && { retestPasses: true }),
  };
}

function createRow(
  row: Row,
  { rows: [calm = row], scenario }: StoreGrading,
  getNumber: (failure: RowFailure) => number,
): TableRow {
  const { name, title, isPromised, obstacle, plan, choice = scenario.roundLimits } = row.situation;
  const createCell = (column: Column): TableCell => {
    const cell = row.getCell(column);
    return {
      verdict: cell.verdict,
      promised: cell.isPromised,
      failures: cell.failures.map(getNumber),
      reason: cell.reason,
    };
  };
  const cells = Object.fromEntries(
    COLUMNS.map((column) => [column, createCell(column)]),
  ) as TableRow['cells'];
  const share = measureRate(row) / measureRate(calm);
  const waits = row.runs.flatMap(({ service }) => service?.recoveryMs ?? []);
  return {
    name,
    title,
    promised: isPromised && obstacle === undefined,
    notApplicable: obstacle,
    mixes: plan ? undefined : choice?.kinds,
    runs: row.runs.length + row.repeats.length,
    commands: [...row.runs, ...row.repeats].flatMap(({ command }) => command ?? []),
    crashPoints: reportCrashPoints(row),
    writesReadBack: row.tested?.writesReadBack ?? 0,
    cells,
    model: ['passed', 'failed'].includes(cells.reads.verdict)
      ? row.models.find((model) => model !== 'holds')
      : undefined,
    servedPercent:
      Number.isFinite(share) && calm.tested?.writesReadBack
        ? Math.min(100, Math.round(100 * share))
        : undefined,
    recoveryMs: cells.recovery.verdict === 'passed' && waits.length > 0 ? Math.max(...waits) : undefined,
  };
}

/** Returns the successes per turn of the clients, or NaN if no turn was counted. */
function measureRate({ runs }: Row): number {
  const count = (field: 'turns' | 'successes'): number =>
    runs.reduce((sum, { service }) => sum + (service?.[field] ?? 0), 0);
  return count('successes') / count('turns');
}
