/** The page of a search for races: its verdict, a card for each cause, and what was tried. It has no script. */
import { formatCount } from '../../../base/lib/words.ts';
import { formatDocument, type PageParts } from '../../../runner/report/html/document.ts';
import { escapeText } from '../../../runner/report/html/escape.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { SourceExcerpt } from '../../services/recording/services-run.ts';
import type { RaceResult } from '../find-races.ts';
import type { RaceStatement } from '../finding.ts';
import { tabulateOutcomes } from '../outcome-table.ts';
import type { RaceGroup } from '../search/finding-groups.ts';
import { isFailing } from './race.ts';
import { listCoverageRows } from './race-coverage.ts';
import { formatRaceGrid } from './race-grid.ts';
import { RACE_CSS } from './race-style.ts';

/** What has been saved of a finding. */
export interface SavedFinding {
  /** The path of its own page, from this one. */
  readonly link: string;
  readonly command: string;
  /** Each with its file on this machine. */
  readonly excerpts: readonly (SourceExcerpt & { readonly file: string | undefined })[];
}

const BADGES = { passed: 'holds', failed: 'broken', undecided: 'undecided' };
const PARTS = { read: 'stale read', write: 'does the harm' };
const CONTEXT_LINES = 2;
const MAX_OTHER_TRIALS = 3;

const toText = (text: string): string => escapeText(sanitize(text));

export function formatRacePage(
  title: string,
  result: RaceResult,
  saved: ReadonlyMap<string, SavedFinding>,
  parts: PageParts,
): string {
  const { verdict, findings, notTried, coverage } = result;
  const failing = findings.filter(isFailing);
  const causes = failing.filter(({ sameCauseAs }) => sameCauseAs === undefined);
  const rows = listCoverageRows(result);
  const count =
    formatCount(failing.length, 'finding') +
    (causes.length < failing.length ? ` with ${formatCount(causes.length, 'cause')}` : '');
  const depth = coverage === undefined || coverage.depth === 'default' ? '' : ` A ${coverage.depth} search.`;
  const others = findings.filter((finding) => !isFailing(finding));
  const summary = [
    `<header><p class="badge ${BADGES[verdict]}">${verdict}</p><h1>${count}</h1><span class="faint">${toText(title)}</span></header>`,
    `<p class="scope">${rows[0] ? `<a href="#tried">${toText(rows[0][1])}</a>` : 'No trial was completed'}.${depth}`,
    coverage?.isComplete
      ? '</p>'
      : '<strong class="warning">The search is <a href="#gaps">incomplete</a>, so there may be more.</strong></p>',
    ...causes.flatMap((cause) =>
      formatCard(
        cause,
        failing.filter(({ sameCauseAs }) => sameCauseAs === cause.key),
        saved,
      ),
    ),
    ...formatSection(
      'others',
      'Mild and accepted',
      formatRows(others.map((one) => [one.isAccepted ? 'accepted' : 'mild', `${one.title}: ${one.effect}`])),
    ),
    ...formatSection(
      'gaps',
      'Not tried',
      notTried.map((text) => `<p>${text.split('\n').map(toText).join('<br>')}</p>`),
    ),
    ...formatSection('tried', 'What was tried', [...formatRaceGrid(coverage), ...formatRows(rows)]),
  ];
  return formatDocument(
    { title: `${title}: ${verdict}`, head: [], style: RACE_CSS, summary, data: [] },
    parts,
  );
}

function formatSection(id: string, heading: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : [`<section id="${id}"><h2>${heading}</h2>`, ...lines, '</section>'];
}

function formatRows(rows: readonly (readonly [string, string])[]): readonly string[] {
  const lines = rows.map(([label, text]) => `<dt>${label}</dt><dd>${toText(text)}</dd>`);
  return rows.length === 0 ? [] : ['<dl>', ...lines, '</dl>'];
}

