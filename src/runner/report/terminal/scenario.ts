import { formatCount } from '../../../base/lib/words.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { Wording } from '../../../sim/trace/format/wording.ts';
import { withoutIdleRows } from '../../run/idle-rows.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { ScenarioResult } from '../../run/result.ts';
import { formatCaveats } from '../caveats.ts';
import { formatCallStatistics } from './calls.ts';
import { formatCoverage, formatLabeled } from './coverage.ts';
import { formatVerdictWithFacts } from './facts.ts';
import { type Paint, paintVerdict } from './paint.ts';
import { formatPointsTable, formatTotal } from './points.ts';
import { formatHeadline, formatRunFooter } from './run.ts';
import { wrapText } from './story.ts';
import { formatOtherFailures, formatVerdicts, formatWitnesses } from './verdicts.ts';

/** The width of the label column for `why` and `source`, including its margins. */
const LABEL_WIDTH = 10;

/** Formats the header printed before a scenario runs: its title, purpose, source and notes. */
export function formatScenarioHeader(
  run: Pick<ScenarioResult, 'testcase' | 'title' | 'why' | 'source' | 'seed' | 'remarks'>,
  paint: Paint,
  /** The baseline of services, or the design of the store. */
  setUpLines: readonly string[] = [],
): readonly string[] {
  const { why, source } = run;
  return [
    formatHeadline(run.testcase, run.title, run.seed, paint),
    ...(why === '' ? [] : formatParagraph('why', why)),
    ...(source === '' ? [] : formatParagraph('source', source)),
    ...setUpLines,
    ...run.remarks.map((remark) => `  ${paint.faint(`note: ${remark}`)}`),
  ];
}

/** Describes the scenario's workload. */
export interface ScenarioClients {
  /** The number of workload clients; 0 if all requests are scripted in the scenario. */
  readonly clientCount: number;
  /** The planned number of requests, and the last tick in which one could start. */
  readonly planned?: { readonly operations: number; readonly lastTick: number } | undefined;
}

/**
 * Formats the result of a scenario: request counts, each checker's verdict, statistics of calls to external
 * programs, the witnesses (evidence) of failures, and the footer.
 */
export function formatScenarioResult(
  result: ScenarioResult,
  clients: ScenarioClients,
  output: {
    readonly files: string;
    readonly command: string;
    readonly notes?: readonly string[];
    readonly told?: JudgedRow | undefined;
  },
  paint: Paint,
  wording: Wording,
): readonly string[] {
  const { requestCounts, points, calls, messages } = result;
  const checkerResults = withoutIdleRows(result.rows);
  return [
    ...(requestCounts.asked === 0 ? [] : [`  ${formatRequestCounts(result, clients, wording)}`]),
    ...(checkerResults.length === 0 ? [] : ['', ...formatVerdicts(checkerResults, paint)]),
    ...(calls === undefined ? [] : ['', ...formatCallStatistics(calls, messages.sent, paint)]),
    ...(points === undefined ? [] : ['', ...formatPointsTable(points, paint)]),
    ...(output.told
      ? formatOtherFailures(checkerResults, output.told, paint)
      : formatWitnesses(checkerResults, paint, wording)),
    ...(result.tested === undefined ? [] : ['', ...formatCoverage(result.tested)]),
    ...(output.notes ?? []).flatMap((note) => formatLabeled('note', note)),
    ...formatCaveats(result.caveats),
    '',
    ...formatVerdictWithFacts(
      `  ${paintVerdict(result.verdict, paint)}: ${formatScore(result)}`,
      result,
      paint,
    ),
    ...formatRunFooter(result, output.files, output.command, paint),
  ];
}

/** Formats a score such as `5/6 expectations met`, with one per checker or impossible state, and the points if there are any. */
export function formatScore({
  rows,
  points,
  facts,
}: Pick<ScenarioResult, 'rows' | 'points' | 'facts'>): string {
  const shownRows = withoutIdleRows(rows);
  if (shownRows.length === 0 && points !== undefined) return formatTotal(points, facts);
  const total = shownRows.length + (facts?.violations.length ?? 0);
  if (total === 0) return 'nothing was checked';
  const score = `${shownRows.filter((row) => row.met).length}/${total} expectations met`;
  return points === undefined ? score : `${score}, ${formatTotal(points, facts)}`;
}

function formatRequestCounts(
  { requestCounts: { asked: requestCount, ok, notFound = 0, failed, refused = 0, unknown } }: ScenarioResult,
  { clientCount, planned }: ScenarioClients,
  wording: Wording,
): string {
  const sender = clientCount === 0 ? 'the scenario' : formatCount(clientCount, 'client');
  // If the run ended before all planned requests were made, show both numbers.
  const countText =
    planned === undefined || requestCount >= planned.operations
      ? formatCount(requestCount, 'request')
      : `${requestCount} of ${formatCount(planned.operations, 'request')}, up to ${wording.time(planned.lastTick)}`;
  const missing = notFound > 0 ? `, ${formatCount(notFound, 'read')} found no value` : '';
  const refusals = refused > 0 ? `, ${refused} refused by their condition` : '';
  return `${sender} sent ${countText}: ${ok - notFound} ok${missing}${refusals}, ${failed - refused} failed, ${unknown} unknown`;
}

/** Formats a labeled paragraph, wrapped with a hanging indent. */
function formatParagraph(label: string, text: string): readonly string[] {
  return wrapText(
    sanitize(text.trim().replaceAll(/\s+/g, ' ')),
    `  ${label}`.padEnd(LABEL_WIDTH),
    ' '.repeat(LABEL_WIDTH),
  );
}
