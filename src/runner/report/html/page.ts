import { formatKey } from '../../../sim/trace/format/name.ts';
import type { FailureOdds, Rise } from '../../explain/futures.ts';
import type { Story } from '../../explain/story.ts';
import type { SavedRun } from '../../open/saved-run.ts';
import type { JudgedRow } from '../../run/judge.ts';
import type { RunFacts } from '../../run/simulate.ts';
import { createBadge, formatDamage } from '../terminal/damage.ts';
import { formatRise } from '../terminal/odds.ts';
import { formatDocument, type PageParts } from './document.ts';
import { escapeJson, escapeText } from './escape.ts';
import { drawOddsChart } from './odds-chart.ts';

/** What the report of every kind of run has. */
export interface ReportFrame extends SavedRun {
  /** How likely the failure was at each tick, if that was measured. */
  readonly odds: OddsMeasurement | undefined;
  /** The command that reproduces the run. */
  readonly command: string;
  /** The command that opens the run in the player; '' if it cannot be simulated again. */
  readonly playCommand: string;
  /** The recorded run, deflated and base64-encoded; '' if it is too large to embed. */
  readonly encodedRun: string;
}

/** The content of a run's HTML report. */
export interface ReportContent extends ReportFrame {
  readonly title: string;
  /** The testcase's purpose and the publication that it is based on; '' if it states none. */
  readonly purpose: string;
  readonly source: string;
  readonly verdict: 'holds' | 'broken' | 'undecided';
  /** The formatted score; '' if the run is not graded. */
  readonly points: string;
  readonly rows: readonly ReportRow[];
  readonly facts: RunFacts | undefined;
  readonly remarks: readonly string[];
  /** One sentence on the first failure, or on the faults that the run survived. */
  readonly headline: string;
  /** The step-by-step explanation of the failure, if there is one. */
  readonly story: Story | undefined;
}

interface OddsMeasurement {
  /** Samples at ascending ticks. */
  readonly odds: readonly FailureOdds[];
  /** The interval in which the failure became most likely. */
  readonly rise: Rise | undefined;
  readonly remark: string | undefined;
}

/**
 * A row of the verdict table, for a checker or a graded claim: the verdict that the testcase expects
 * (`wanted`), whether the actual one `met` it, and a summary of what was observed (`seen`).
 */
export type ReportRow = Pick<JudgedRow, 'wanted' | 'verdict' | 'met' | 'seen'> & {
  readonly claim: string;
  /** The actual verdict or the points earned, as text. */
  readonly found: string;
  /** The violation in one sentence; '' if there is none. */
  readonly why: string;
};

/**
 * Formats `report.html` for a run: a static summary, and the interactive player with the recorded run
 * embedded. The summary is shown when scripts are disabled and in print.
 */
export function formatPage(content: ReportContent, parts: PageParts): string {
  const { testcase, seed, playCommand, encodedRun } = content;
  const data = [
    `<script type="application/json" id="about">${escapeJson({ name: testcase, play: playCommand })}</script>`,
    `<script type="text/plain" id="run">${encodedRun}</script>`,
  ];
  return formatDocument(
    {
      title: `${testcase}, seed ${seed}: ${createBadge(content).text}`,
      head: [formatIdentity(content)],
      summary: [
        ...formatHeader(content),
        ...formatVerdicts(content),
        ...formatStorySection(content),
        ...formatOddsSection(content, content.story),
        ...formatFooter(content),
      ],
      data: encodedRun === '' ? [] : data,
    },
    parts,
  );
}

/** Formats the `<meta>` tag from which other commands read the fields that identify the run. */
export function formatIdentity({
  testcase,
  file,
  seed,
  loss,
  set,
  protocol,
  version,
  digest,
}: ReportFrame): string {
  const fields = encodeURIComponent(
    JSON.stringify({ testcase, file, seed, loss, set, protocol, version, digest }),
  );
  return `<meta name="orrery-run" content="${fields}">`;
}