function formatCard(
  finding: RaceGroup,
  twins: readonly RaceGroup[],
  saved: ReadonlyMap<string, SavedFinding>,
): readonly string[] {
  const { key, kind, effect, advice, sourceNote, ignorable = [], statements, alsoShownBy } = finding;
  const { command, excerpts = [] } = saved.get(key) ?? {};
  const formatTitle = (one: RaceGroup): string => {
    const link = saved.get(one.key)?.link;
    return link === undefined ? toText(one.title) : `<a href="${escapeText(link)}">${toText(one.title)}</a>`;
  };
  const [header = [], found = [], ...right] = tabulateOutcomes(finding);
  const formatRow = ([label = '', ...cells]: readonly string[], name: string): string =>
    `<tr class="${name}"><th scope="row">${name === 'bad' ? '✗' : '✓'} ${toText(label)}</th>${cells.map((cell) => `<td>${toText(cell)}</td>`).join('')}</tr>`;
  const sources = new Set(statements.flatMap(({ part, source }) => (part && source) || []));
  return [
    `<section class="card"><h2><span class="kind">${kind}</span> ${formatTitle(finding)}</h2>`,
    `<p class="why">Wrong: ${toText(effect)}.</p>`,
    '<div class="halves"><div class="table-scroller" tabindex="0"><table class="outcomes">',
    `<tr><td></td>${header
      .slice(1)
      .map((name) => `<th scope="col">${toText(name)}</th>`)
      .join('')}</tr>`,
    formatRow(found, 'bad'),
    ...right.map((row) => formatRow(row, 'right')),
    '</table></div><div>',
    ...(sourceNote === undefined ? [] : [`<p class="faint">${toText(sourceNote)}</p>`]),
    ...(advice === undefined ? [] : [`<p class="advice"><strong>Fix.</strong> ${toText(advice)}</p>`]),
    ...ignorable.map(
      (name) =>
        `<p class="faint">Only if that is mere bookkeeping, such as a log or a rate limit, add <code>ignore ${toText(name)}</code> to orrery-accepted.txt.</p>`,
    ),
    '</div></div>',
    ...formatStatements(statements),
    '<div class="halves">',
    ...[...sources]
      .flatMap((source) => excerpts.filter((one) => one.source === source).slice(0, 1))
      .map(formatExcerpt),
    '</div><dl>',
    `<dt>key</dt><dd><code>${toText(key)}</code></dd>`,
    ...(command === undefined ? [] : [`<dt>reproduce</dt><dd><code>${toText(command)}</code></dd>`]),
    ...twins.map(
      (twin) => `<dt>same cause</dt><dd>${formatTitle(twin)} <code>${toText(twin.key)}</code></dd>`,
    ),
    ...alsoShownBy
      .slice(0, MAX_OTHER_TRIALS)
      .map((title) => `<dt>also shown by</dt><dd>${toText(title)}</dd>`),
    '</dl></section>',
  ];
}

/** A column for each actor; time runs downward. */
function formatStatements(statements: readonly RaceStatement[]): readonly string[] {
  const actors = [...new Set(statements.flatMap(({ by }) => by || []))].sort();
  const formatLine = ({ by, text, result, source, part }: RaceStatement): string => {
    if (by === '') return `<tr><td class="faint" colspan="${actors.length || 1}">${toText(text)}</td></tr>`;
    const notes = [
      result && `→ ${toText(result)}`,
      source && `<span class="faint">${toText(source)}</span>`,
      part && `<b>${PARTS[part]}</b>`,
    ];
    const cell = `<td class="step ${part ?? ''}"><code>${toText(text)}</code><div class="notes">${notes.map((note) => (note ? `<span>${note}</span>` : '')).join('')}</div></td>`;
    return `<tr>${actors.map((actor) => (actor === by ? cell : '<td></td>')).join('')}</tr>`;
  };
  const header =
    actors.length > 1
      ? `<tr>${actors.map((actor) => `<th scope="col">${toText(actor)}</th>`).join('')}</tr>`
      : '';
  return statements.length === 0
    ? []
    : [`<table class="steps">${header}`, ...statements.map(formatLine), '</table>'];
}

function formatExcerpt({ source, line, firstLine, lines }: SourceExcerpt): string {
  const near = lines.flatMap((text, index) =>
    Math.abs(firstLine + index - line) > CONTEXT_LINES
      ? []
      : [{ number: firstLine + index, text: text.replaceAll('\t', '  ') }],
  );
  const indent = Math.min(...near.map(({ text }) => text.search(/\S/)).filter((column) => column >= 0));
  const shown = near.map(({ number, text }) => {
    const html = `${`${number}`.padStart(4)}  ${toText(text.slice(indent))}`;
    return number === line ? `<mark>${html}</mark>` : html;
  });
  return `<figure><figcaption class="faint">${toText(source)}</figcaption><pre tabindex="0">${shown.join('\n')}</pre></figure>`;
}
