import { MAX_SEED } from '../../../base/lib/random.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { mergeCaveats } from '../../../base/model/caveat.ts';
import { isGoal } from '../../../scenario/goal.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { ACTION_CLAIM, addCoverage } from '../../run/recovery/coverage.ts';
import { VERDICT_NAMES } from '../../run/verdict.ts';
import { CHART_FILE, TABLE_FILE } from '../../search/sweep/fact-tally.ts';
import { type FailureGroup, formatRepeatWarning } from '../../search/sweep/summary.ts';
import type { SweepProgress } from '../../search/sweep/sweep.ts';
import { formatCaveats } from '../caveats.ts';
import { formatExperimentTable } from '../experiment/table.ts';
import type { SweepReport, SweptTestcaseReport } from '../sweep-result.ts';
import { formatCoverage, formatLabeled } from './coverage.ts';
import type { Paint } from './paint.ts';
import type { Cell, LabeledRow } from './table.ts';
import { createStatusCell, formatLabeledRows, formatTable, INDENT_CELL } from './table.ts';

/** The throughput of a sweep: the runs completed and the time elapsed since this process started. */
export interface SweepThroughput {
  readonly runs: number;
  readonly elapsedMs: number;
}

/** Where a sweep's output was written, and the command that resumes it. */
export interface SweepFiles {
  readonly folder: string;
  readonly resumeCommand: string;
  /** The paths of the minimized testcases written by `--shrink`. */
  readonly shrunkPaths: readonly string[];
  /** What the sweep has left untested. */
  readonly notes?: readonly string[];
}

/** The maximum number of reproduction commands printed per failure. */
const MAX_COMMANDS = 3;

/** Optional inputs for the progress line. */
export interface SweepLimits {
  /** The time limit, measured from the start of this process. */
  readonly timeLimitMs?: number | undefined;
  /** The current number of worker processes, if the sweep runs through a queue. */
  readonly workerCount?: number | undefined;
}

/**
 * Formats the progress line of a sweep. An open-ended sweep shows no total.
 * @example 120 of 1000 runs, 3 not passed, 45 seeds/s, 20 s left, 4 workers
 */
export function formatProgress(
  { done, planned, failed }: SweepProgress,
  throughput: SweepThroughput,
  { timeLimitMs = Number.POSITIVE_INFINITY, workerCount }: SweepLimits = {},
): string {
  // An open-ended sweep plans to run every possible seed.
  const isEndless = planned >= MAX_SEED;
  const untilDoneMs =
    isEndless || throughput.runs === 0
      ? Number.POSITIVE_INFINITY
      : ((planned - done) * throughput.elapsedMs) / throughput.runs;
  const remainingMs = Math.min(untilDoneMs, Math.max(0, timeLimitMs - throughput.elapsedMs));
  const runsText = isEndless ? formatCount(done, 'run') : `${done} of ${formatCount(planned, 'run')}`;
  const parts = [runsText, `${failed} not passed`, formatRate(throughput)];
  if (Number.isFinite(remainingMs)) parts.push(`${formatDuration(remainingMs)} left`);
  if (workerCount !== undefined)
    parts.push(workerCount === 0 ? 'no workers' : formatCount(workerCount, 'worker'));
  return parts.join(', ');
}

/**
 * Formats the final report of a sweep (many runs of testcases under different seeds): a row per testcase, the
 * failures with commands to reproduce them, and the overall verdict.
 */