function formatHeader(content: ReportContent): readonly string[] {
  const { testcase, title, headline, purpose, source, seed, points, remarks, facts } = content;
  const lostKeys = facts?.lostKeys.map(({ key }) => formatKey(key)).join(', ');
  const { style, text } = createBadge(content);
  return [
    '<header>',
    `<p class="badge ${style}">${text}${points === '' ? '' : `: ${points}`}</p>`,
    `<h1>${escapeText(title)}</h1>`,
    `<p><strong>${escapeText(formatDamage(facts) + headline)}</strong></p>`,
    ...(lostKeys ? [`<p>Lost keys: ${escapeText(lostKeys)}</p>`] : []),
    `<p><code>${escapeText(testcase)}</code>, seed <code>${seed}</code></p>`,
    ...(purpose === '' ? [] : [`<p>${escapeText(purpose)}</p>`]),
    ...(source === '' ? [] : [`<p class="faint">${escapeText(source)}</p>`]),
    ...remarks.map((remark) => `<p class="faint">note: ${escapeText(remark)}</p>`),
    '</header>',
  ];
}

function formatVerdicts({ rows }: ReportContent): readonly string[] {
  return [
    '<section aria-labelledby="verdicts"><h2 id="verdicts">Verdicts</h2>',
    '<div class="table-scroller"><table><thead><tr><th></th><th>check</th><th>expected</th><th>result</th><th>observed</th></tr></thead><tbody>',
    ...rows.map(formatVerdictRow),
    '</tbody></table></div></section>',
  ];
}

function formatVerdictRow({ claim, wanted, found, verdict, met, seen, why }: ReportRow): string {
  const unmetStatus = verdict === 'undecided' ? { mark: '–', style: 'warning' } : { mark: '✗', style: 'bad' };
  const { mark, style } = met ? { mark: '✓', style: 'good' } : unmetStatus;
  const reason = why === '' ? '' : `<br><span class="why">${escapeText(why)}</span>`;
  const cells = [
    `<td class="pass-mark ${style}">${mark}</td>`,
    `<td>${escapeText(claim)}</td>`,
    `<td>${escapeText(wanted)}</td>`,
    `<td class="${style}">${found}</td>`,
    `<td>${escapeText(seen)}${reason}</td>`,
  ];
  return `<tr>${cells.join('')}</tr>`;
}

function formatStorySection({ story, rows }: ReportContent): readonly string[] {
  if (story === undefined) return [];
  // The story may explain a failed operation instead of a checker's claim.
  const isAboutClaim = rows.some(({ claim }) => claim === story.checker);
  return [
    '<section aria-labelledby="story"><h2 id="story">What happened</h2>',
    ...(isAboutClaim
      ? [`<p><strong>${escapeText(story.checker)}</strong> requires: ${escapeText(story.meaning)}.</p>`]
      : []),
    `<p class="bad">${escapeText(story.why)}</p>`,
    `<ul>${story.conditions.map((line) => `<li>${escapeText(line)}</li>`).join('')}</ul>`,
    '<ol class="story">',
    ...story.lines.map(
      ({ tick, text, weight }) =>
        `<li class="${weight}"><span class="faint">tick ${tick}</span> ${escapeText(text)}</li>`,
    ),
    '</ol></section>',
  ];
}

export function formatOddsSection({ odds: measurement }: ReportFrame, story?: Story): readonly string[] {
  if (measurement === undefined) return [];
  const { odds, rise, remark } = measurement;
  const futureCount = odds[0]?.futures ?? 0;
  return [
    '<section aria-labelledby="odds"><h2 id="odds">From when on was it inevitable?</h2>',
    `<p>The run was replayed up to a tick and continued with ${futureCount} other random futures. The chart shows the share of them that fail in the same way.</p>`,
    drawOddsChart(odds, rise),
    `<p>${escapeText(formatRise(odds, rise, story?.lines ?? []))}</p>`,
    ...(remark === undefined ? [] : [`<p class="faint">${escapeText(remark)}</p>`]),
    '</section>',
  ];
}

export function formatFooter({
  command,
  digest,
  version,
  playCommand,
  encodedRun,
}: ReportFrame): readonly string[] {
  const offersPlayCommand = encodedRun === '' && playCommand !== '';
  return [
    '<footer>',
    ...(offersPlayCommand
      ? [`<p>too long to be shown step by step here: <code>${escapeText(playCommand)}</code></p>`]
      : []),
    `<p>reproduce: <code>${escapeText(command)}</code></p>`,
    `<p class="faint">${digest === '' ? '' : `digest <code>${escapeText(digest)}</code>, `}Orrery ${escapeText(version)}</p>`,
    '</footer>',
  ];
}
