/** What is said beside the table of a store, in every form. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import { groupBy } from '../../../check/collections.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { AIMED, SURVIVED } from '../../search/grade/grade-store.ts';
import { nameFailure } from './grid.ts';
import type { StoreTable, TableFailure } from './report.ts';

const MAX_CAUSE_LENGTH = 300;

export const LEGEND =
  'A star marks what the scenario promises. "Yes" means that no failure was seen in so many runs and writes. One run may not hit every host. "Serves" compares the successes during the fault with those without it. Times are simulated.';

export function introduceAdvice({ rows, failures }: StoreTable): string {
  const mixed = rows.filter(({ name }) => name === SURVIVED || name === AIMED).map(({ title }) => title);
  const open = failures.find(
    ({ situation, column, promised }) => mixed.includes(situation) && (promised || column !== 'reads'),
  );
  return open === undefined
    ? 'To hold the store in CI to what it has survived, write this in its scenario:'
    : `The store has survived these faults only one by one, so these lines for CI may fail until (${open.number}) is fixed:`;
}

/** Rows go from mild to severe, so this is the failure that takes the least bad luck. */
export function findFirstToFix({ failures }: StoreTable): TableFailure | undefined {
  return failures.find(({ promised, accepted }) => promised && !accepted);
}

export function describeVerdict(table: StoreTable): string {
  const first = findFirstToFix(table);
  if (first !== undefined)
    return `the store breaks a promise of its scenario; begin with ${formatFailureTitle(first)}`;
  if (table.verdict === 'passed')
    return `no promise of the scenario was broken${table.failures.some(({ promised }) => promised) ? ', apart from accepted failures' : ''}`;
  const isOpen =
    table.unreached.length > 0 ||
    table.rows.some(({ cells }) => Object.values(cells).some(({ promised, reason }) => promised && reason));
  return (
    table.error ??
    (isOpen
      ? 'a promise of the scenario could not be tested'
      : 'the grading was stopped, or is still running')
  );
}

export function formatFailureTitle(failure: TableFailure): string {
  const { number, situation, column, cause, accepted } = failure;
  return `(${number}) ${situation}: ${nameFailure(failure)}${column === 'writes' && cause ? ` (${cause})` : ''}${accepted ? ', accepted' : ''}`;
}

export function describeFailure(
  { text, column, cause, situation }: TableFailure,
  { rows }: StoreTable,
): string {
  const { model } = rows.find(({ title }) => title === situation) ?? {};
  if (column === 'reads' && model !== undefined) return `${text}; the reads were ${model} at best`;
  return column === 'recovery' && cause ? `${text}: ${shortenCause(cause)}` : text;
}

/** The fatal error may be the first line of a stack, or the last of several errors. */
function shortenCause(cause: string): string {
  const half = MAX_CAUSE_LENGTH / 2;
  return cause.length <= MAX_CAUSE_LENGTH ? cause : `${shorten(cause, half)} ${cause.slice(-half)}`;
}

/** Says why cells are undecided, and which faults the mixed rows had. */
export function listTableNotes({ rows, unreached, remarks }: StoreTable): readonly string[] {
  const open = rows.flatMap(({ title, cells }) =>
    [...new Set(Object.values(cells).flatMap(({ reason }) => reason ?? []))].map((reason) => ({
      title,
      reason,
    })),
  );
  return [
    ...[...groupBy(open, ({ reason }) => reason)].map(
      ([reason, alike]) =>
        `? ${alike.length > 2 ? `${alike.length} rows` : joinWithAnd(alike.map(({ title }) => title))}: ${reason}`,
    ),
    ...unreached.map((goal) => `? no run reached ${goal}`),
    ...remarks,
    ...rows.flatMap(({ title, mixes = [], runs }) =>
      mixes.length > 0 && runs > 0 ? [`${title}: ${mixes.join(', ')}`] : [],
    ),
  ];
}
