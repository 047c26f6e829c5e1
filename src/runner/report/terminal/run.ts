import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { ClassicResult, CommonResult } from '../../run/result.ts';
import { VERDICT_NAMES } from '../../run/verdict.ts';
import { formatVerdictWithFacts } from './facts.ts';
import { getVerdictPaint, type Paint, paintVerdict } from './paint.ts';
import { formatPointsTable, formatTotal } from './points.ts';
import { type Cell, formatLabeledRows, formatTable, INDENT_CELL, type LabeledRow } from './table.ts';
import { formatWitnesses } from './verdicts.ts';

/** Where a run's output was written, and how to reproduce it. */
export interface RunFiles {
  /** The names of the log files written to the working directory. */
  readonly logs: readonly string[];
  /** The folder with all of the run's output. */
  readonly folder: string;
  /** The command that reproduces the run. */
  readonly command: string;
}

/** Formats the header printed before a classic testcase (a `*.conf` file graded by points) runs. */
export function formatClassicHeader(
  run: Pick<CommonResult, 'testcase' | 'title' | 'seed' | 'remarks'>,
  paint: Paint,
  designLines: readonly string[] = [],
): readonly string[] {
  return [
    formatHeadline(run.testcase, run.title, run.seed, paint),
    ...designLines,
    ...run.remarks.map((remark) => `  ${paint.faint(`note: ${remark}`)}`),
  ];
}

/** Formats the result of a classic testcase: the score table, the verdict and the footer. */
export function formatClassicResult(
  result: ClassicResult,
  runFiles: RunFiles,
  paint: Paint,
): readonly string[] {
  const { logs, folder, command } = runFiles;
  return [
    '',
    ...formatPointsTable(result.points, paint),
    ...formatWitnesses(result.rows ?? [], paint),
    '',
    ...formatVerdictWithFacts(`  ${formatVerdict(result, paint)}`, result, paint),
    ...formatRunFooter(result, formatFiles(folder, logs), command, paint),
  ];
}

/** Formats the footer of every run: its digest (a hash of all events), its files and how to reproduce it. */
export function formatRunFooter(
  { digest, messages }: CommonResult,
  filesText: string,
  command: string,
  paint: Paint,
): readonly string[] {
  const rows: readonly LabeledRow[] = [
    [
      'digest',
      `${digest} over ${formatCount(digest.events, 'event')}, ${formatCount(messages.sent, 'message')} sent`,
    ],
    ['files', filesText],
    ['reproduce', command],
  ];
  return formatLabeledRows(rows, paint);
}

/** One line in the summary of several runs. */
export type RunSummary = Pick<CommonResult, 'testcase' | 'verdict'> & {
  readonly score: string;
  /** Undefined if an error has ended the run. */
  readonly digest: CommonResult['digest'] | undefined;
};

/** Formats the summary printed after several runs, with one line per run. */
export function formatSummary(results: readonly RunSummary[], paint: Paint): readonly string[] {
  return formatTable(
    results.map((result): readonly Cell[] => [
      INDENT_CELL,
      { text: VERDICT_NAMES[result.verdict], paint: getVerdictPaint(result.verdict, paint) },
      { text: result.score, right: true },
      { text: result.testcase },
      { text: result.digest?.toString() ?? '', paint: paint.faint },
    ]),
  );
}

function formatVerdict({ verdict, points, facts }: ClassicResult, paint: Paint): string {
  const ungradable = points.total - points.gradable;
  const note = ungradable === 0 || points.gradable === 0 ? '' : ` (${ungradable} could not be graded)`;
  return `${paintVerdict(verdict, paint)}: ${formatTotal(points, facts)}${note}`;
}

/** Formats the first line of a run: `read  quorum reads on 10 nodes, seed 1`. */
export function formatHeadline(testcase: string, title: string, seed: number, paint: Paint): string {
  return `${paint.strong(testcase)}  ${sanitize(title)}, seed ${seed}`;
}

/** @param logs those that were copied to the working directory */
export function formatFiles(folder: string, logs: readonly string[]): string {
  return logs.length === 0 ? folder : `${folder}; copies in this folder: ${joinWithAnd(logs)}`;
}
