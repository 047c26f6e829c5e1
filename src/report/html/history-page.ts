import { count } from '../../lib/words.ts';
import type { HistoryBar, HistoryReport } from '../terminal/history-report.ts';
import type { PageParts } from './document.ts';
import { formatDocument } from './document.ts';
import { escapeJson, escapeText } from './escape.ts';
import { drawOperations } from './operation-bars.ts';

const STYLE = `
.request.ok{fill:var(--blue);background:var(--blue)}
.request.failed{fill:var(--gold);background:var(--gold)}
.request.unknown{fill:none;stroke:var(--red);border:2px solid var(--red)}
.legend{display:flex;flex-wrap:wrap;gap:.4rem;align-items:center;color:var(--faint);font-size:.9rem}
.key{display:inline-block;width:1.4rem;height:.7rem;margin-left:.8rem}
:focus-visible{outline:3px solid var(--blue);outline-offset:2px}
.bars{overflow-x:auto;border:1px solid var(--line);border-radius:6px;background:var(--card)}
.summary .bars svg{width:auto;max-width:none}
.bars rect.proof{stroke:var(--red);stroke-width:3}
.summary .bars .label{fill:var(--ink)}
.bars a{outline-offset:4px}
`;

/**
 * Formats the HTML report that `orrery check` writes for an operation history. It contains a static summary
 * with a timeline, and the data for the interactive view.
 */
export function formatHistoryPage(report: HistoryReport, version: string, parts: PageParts): string {
  const { name, verdict, notes, model, operations, keys } = report;
  const proofBars = report.bars
    .filter((bar) => bar.proof !== undefined)
    .sort((a, b) => (a.proof ?? 0) - (b.proof ?? 0));
  const summary = [
    '<header>',
    `<p class="badge ${verdict}">${verdict}</p>`,
    `<h1>${escapeText(report.why)}</h1>`,
    `<p><code>${escapeText(name)}</code>: ${count(operations, 'operation')} on ${count(keys, 'key')}, model ${model}</p>`,
    ...notes.map((note) => `<p class="faint">note: ${escapeText(note)}</p>`),
    '</header>',
    ...formatProof(proofBars),
    ...formatTimeline(report, proofBars),
    `<footer><p class="faint">Orrery ${escapeText(version)}</p></footer>`,
  ];
  const data = [`<script type="application/json" id="history">${escapeJson(report)}</script>`];
  return formatDocument({ title: `${name}: ${verdict}`, head: [], style: STYLE, summary, data }, parts);
}

/** Formats the table of the operations that prove a violation, each linked to its bar in the timeline. */
function formatProof(proofBars: readonly HistoryBar[]): readonly string[] {
  if (proofBars.length === 0) return [];
  return [
    '<section aria-labelledby="proof"><h2 id="proof">Operations that contradict each other</h2>',
    '<div class="wide"><table><thead><tr><th>line</th><th>process</th><th>operation</th><th>outcome</th></tr></thead><tbody>',
    ...proofBars.map(
      ({ from, place, process, text, outcome }) =>
        `<tr><td><a href="#operation-${from}">${escapeText(place)}</a></td><td>${escapeText(process)}</td><td><code>${escapeText(text)}</code></td><td>${outcome}</td></tr>`,
    ),
    '</tbody></table></div></section>',
  ];
}

function formatTimeline(
  { bars, operations }: HistoryReport,
  proofBars: readonly HistoryBar[],
): readonly string[] {
  // The last operation of the proof is the one that contradicts the others.
  const lastBar = proofBars.at(-1);
  const jumpLink =
    lastBar === undefined ? '' : ` <a href="#operation-${lastBar.from}">Jump to the error</a>.`;
  return [
    '<section aria-labelledby="picture"><h2 id="picture">Operations over time</h2>',
    '<p class="legend"><span class="key request ok"></span>ok <span class="key request failed"></span>failed <span class="key request unknown"></span>unknown</p>',
    `<p>${bars.length} of ${count(operations, 'operation')}, each from its call to its end; events are in order, and not to scale.${jumpLink}</p>`,
    `<div class="bars" tabindex="0">${drawOperations(bars)}</div>`,
    '</section>',
  ];
}
