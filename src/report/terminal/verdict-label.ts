import type { JudgedRow } from '../../explore/judge.ts';
import type { Verdict } from '../../explore/verdict.ts';

interface JudgedOutcome {
  readonly verdict: Verdict;
  readonly rows: readonly (Pick<JudgedRow, 'wanted' | 'verdict' | 'met'> & { readonly checker?: string })[];
}

/** The verdict of a run as pages show it. `intended`: it has a failure that its testcase is meant to show. */
export interface VerdictLabel {
  readonly style: Verdict | 'intended';
  readonly text: string;
}

/**
 * Labels a verdict. A run that fails on purpose has the verdict `holds`, and a fork of it with the same failure `broken`:
 * both would mislead beside the description of that failure.
 * @param origin for a fork, the run as written
 */
export function labelVerdict({ verdict, rows }: JudgedOutcome, origin?: JudgedOutcome): VerdictLabel {
  if (verdict === 'holds' && rows.some(isIntendedFailure))
    return { style: 'intended', text: 'fails as intended' };
  const intended = (origin?.rows ?? []).filter(isIntendedFailure).map(({ checker }) => checker);
  const unmet = rows.filter(({ met }) => !met);
  if (verdict === 'broken' && unmet.length > 0 && unmet.every(({ checker }) => intended.includes(checker)))
    return { style: 'intended', text: 'still fails' };
  return { style: verdict, text: verdict };
}

function isIntendedFailure({ wanted, met }: JudgedOutcome['rows'][number]): boolean {
  return wanted === 'broken' && met;
}
