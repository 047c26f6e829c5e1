/** Decides whether a run has ended like one of its references: it finds the deviations, and asks the rules about each. */
import { findDeviations } from './deviations.ts';
import type { Deviation, RaceCase } from './question.ts';
import { RULES, type RuleName } from './rules.ts';

/** A deviation that is reported. It is mild if a rule excuses it. */
export type Violation = Deviation & { readonly rule: RuleName | undefined };

export interface RaceJudgement {
  readonly verdict: 'right' | 'mild' | 'wrong';
  /** The worst comes first. */
  readonly violations: readonly Violation[];
  readonly usedRules: readonly RuleName[];
  /** The tables that were excused as logs. */
  readonly logs: readonly string[];
}

export function judge(given: RaceCase): RaceJudgement {
  const found: Record<RaceJudgement['verdict'], Violation[]> = { right: [], mild: [], wrong: [] };
  for (const deviation of findDeviations(given)) {
    const rule = RULES.find(({ excuses }) => excuses(deviation, given));
    found[rule?.verdict ?? 'wrong'].push({ ...deviation, rule: rule?.name });
    // Further deviations cost runs, and cannot change the verdict. Damage alone does not show its cause.
    if (rule === undefined && deviation.kind !== 'damage') break;
  }
  const { right, mild, wrong } = found;
  return {
    verdict: wrong.length > 0 ? 'wrong' : mild.length > 0 ? 'mild' : 'right',
    violations: wrong.every(({ kind }) => kind === 'damage') ? [...wrong, ...mild] : wrong,
    usedRules: wrong.length > 0 ? [] : [...right, ...mild].flatMap(({ rule }) => rule ?? []),
    logs: right.flatMap((one) => (one.kind === 'log-rows' ? one.logs : [])),
  };
}
