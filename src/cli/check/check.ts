import { writeFileSync } from 'node:fs';
import type { EventTable } from '../../check/history/event-table.ts';
import type { Operation } from '../../check/history/history.ts';
import type { CheckOptions } from '../../check/judged-events.ts';
import type { ClientOperation } from '../../check/operation.ts';
import type { Json } from '../../lib/json.ts';
import { formatHistoryPage } from '../../report/html/history-page.ts';
import type { CheckedHistory, UnreadFile } from '../../report/terminal/check.ts';
import { formatCheck, formatChecks } from '../../report/terminal/check.ts';
import { describeHistory } from '../../report/terminal/history-report.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { version } from '../home.ts';
import { out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { pageParts } from '../report/page-parts.ts';
import { explainFailedWrite } from '../system-error.ts';
import { badInput, badUsage } from '../user-error.ts';
import { HistoryFiles } from './history-files.ts';
import { findInputs } from './input-files.ts';
import { judgeHistory, judgeSeparately } from './judge-histories.ts';

export interface CheckCommandOptions extends CheckOptions {
  /** Files, folders, or `-` for stdin. */
  readonly paths: readonly string[];
  /**
   * Whether to merge all files into one history. If `undefined`, this is detected from their clients and
   * timestamps.
   */
  readonly merge: boolean | undefined;
  /** Path of the HTML report to write, if any. */
  readonly report: string | undefined;
  readonly json: boolean;
  readonly colour: boolean | undefined;
}

/**
 * Implements the `check` command: checks histories of client operations recorded from other systems (such as
 * Jepsen's) against a consistency model, and prints the verdicts.
 */
export async function check(options: CheckCommandOptions): Promise<ExitStatus> {
  const inputs = findInputs(options.paths);
  const paths = inputs.map(({ path }) => path);
  if (inputs.length === 1 || options.merge === true) return checkAsOneHistory(paths, options);
  const { checked, unread, others, isOneRun } = judgeSeparately(inputs, options);
  // Whether the files belong to one run is only known after reading each of them.
  if (isOneRun && options.merge === undefined) return checkAsOneHistory(paths, options);
  if (options.report !== undefined)
    throw badUsage(
      `--report with ${inputs.length} files; allowed: one file, or --merge if they are one history`,
    );
  if (checked.length + unread.length === 0)
    throw badInput(`${options.paths.join(', ')}: none of ${others.length} files is a history`);
  if (options.json) out.line(JSON.stringify([...checked.map(checkToJson), ...unread], undefined, 2));
  else
    for (const line of formatChecks({ checked, unread, others }, await choosePaint(options.colour)))
      out.line(line);
  return chooseExitStatus(checked, unread);
}

async function checkAsOneHistory(
  paths: readonly string[],
  options: CheckCommandOptions,
): Promise<ExitStatus> {
  const files = new HistoryFiles();
  const judged = judgeHistory(files, paths, options);
  const checked = options.merge === undefined && paths.length > 1 ? withMergeNote(judged) : judged;
  if (options.json) out.line(JSON.stringify(checkToJson(checked), undefined, 2));
  else for (const line of formatCheck(checked, await choosePaint(options.colour))) out.line(line);
  if (options.report !== undefined) writeHistoryPage(options.report, checked, files.table);
  return EXIT[checked.judged.verdict.kind];
}

function withMergeNote(checked: CheckedHistory): CheckedHistory {
  const note = 'the files are merged by time, since each has other clients (--no-merge: checked one by one)';
  return { ...checked, judged: { ...checked.judged, notes: [...checked.judged.notes, note] } };
}

/** A violation takes precedence over an unreadable file, which takes precedence over an undecided history. */
function chooseExitStatus(checked: readonly CheckedHistory[], unread: readonly UnreadFile[]): ExitStatus {
  const kinds = new Set(checked.map(({ judged }) => judged.verdict.kind));
  if (kinds.has('broken')) return EXIT.broken;
  if (unread.length > 0) return EXIT.badInput;
  return kinds.has('undecided') ? EXIT.undecided : EXIT.holds;
}

/** Converts a checked history to its `--json` output. */
function checkToJson({ name, judged }: CheckedHistory): { readonly [name: string]: Json } {
  const { model, operations, keys, verdict, notes } = judged;
  const commonFields = {
    file: name,
    model,
    operations,
    keys,
    verdict: verdict.kind,
    ...(notes.length === 0 ? {} : { notes }),
  };
  if (verdict.kind === 'holds') return commonFields;
  if (verdict.kind === 'undecided') return { ...commonFields, reason: verdict.why };
  const { why, anomaly, operations: witness, longest, rows } = verdict;
  return {
    ...commonFields,
    why,
    anomaly,
    witness: operationsToJson(witness, rows?.operations),
    ...(longest === undefined ? {} : { longest: operationsToJson(longest, rows?.longest) }),
  };
}

/**
 * Register and key-value checks also report each operation as a row with `verb`, `observed` and `written`.
 * Returns that row, with the line number, where there is one, and the plain operation otherwise.
 */
function operationsToJson(
  operations: readonly ClientOperation[],
  rows: readonly Operation[] | undefined,
): readonly Json[] {
  return operations.map((operation, index) => {
    const row = rows?.[index];
    return row === undefined ? { ...operation } : { ...row, line: operation.line };
  });
}

/** Writes an HTML report with the verdict and a diagram of the history's events. */
function writeHistoryPage(path: string, checked: CheckedHistory, events: EventTable): void {
  const page = formatHistoryPage(describeHistory(checked, events), version, pageParts());
  explainFailedWrite(path, 'choose another file with --report FILE', () => {
    writeFileSync(path, page);
  });
}
