import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import { isMissed } from '../../../check/points-table.ts';
import { type Fault, readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { formatCheckerResult } from '../../run/verdict.ts';
import type { RunOutcome } from './playback.ts';
import type { PlayedRun } from './played-run.ts';

/** The singular of each kind of fault, and an irregular plural, in the order of the sentence. */
const NOUNS: Readonly<Record<Exclude<Fault['kind'], 'loss'> | 'partition', readonly [string, string?]>> = {
  down: ['crash', 'crashes'],
  signal: ['signal'],
  stopped: ['exit'],
  aimed: ['aimed fault'],
  action: ['action'],
  paused: ['pause'],
  slow: ['slow node'],
  clock: ['wrong clock'],
  disk: ['disk fault'],
  partition: ['partition'],
  link: ['network fault'],
};

/**
 * Summarizes a run without findings in one sentence: why it has not passed, or else how many operations were
 * answered, and which faults it survived.
 */
export function describeSurvival({ trace, playback: { outcome, worldEvents } }: PlayedRun): string {
  // The replay of a real cluster has neither checks nor points.
  const isChecked = outcome.rows.length > 0 || outcome.points !== undefined;
  if (isChecked && outcome.verdict !== 'holds') return describeUnmetExpectations(outcome);
  const kinds = worldEvents.map(({ event }) => {
    if (event.kind === 'crash-point-reached') return undefined;
    const fault = readFaultChange(event)?.begins;
    if (fault?.kind === 'link' && fault.cause.groups) return 'partition';
    return fault?.kind === 'loss' ? 'link' : fault?.kind;
  });
  const faults = Object.entries(NOUNS).flatMap(([kind, nouns]) =>
    formatNonzeroCount(kinds.filter((other) => other === kind).length, ...nouns),
  );
  // Store operations, plus calls to Maelstrom programs.
  const answeredCount =
    [...trace.requests.values()].filter(({ replied }) => replied.length > 0).length +
    [...trace.calls.values()].filter(({ returned }) => returned !== undefined).length;
  const [operationsText] = formatNonzeroCount(answeredCount, 'operation');
  const faultsClause =
    faults.length === 0
      ? 'no fault of a host or link got in its way'
      : `the group went through ${joinWithAnd(faults)}`;
  const lead = isChecked ? 'Nothing failed' : 'Nothing was checked';
  return operationsText === undefined
    ? `${lead}: ${faultsClause}`
    : `${lead}: clients got a reply to ${operationsText}, and ${faultsClause}`;
}

function describeUnmetExpectations({ verdict, points, rows, facts }: RunOutcome): string {
  const unmetRows = rows.filter(({ met }) => !met);
  if (verdict === 'undecided') {
    const [row] = unmetRows;
    return `The run is undecided${row ? ` (${row.checker}): ${row.seen}` : ''}`;
  }
  const descriptions = [
    ...(points?.rows.filter(isMissed) ?? []).map(
      (row) => `${row.claim} (${row.earned} of ${row.points} points)`,
    ),
    ...unmetRows.map((row) => `${row.checker}: ${formatCheckerResult(row)}`),
    ...(facts?.violations ?? []).map(({ kind }) => kind),
  ];
  return `The run did not meet its expectations: ${descriptions.join('; ')}`;
}

/** Returns `['3 crashes']`, or an empty array for zero, so that the result can be spread into a list. */
function formatNonzeroCount(amount: number, singular: string, plural?: string): readonly string[] {
  return amount === 0 ? [] : [formatCount(amount, singular, plural)];
}
