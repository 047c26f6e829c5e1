import type { JudgedRow } from '../../run/judge.ts';
import { VERDICT_NAMES, type Verdict } from '../../run/verdict.ts';

/** A run's verdict, and for each checker the expected verdict (`wanted`) and whether it was `met`. */
export interface JudgedOutcome {
  readonly verdict: Verdict;
  readonly rows: readonly (Pick<JudgedRow, 'wanted' | 'verdict' | 'met'> & { readonly checker?: string })[];
}

/**
 * A run's verdict as HTML reports and the dashboard display it. The style `intended` marks a failure that the
 * testcase demonstrates on purpose.
 */
export interface VerdictLabel {
  readonly style: Verdict | 'intended';
  readonly text: string;
}

/**
 * Returns the display label for a run's verdict. Intended failures get their own labels, because the raw
 * verdicts would mislead: a run that fails as expected has the verdict `holds`, while a fork (a rerun with
 * changes) with the same failure has `broken`.
 * @param originalRun for a fork, the outcome of the run that it changes
 */
export function labelVerdict({ verdict, rows }: JudgedOutcome, originalRun?: JudgedOutcome): VerdictLabel {
  if (verdict === 'holds' && rows.some(isIntendedFailure))
    return { style: 'intended', text: 'fails as intended' };
  const intendedCheckers = (originalRun?.rows ?? []).filter(isIntendedFailure).map(({ checker }) => checker);
  const unmetCheckers = rows.filter(({ met }) => !met).map(({ checker }) => checker);
  const failsLikeOriginal =
    unmetCheckers.length > 0 && unmetCheckers.every((checker) => intendedCheckers.includes(checker));
  if (verdict === 'broken' && failsLikeOriginal) return { style: 'intended', text: 'still fails' };
  return { style: verdict, text: VERDICT_NAMES[verdict] };
}

function isIntendedFailure({ wanted, met }: JudgedOutcome['rows'][number]): boolean {
  return wanted === 'broken' && met;
}
