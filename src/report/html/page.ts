import type { FailureOdds, Rise } from '../../explore/explain/futures.ts';
import type { Story } from '../../explore/explain/story.ts';
import type { JudgedRow } from '../../explore/judge.ts';
import { formatRise } from '../terminal/odds.ts';
import { labelVerdict } from '../terminal/verdict-label.ts';
import type { PageParts } from './document.ts';
import { formatDocument } from './document.ts';
import { escapeJson, escapeText } from './escape.ts';
import { drawOddsChart } from './odds-chart.ts';

/** The content of the report of one run. */
export interface ReportContent {
  readonly testcase: string;
  /** Path of its file from the folder of the page; undefined for a bundled testcase. */
  readonly file: string | undefined;
  readonly title: string;
  readonly why: string;
  readonly source: string;
  readonly seed: number;
  readonly version: string;
  readonly digest: string;
  readonly verdict: 'holds' | 'broken' | 'undecided';
  /** The points as text; '' for a run that is not graded. */
  readonly points: string;
  readonly rows: readonly ReportRow[];
  readonly remarks: readonly string[];
  /** What went wrong first, or what the run went through, in a sentence. */
  readonly headline: string;
  readonly story: Story | undefined;
  readonly odds:
    | {
        readonly odds: readonly FailureOdds[];
        readonly rise: Rise | undefined;
        readonly remark: string | undefined;
      }
    | undefined;
  /** The command that reproduces the run. */
  readonly command: string;
  /** The command that opens it in the player, where changes can be added; '' if nothing can simulate it. */
  readonly play: string;
  /** The recorded run, deflated, in base64; '' for one that is too long for a page. */
  readonly run: string;
}

/** The verdict of a checker, or on a claim that earns points. */
export type ReportRow = Pick<JudgedRow, 'wanted' | 'verdict' | 'met' | 'seen'> & {
  readonly claim: string;
  /** The verdict, or the earned points. */
  readonly found: string;
  readonly why: string;
};

/**
 * Formats the page of a run: a summary, and the player with the recorded run. Browsers without scripts show the summary,
 * and so do printed pages.
 */
export function formatPage(content: ReportContent, parts: PageParts): string {
  const { testcase, seed, play, run } = content;
  const data = [
    `<script type="application/json" id="about">${escapeJson({ name: testcase, play })}</script>`,
    `<script type="text/plain" id="run">${run}</script>`,
  ];
  return formatDocument(
    {
      title: `${testcase}, seed ${seed}: ${labelVerdict(content).text}`,
      head: [`<meta name="orrery-run" content="${encodeIdentity(content)}">`],
      summary: [
        ...formatHeader(content),
        ...formatVerdicts(content),
        ...formatStorySection(content),
        ...formatOddsSection(content),
        ...formatFooter(content),
      ],
      data: run === '' ? [] : data,
    },
    parts,
  );
}

/** Encodes the fields of `result.json` that identify the run, for other commands to read from the page. */
function encodeIdentity({ testcase, file, seed, version, digest }: ReportContent): string {
  return encodeURIComponent(JSON.stringify({ testcase, file, seed, version, digest }));
}

function formatHeader(content: ReportContent): readonly string[] {
  const { testcase, title, headline, why, source, seed, points, remarks } = content;
  const { style, text } = labelVerdict(content);
  return [
    '<header>',
    `<p class="badge ${style}">${text}${points === '' ? '' : `: ${points}`}</p>`,
    `<h1>${escapeText(title)}</h1>`,
    `<p><strong>${escapeText(headline)}</strong></p>`,
    `<p><code>${escapeText(testcase)}</code>, seed <code>${seed}</code></p>`,
    ...(why === '' ? [] : [`<p>${escapeText(why)}</p>`]),
    ...(source === '' ? [] : [`<p class="faint">${escapeText(source)}</p>`]),
    ...remarks.map((remark) => `<p class="faint">note: ${escapeText(remark)}</p>`),
    '</header>',
  ];
}

function formatVerdicts({ rows }: ReportContent): readonly string[] {
  return [
    '<section aria-labelledby="verdicts"><h2 id="verdicts">Verdicts</h2>',
    '<div class="wide"><table><thead><tr><th></th><th>claim</th><th>wanted</th><th>found</th><th>seen</th></tr></thead><tbody>',
    ...rows.map(({ claim, wanted, found, verdict, met, seen, why }) => {
      const mark = met ? '✓' : verdict === 'undecided' ? '–' : '✗';
      const style = met ? 'good' : verdict === 'undecided' ? 'doubt' : 'bad';
      const reason = why === '' ? '' : `<br><span class="why">${escapeText(why)}</span>`;
      return `<tr><td class="mark ${style}">${mark}</td><td>${escapeText(claim)}</td><td>${escapeText(wanted)}</td><td class="${style}">${found}</td><td>${escapeText(seen)}${reason}</td></tr>`;
    }),
    '</tbody></table></div></section>',
  ];
}

function formatStorySection({ story, rows }: ReportContent): readonly string[] {
  if (story === undefined) return [];
  // The story may be about a failed operation, which no checker has to forbid.
  const isAboutClaim = rows.some(({ claim }) => claim === story.checker);
  return [
    '<section aria-labelledby="story"><h2 id="story">What happened</h2>',
    ...(isAboutClaim
      ? [`<p><strong>${escapeText(story.checker)}</strong> demands: ${escapeText(story.meaning)}.</p>`]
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

function formatOddsSection({ odds, story }: ReportContent): readonly string[] {
  if (odds === undefined) return [];
  const futures = odds.odds[0]?.futures ?? 0;
  return [
    '<section aria-labelledby="odds"><h2 id="odds">From when on was it inevitable?</h2>',
    `<p>The run was replayed up to a tick and continued with ${futures} other random futures. The chart shows the share of them that fail in the same way.</p>`,
    drawOddsChart(odds.odds, odds.rise),
    `<p>${escapeText(formatRise(odds.odds, odds.rise, story?.lines ?? []))}</p>`,
    ...(odds.remark === undefined ? [] : [`<p class="faint">${escapeText(odds.remark)}</p>`]),
    '</section>',
  ];
}

function formatFooter({ command, digest, version, play, run }: ReportContent): readonly string[] {
  return [
    '<footer>',
    ...(run !== '' || play === ''
      ? []
      : [`<p>too long to be shown step by step here: <code>${escapeText(play)}</code></p>`]),
    `<p>again: <code>${escapeText(command)}</code></p>`,
    `<p class="faint">digest <code>${escapeText(digest)}</code>, Orrery ${escapeText(version)}</p>`,
    '</footer>',
  ];
}
