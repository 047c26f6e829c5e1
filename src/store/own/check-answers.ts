import type { Judgement } from '../../check/trace/witness.ts';
import { UNCHECKED } from '../../scenario/expectation.ts';
import { SETTLE_TICKS } from '../../scenario/own-node.ts';
import { findStated, formatExpect } from '../../scenario/promises.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { checkAllAnswered } from '../checks/all-answered.ts';
import type { StoreTrace } from '../checks/store-trace.ts';

/** The checker `all-answered` for an own node, for which it is a default. */
export function checkOwnAnswers(trace: StoreTrace, scenario: Scenario): Judgement {
  const { verdict, seen } = checkAllAnswered(trace, {
    maxTicks: SETTLE_TICKS,
    endTick: scenario.endTick,
    excusesClocks: true,
    needsRead: scenario.workload !== undefined,
  });
  if (verdict.kind !== 'undecided' || findStated(scenario, 'all-answered')) return { verdict, seen };
  const remedy = formatExpect([{ checker: 'all-answered', wanted: UNCHECKED }]);
  const reason = `${verdict.reason}; if the scenario may cause that, add ${remedy}`;
  return { verdict: { ...verdict, reason }, seen };
}
