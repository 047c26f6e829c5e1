import { escapeText } from '../../../runner/report/html/escape.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import type { RaceCoverage } from '../search/coverage.ts';

const MARKS = { failed: ['✗', 'bad'], mild: ['!', 'warning'], passed: ['✓', 'good'] };
const ALONE = { crash: 'cut off', retry: 'repeated', leak: 'in turn', order: 'reversed', race: 'two hosts' };
const MAX_OPERATIONS = 200;

/** A row for each operation that is held, and a column for each that runs meanwhile. */
export function formatRaceGrid(coverage: RaceCoverage | undefined): readonly string[] {
  if (coverage === undefined || coverage.tried.length === 0) return [];
  const { operations, tried } = coverage;
  const names = [...new Set(operations.map(({ name }) => name))];
  if (names.length > MAX_OPERATIONS)
    return ['<p>There are too many operations for a grid; summary.json lists the pairs.</p>'];
  const cells = new Map(
    tried.map(({ held, kind, beside = ALONE[kind], result }) => [`${held}\n${beside}`, result]),
  );
  const alone = [
    ...new Set(tried.flatMap(({ kind, beside }) => (beside === undefined ? [ALONE[kind]] : []))),
  ];
  const formatRow = (held: string, index: number): string => {
    const marks = [...names, ...alone].map((beside) => {
      const result = cells.get(`${held}\n${beside}`);
      const [mark, style] = result === undefined ? [] : MARKS[result];
      return mark
        ? `<td class="${style}" title="${escapeText(beside)}: ${result}">${mark}</td>`
        : '<td></td>';
    });
    return `<tr><th scope="row">${index < names.length ? `${index + 1}. ` : ''}${escapeText(sanitize(held))}</th>${marks.join('')}</tr>`;
  };
  return [
    '<p class="faint">Each row was held while the operation of the column ran. ✗ a finding, ! a mild one, ✓ none; empty: not tried.</p>',
    '<div class="table-scroller" tabindex="0"><table class="pairs">',
    `<tr><td></td>${[...names.map((_, index) => index + 1), ...alone].map((name) => `<th scope="col">${name}</th>`).join('')}</tr>`,
    ...[...new Set([...names, ...tried.map(({ held }) => held)])].map(formatRow),
    '</table></div>',
  ];
}