export function formatSweep(
  sweep: SweepReport,
  throughput: SweepThroughput,
  files: SweepFiles,
  paint: Paint,
): readonly string[] {
  const isExperiment = sweep.testcases[0]?.set !== undefined;
  const failureLines = sweep.testcases.flatMap((testcase) =>
    isExperiment
      ? formatCommonestGroup(testcase, paint)
      : testcase.groups.flatMap((group) => formatGroup(group, testcase, paint)),
  );
  const remarkLines = sweep.testcases.flatMap((testcase) => [
    ...formatVacuous(testcase, paint),
    ...formatUnrepeatable(testcase),
    ...formatLosses(testcase),
  ]);
  const tested = sweep.testcases.map((testcase) => testcase.tested).reduce(addCoverage, undefined);
  const notes = files.notes ?? [];
  const coverageLines = [
    ...(tested ? formatCoverage(tested) : []),
    ...notes.flatMap((note) => formatLabeled('note', note)),
  ];
  const runCount = sweep.testcases.reduce((sum, testcase) => sum + testcase.runs, 0);
  const rows: readonly LabeledRow[] = [
    ['digest', `${sweep.digest} over ${formatCount(runCount, 'run')}`],
    [
      'speed',
      `${formatCount(throughput.runs, 'run')} in ${formatDuration(throughput.elapsedMs)}, ${formatRate(throughput)}`,
    ],
    [
      'files',
      `${isExperiment ? `${CHART_FILE}, ${TABLE_FILE}, ` : ''}journal.ndjson and summary.json in ${files.folder}`,
    ],
    ...files.shrunkPaths.map((path) => ['shrunk', path] as const),
    ...(sweep.left === 0 ? [] : [['resume', files.resumeCommand] as const]),
  ];
  return [
    ...(isExperiment
      ? formatExperimentTable(sweep, paint)
      : formatTable(sweep.testcases.map((testcase) => createRow(testcase, paint)))),
    ...(failureLines.length + remarkLines.length === 0 ? [] : ['', ...failureLines, ...remarkLines]),
    ...(coverageLines.length === 0 ? [] : ['', ...coverageLines]),
    ...formatCaveats(mergeCaveats(...sweep.testcases.map(({ caveats }) => caveats))),
    '',
    `  ${formatVerdict(sweep, runCount, paint)}`,
    ...formatLabeledRows(rows, paint),
  ];
}

/** Formats the first failure that is not accepted, for a sweep that goes on. Empty if there is none. */
export function formatFirstFailure({ testcases }: SweepReport): readonly string[] {
  for (const { testcase, groups, commandFor } of testcases)
    for (const { kind, failure, seeds, isAccepted } of groups)
      if (kind === 'broken' && !isAccepted)
        return [`first failure: ${testcase}: ${failure}`, `  reproduce  ${commandFor(seeds[0] ?? 0)}`];
  return [];
}

function createRow(
  { testcase, runs: runCount, held: passedCount, digest, groups, unjudged }: SweptTestcaseReport,
  paint: Paint,
): readonly Cell[] {
  const verdict = passedCount === 0 || unjudged.length > 0 ? 'undecided' : 'held';
  return [
    INDENT_CELL,
    createMark(groups.find(({ isAccepted }) => !isAccepted)?.kind ?? verdict, paint),
    { text: testcase },
    { text: `${passedCount} of ${formatCount(runCount, 'seed')} passed`, right: true },
    { text: digest, paint: paint.faint },
  ];
}

function createMark(verdict: FailureGroup['kind'] | 'held', paint: Paint): Cell {
  return verdict === 'undecided'
    ? { text: '?', paint: paint.faint }
    : createStatusCell(verdict === 'held', paint);
}

/** Formats the seeds that failed in the same way, with commands that reproduce the first few. */
function formatGroup(
  { kind, failure, count: seedCount, seeds, isAccepted, reason, suspects = [] }: FailureGroup,
  { testcase, held: passedCount, commandFor }: SweptTestcaseReport,
  paint: Paint,
): readonly string[] {
  const printedSeeds = seeds.slice(0, MAX_COMMANDS);
  const seedList = seedCount > seeds.length ? `${seeds.join(', ')} …` : seeds.join(', ');
  if (isAccepted)
    return [
      `  ${paint.faint('–')}  ${testcase}: ${failure}; accepted, ${formatCount(seedCount, 'seed')}: ${seedList}`,
    ];
  const mark = createMark(kind, paint);
  return [
    `  ${mark.paint?.(mark.text)}  ${testcase}: ${failure}; ${formatCount(seedCount, 'seed')}: ${seedList}`,
    ...(reason?.split('\n') ?? []).map(
      (line, index) => `       ${index === 0 ? 'reason' : '      '}     ${sanitize(line)}`,
    ),
    ...suspects.map(
      ({ fault, passed }) =>
        `       ${seedCount === 1 ? 'it had  ' : 'each had'}   ${fault}, which ${passed} of ${formatCount(passedCount, 'passing run')} had`,
    ),
    ...printedSeeds.map((seed) => `       reproduce  ${commandFor(seed)}`),
  ];
}

/**
 * Formats the claims that were `vacuous` (had nothing to check) under some seeds. One that was vacuous under
 * every seed is `unjudged`, which makes the testcase undecided.
 */
