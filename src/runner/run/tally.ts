import type { Caveat } from '../../base/model/caveat.ts';
import { withoutIdleRows } from './idle-rows.ts';
import type { RunRecord } from './judge-run.ts';
import type { Coverage } from './recovery/coverage.ts';

/** The checkers of a run by their verdicts. `idle` ones had nothing to check, and undecided ones have `reasons`. */
export interface Tally extends Readonly<Record<'passed' | 'failed' | 'idle', readonly string[]>> {
  readonly reasons: Readonly<Record<string, string>>;
  /** The `sometimes` assertions that it has not reached. Absent if an error has ended it. */
  readonly unreached?: readonly string[];
  readonly tested?: Coverage | undefined;
  readonly caveats?: readonly Caveat[] | undefined;
}

export function tallyRun(outcome: RunRecord['outcome']): Tally {
  if (outcome instanceof Error) return { passed: [], failed: ['protocol'], idle: [], reasons: {} };
  const rows = withoutIdleRows(outcome.judged.rows);
  const undecided = rows.filter(({ verdict, vacuous }) => verdict === 'undecided' && !vacuous);
  return {
    passed: rows.flatMap(({ checker, verdict }) => (verdict === 'holds' ? checker : [])),
    failed: rows.flatMap(({ checker, witness }) => (witness ? checker : [])),
    idle: rows.flatMap(({ checker, vacuous }) => (vacuous ? checker : [])),
    reasons: Object.fromEntries(undecided.map(({ checker, seen }) => [checker, seen])),
    unreached: outcome.unreachedGoals,
    tested: outcome.tested,
    caveats: outcome.judged.caveats,
  };
}
