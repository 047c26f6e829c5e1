/** Gives each cause of a store's failures once, in every form of the report. */

import { formatCount } from '../../../base/lib/words.ts';
import { shorten } from '../../../sim/trace/format/name.ts';
import { nameFailure } from './grid.ts';
import { type CauseKind, failsStore, groupByCause } from './group-causes.ts';
import type { EarlierSummary, StoreTable, TableFailure } from './report.ts';

const MAX_QUOTE_LENGTH = 300;
const MAX_NAMED_ROWS = 2;
const MEMORY_ADVICE = 'if that is intended, list the faults in swarm without kill and crash';
const HEADINGS: Readonly<Record<CauseKind, string>> = {
  bug: 'Bugs',
  obstacle: 'Obstacles to the test',
  tolerated: 'Failures that are accepted or break no promise',
  limit: 'Limits of the design',
};

const SAVED_RUN_TEXTS = {
  passed: 'the saved run passes now',
  failed: 'the saved run fails again',
  other: 'the saved run fails in another way',
  undecided: 'the saved run is undecided',
};

/** A line that must not be wrapped. */
interface Columns {
  readonly text: string;
}

const asColumns = (text: string): Columns => ({ text });

export interface Cause {
  readonly kind: CauseKind;
  readonly heading: string;
  readonly title: string;
  readonly lines: readonly string[];
  /** The copies of the write and the hosts' own words, with aligned columns. */
  readonly quotes: readonly string[];
  /** For the terminal: its rows, its decisive step, and the evidence of a bug. */
  readonly briefLines: readonly (string | Columns)[];
  /** The failure that the lines describe. */
  readonly first: TableFailure;
  readonly failures: readonly TableFailure[];
}

export function listCauses(table: StoreTable): readonly Cause[] {
  return groupByCause(table.failures, table.neverServed).map(({ kind, first, own, failures }): Cause => {
    const { causeNumber, diagnosis, accepted, seenBefore } = first;
    const history = failures.some((one) => one.seenBefore) ? `${describeReturn(failures)}: ` : 'new: ';
    const places = [
      ...new Set(failures.map((one) => `${one.situation}${one.retried ? ' (only with saved faults)' : ''}`)),
    ];
    const otherCount = places.length - MAX_NAMED_ROWS;
    const more = otherCount > 0 ? `; ${formatCount(otherCount, 'more row')}` : '';
    const { decisive, details } = describeFailure(first, table);
    const advice = diagnosis?.id === 'memory' && failsStore(first) ? [MEMORY_ADVICE] : [];
    const { evidence, faults = [], cures = [] } = diagnosis ?? {};
    const { copies = [], output = [], exchange = [] } = evidence ?? {};
    // The title has to fit all failures of the cause.
    const general = diagnosis?.isUnacknowledged
      ? own.find((one) => !one.diagnosis?.isUnacknowledged)
      : undefined;
    const isBug = failsStore(first) && advice.length === 0;
    return {
      kind,
      heading: HEADINGS[kind],
      title: `(${causeNumber}) ${seenBefore === undefined ? '' : history}${summarizeCause(general ?? first)}${accepted ? ', accepted' : ''}`,
      lines: [
        `seen in: ${places.join('; ')}`,
        ...new Set([...details, decisive, ...faults]),
        ...cures,
        ...advice,
      ],
      quotes: [...copies, ...output, ...exchange],
      briefLines: [
        `seen in: ${places.slice(0, MAX_NAMED_ROWS).join('; ')}${more}`,
        decisive,
        ...(isBug
          ? [...copies.map(asColumns), ...faults, ...cures, ...[...output, ...exchange].map(asColumns)]
          : []),
        ...advice,
      ],
      first,
      failures,
    };
  });
}

/** Says how an earlier cause has shown again. */
export function describeReturn(failures: readonly TableFailure[]): string {
  const failsAgain = failures.some((one) => one.savedFaultsFail);
  if (failures.some((one) => one.savedRunPasses))
    return `${SAVED_RUN_TEXTS.passed}, but ${failsAgain ? 'a retest of the saved faults fails' : 'another run has the same symptom'}`;
  return failsAgain ? 'the saved faults fail again' : 'the same symptom in another run';
}

export function summarizeCause(failure: Pick<TableFailure, 'diagnosis' | 'checker'>): string {
  return failure.diagnosis?.summary ?? nameFailure(failure);
}

function describeFailure(
  failure: TableFailure,
  { rows }: StoreTable,
): { readonly decisive: string; readonly details: readonly string[] } {
  const {
    text,
    column,
    checker,
    cause,
    situation,
    diagnosis: { decisiveStep, steps = [], errors = [] } = {},
  } = failure;
  const { model } = rows.find(({ title }) => title === situation) ?? {};
  const quote = column === 'recovery' && cause ? `: ${shortenQuote(cause)}` : '';
  // The steps of a stale read say more than the checker's proof.
  const read = checker === 'register' ? steps.at(-1) : undefined;
  const details = [
    ...(read ? [] : [text + quote]),
    ...steps,
    ...errors.map(shortenQuote),
    ...(column === 'reads' && model ? [`the reads were ${model} at best`] : []),
  ];
  return { decisive: decisiveStep ?? read ?? text + quote, details };
}

/** The fatal error may be the first line of a stack, or the last of several errors. */
function shortenQuote(quote: string): string {
  const half = MAX_QUOTE_LENGTH / 2;
  return quote.length <= MAX_QUOTE_LENGTH ? quote : `${shorten(quote, half)} ${quote.slice(-half)}`;
}

export const UNSEEN_HEADING = 'Earlier causes';

export function describeUnseen({ unseen }: StoreTable): readonly string[] {
  return unseen.map(describeEarlier);
}

export function describeEarlier({ summary, runs, savedRun, retestPasses, gap }: EarlierSummary): string {
  const reason = savedRun && 'reason' in savedRun ? ` (${savedRun.reason})` : '';
  const doubt =
    savedRun?.verdict === 'passed' && runs === 0 && !gap
      ? ', but the rows still have to confirm the fix'
      : '';
  const retest = retestPasses ? " with its saved baseline, but passes with today's" : '';
  const search = runs > 0 && `not seen in ${formatCount(runs, 'run')}`;
  const results = [savedRun && SAVED_RUN_TEXTS[savedRun.verdict] + reason + doubt + retest, search].filter(
    Boolean,
  );
  return `${results.join('; ') || 'could not be checked'}: ${summary}${gap ? `. The fix is not confirmed: ${gap}` : ''}`;
}