function formatVacuous(report: SweptTestcaseReport, paint: Paint): readonly string[] {
  const { testcase, runs: runCount, vacuous, unjudged } = report;
  return vacuous.map(({ claim, count: seedCount }) => {
    const isNeverJudged = unjudged.includes(claim);
    const mark = isNeverJudged ? '?' : '–';
    const seedShare = isNeverJudged
      ? `any of ${formatCount(runCount, 'seed')}`
      : `${seedCount} of ${formatCount(runCount, 'seed')}`;
    // A `sometimes` claim marks a place in a custom protocol that at least one run should reach.
    const reason = isGoal(claim) || claim.startsWith(ACTION_CLAIM) ? 'not reached' : 'nothing to check';
    return `  ${paint.faint(mark)}  ${testcase}: ${claim}: ${reason} in ${seedShare}`;
  });
}

/** Keeps the table of an experiment on the screen. */
function formatCommonestGroup(report: SweptTestcaseReport, paint: Paint): readonly string[] {
  const group = report.groups.find(({ isAccepted }) => !isAccepted) ?? report.groups[0];
  if (group === undefined) return [];
  const otherCount = report.groups.length - 1;
  return [
    ...formatGroup({ ...group, seeds: group.seeds.slice(0, 1) }, report, paint),
    ...(otherCount === 0 ? [] : [`       summary.json has ${formatCount(otherCount, 'other failure')}`]),
  ];
}

/** A testcase may allow runs to lose keys or split. */
function formatLosses(report: SweptTestcaseReport): readonly string[] {
  const { testcase, runs, commandFor } = report;
  const format = (what: string, count?: number, seed?: number): readonly string[] =>
    seed === undefined
      ? []
      : [
          `  !  ${testcase}: ${what} in ${count} of ${formatCount(runs, 'seed')}`,
          `       reproduce  ${commandFor(seed)}`,
        ];
  return [
    ...format('keys are LOST', report.runsWithLostKeys, report.seedWithLostKeys),
    ...format('the group ends SPLIT', report.runsWithSplitGroup, report.seedWithSplitGroup),
  ];
}

function formatUnrepeatable({ testcase, unrepeatable }: SweptTestcaseReport): readonly string[] {
  return unrepeatable === undefined ? [] : [`  !  ${testcase}: ${formatRepeatWarning(unrepeatable)}`];
}

function formatVerdict(
  { verdict, ended, left: remainingCount, testcases }: SweepReport,
  runCount: number,
  paint: Paint,
): string {
  const ending = { finished: '', time: ': time limit reached', stopped: ': stopped' }[ended];
  const remaining =
    remainingCount === undefined || remainingCount === 0
      ? ''
      : `, ${formatCount(remainingCount, 'run')} left`;
  // A sweep can be undecided without an undecided run, for example if it was stopped.
  const affectedCount =
    verdict === 'holds' ? 0 : testcases.reduce((sum, testcase) => sum + testcase[verdict], 0);
  const runsText = `${affectedCount === 0 ? '' : `${affectedCount} of `}${formatCount(runCount, 'run')}`;
  const text = `${verdict === 'crashed' ? verdict : VERDICT_NAMES[verdict]}: ${runsText}${remaining}${ending}`;
  const lossCount = testcases.reduce((sum, { runsWithLostKeys = 0 }) => sum + runsWithLostKeys, 0);
  const loss = `; keys are LOST in ${lossCount} of them, which the testcase allows`;
  if (verdict === 'holds') return paint.good(text) + (lossCount > 0 ? loss : '');
  if (verdict === 'crashed')
    return paint.bad(`${text}; a crash is a bug in Orrery, so keep the testcase and the seed`);
  return verdict === 'undecided' ? text : paint.bad(text);
}

function formatRate({ runs, elapsedMs }: SweepThroughput): string {
  const perSecond = (runs * 1_000) / Math.max(elapsedMs, 1);
  const [rate, unit] = perSecond < 1 ? [60 * perSecond, 'min'] : [perSecond, 's'];
  return `${rate.toFixed(rate < 10 ? 1 : 0)} seeds/${unit}`;
}

/** Formats a duration, such as `0.4 s`, `12 s`, `3 min 12 s` or `2 h 5 min`. */
export function formatDuration(durationMs: number): string {
  if (durationMs < 10_000) return `${(durationMs / 1_000).toFixed(1)} s`;
  const seconds = Math.round(durationMs / 1_000);
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  if (minutes < 60) return `${minutes} min ${seconds % 60} s`;
  return `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}
