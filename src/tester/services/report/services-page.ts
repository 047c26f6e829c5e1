import { formatCount } from '../../../base/lib/words.ts';
import { formatDocument, type PageParts } from '../../../runner/report/html/document.ts';
import { escapeJson, escapeText } from '../../../runner/report/html/escape.ts';
import {
  formatFooter,
  formatIdentity,
  formatOddsSection,
  type ReportFrame,
} from '../../../runner/report/html/page.ts';
import type { RunTraffic } from '../explain/traffic/run-traffic.ts';
import { foldSteps, type StepRow, selectSteps } from '../explain/traffic/select-steps.ts';
import { listSteps } from '../explain/traffic/steps.ts';
import { formatServicesHeadline } from '../recording/headline.ts';
import { type CheckResult, type ServicesRun, VERDICT_WORDS } from '../recording/services-run.ts';

/** The summary has at most this many steps, the last ones up to the failure. */
const MAX_STEPS = 200;

/** Formats `report.html` for a run of services: a static summary, and the page with the run embedded. */
export function formatServicesPage(run: ServicesRun, frame: ReportFrame, parts: PageParts): string {
  const { testcase, command, playCommand, encodedRun } = frame;
  const { title, purpose, seed, verdict, checks, remarks, traffic } = run;
  const { outcomes: [header = [], ...outcomes] = [], advice } = traffic.conclusion ?? {};
  const about = { name: testcase, play: playCommand, command, runsServices: true };
  const data = [
    `<script type="application/json" id="about">${escapeJson(about)}</script>`,
    `<script type="text/plain" id="run">${encodedRun}</script>`,
  ];
  const summary = [
    '<header>',
    `<p class="badge ${verdict}">${VERDICT_WORDS[verdict]}</p>`,
    `<h1>${escapeText(title)}</h1>`,
    `<p><strong>${escapeText(formatServicesHeadline(run))}</strong></p>`,
    `<p><code>${escapeText(testcase)}</code>, seed <code>${seed}</code></p>`,
    ...[purpose, ...remarks].filter(Boolean).map((text) => `<p class="faint">${escapeText(text)}</p>`),
    '</header>',
    ...formatTable('Outcomes', header, outcomes),
    ...(advice === undefined ? [] : [`<p><strong>Fix.</strong> ${escapeText(advice)}</p>`]),
    ...formatTable('Checks', ['checker', 'result', 'seen'], checks.map(formatCheck)),
    ...formatTable('What happened', ['ms', 'where', 'what', 'line'], formatSteps(traffic)),
    ...formatTable(
      'What happened',
      ['ms', 'what'],
      run.cluster ? run.evidence.map(({ tick, text }) => [`${tick}`, text]) : [],
    ),
    ...(run.fileCalls ?? []).flatMap(({ title, rows }) =>
      formatTable(title, ['call', 'file', 'result'], rows),
    ),
    ...formatOddsSection(frame),
    ...formatFooter(frame),
  ];
  return formatDocument(
    {
      title: `${testcase}, seed ${seed}: ${VERDICT_WORDS[verdict]}`,
      head: [formatIdentity(frame)],
      summary,
      data: encodedRun === '' ? [] : data,
    },
    parts,
  );
}

function formatCheck({ checker, verdict, met, seen, why }: CheckResult): readonly string[] {
  const result = VERDICT_WORDS[met && verdict === 'broken' ? 'intended' : verdict];
  return [checker, `${met ? '✓' : '✗'} ${result}`, why || seen];
}

function formatSteps(traffic: RunTraffic): readonly (readonly string[])[] {
  if (traffic.failure === undefined) return [];
  const rows = foldSteps(traffic, selectSteps(traffic, listSteps(traffic), traffic.focus?.lanes ?? []));
  const failureIndex = rows.findIndex(({ step }) => step.kind === 'failure');
  const formatRow = ({ step, foldedCount }: StepRow): readonly string[] => {
    const { at, kind, lane = -1, host = '', text, result, remark, source = '' } = step;
    if (foldedCount !== undefined) return ['', '', formatCount(foldedCount, 'more step'), ''];
    const what = [kind === 'failure' && 'failed:', text, result && `→ ${result}`, remark && `(${remark})`];
    return [`${at.tick}`, traffic.lanes[lane]?.title ?? host, what.filter(Boolean).join(' '), source];
  };
  return rows
    .slice(Math.max(0, failureIndex + 1 - MAX_STEPS))
    .slice(0, MAX_STEPS)
    .map(formatRow);
}

function formatTable(
  title: string,
  columns: readonly string[],
  rows: readonly (readonly string[])[],
): readonly string[] {
  const formatRow = (tag: string, cells: readonly string[]): string =>
    `<tr>${cells.map((cell) => `<${tag}>${escapeText(cell)}</${tag}>`).join('')}</tr>`;
  if (rows.length === 0) return [];
  return [
    `<section><h2>${escapeText(title)}</h2><div class="table-scroller"><table>`,
    `<thead>${formatRow('th', columns)}</thead><tbody>`,
    ...rows.map((cells) => formatRow('td', cells)),
    '</tbody></table></div></section>',
  ];
}
