/** Gives each cause of a store's failures once, in every form of the report. */

import { must } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import { groupBy } from '../../../check/collections.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { nameFailure } from './grid.ts';
import type { StoreTable, TableFailure } from './report.ts';

const MAX_QUOTE_LENGTH = 300;
const HEADINGS = {
  bug: 'Bugs',
  tolerated: 'Failures that are accepted or break no promise',
  limit: 'Limits of the design',
};

export interface Cause {
  readonly heading: string;
  readonly title: string;
  readonly lines: readonly string[];
  /** The failure that the lines describe. */
  readonly first: TableFailure;
  readonly failures: readonly TableFailure[];
}

export function failsStore({ promised, accepted }: TableFailure): boolean {
  return promised && !accepted;
}

/** Bugs come first. Rows go from mild to severe, so the first of them takes the least bad luck. */
export function listCauses(table: StoreTable): readonly Cause[] {
  const causes = [...groupBy(table.failures, ({ diagnosis, key }) => diagnosis?.id ?? key).values()].map(
    (failures): Cause => {
      const first = must(failures.find(failsStore) ?? failures[0], 'a failure');
      const { number, diagnosis, expected, accepted, seenBefore } = first;
      const kind = failsStore(first) ? 'bug' : 'tolerated';
      const history = failures.some((one) => one.seenBefore) ? 'still there: ' : 'new: ';
      const places = failures.map(
        (one) => `${one.situation} (${one.number}${one.retried ? ', only in a retry' : ''})`,
      );
      return {
        heading: HEADINGS[expected || diagnosis?.id === 'memory' ? 'limit' : kind],
        title: `(${number}) ${seenBefore === undefined ? '' : history}${summarizeCause(first)}${accepted ? ', accepted' : ''}`,
        lines: [`seen in: ${places.join('; ')}`, ...describeFailure(first, table)],
        first,
        failures,
      };
    },
  );
  return Object.values(HEADINGS).flatMap((heading) => causes.filter((cause) => cause.heading === heading));
}

export function summarizeCause(failure: Pick<TableFailure, 'diagnosis' | 'checker'>): string {
  return failure.diagnosis?.summary ?? nameFailure(failure);
}

function describeFailure(failure: TableFailure, { rows }: StoreTable): readonly string[] {
  const {
    text,
    column,
    checker,
    cause,
    situation,
    retried,
    diagnosis: { id, steps = [], errors = [] } = {},
  } = failure;
  const { model } = rows.find(({ title }) => title === situation) ?? {};
  const quote = column === 'recovery' && cause ? `: ${shortenQuote(cause)}` : '';
  return [
    // The steps of a stale read say more than the checker's proof.
    ...(checker === 'register' && steps.length > 0 ? [] : [text + quote]),
    ...steps,
    ...errors.map(shortenQuote),
    ...(column === 'reads' && model && !retried ? [`the reads were ${model} at best`] : []),
    ...(id === 'memory' && failsStore(failure)
      ? ['if that is intended, list the faults in swarm without kill and crash']
      : []),
  ];
}

/** The fatal error may be the first line of a stack, or the last of several errors. */
function shortenQuote(quote: string): string {
  const half = MAX_QUOTE_LENGTH / 2;
  return quote.length <= MAX_QUOTE_LENGTH ? quote : `${shorten(quote, half)} ${quote.slice(-half)}`;
}

export const UNSEEN_HEADING = 'Earlier causes';

export function describeUnseen({ unseen }: StoreTable): readonly string[] {
  return unseen.map(
    ({ summary, runs }) =>
      `${runs === 0 ? 'could not be checked' : `not seen in ${formatCount(runs, 'run')}`}: ${summary}`,
  );
}
