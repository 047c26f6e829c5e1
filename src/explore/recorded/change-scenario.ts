import { isEndOf } from '../../scenario/faults/end-acts.ts';
import { readScenarioFile } from '../../scenario/file/read.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { formatFields } from '../../scenario/format/scenario.ts';
import { listHostNames } from '../../scenario/host-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Change, Removal } from './change.ts';
import { isRemoval } from './change.ts';

/**
 * The number of the first added entry. It is higher than any entry number in a file, so the random choices of the
 * file's own entries do not change.
 */
const FIRST_NUMBER = 50_000_000;
/** Distance between the numbers of two entries: one may expand into several acts. */
const BLOCK = 1000;

/**
 * Adds faults to a scenario, and removes some. The changes are written to the text of a scenario file, which is then read
 * like any other, so that all checks apply. The protocol that was loaded is kept.
 * @throws ScenarioError at the first error in a change
 */
export function changeScenario(scenario: Scenario, changes: readonly Change[]): Scenario {
  if (changes.length === 0) return scenario;
  const remaining = withoutActs(scenario, changes.filter(isRemoval));
  const fields: { readonly faults?: readonly unknown[] } = formatFields(remaining, false);
  const names = listHostNames(scenario);
  const added = changes
    .filter((change) => !isRemoval(change))
    .map((change, index) => ({ number: FIRST_NUMBER + index * BLOCK, ...renameHosts(change, names) }));
  const text = JSON.stringify({ ...fields, faults: [...(fields.faults ?? []), ...added] });
  const changed = readScenarioFile(text, 'the changed scenario').build(scenario.seed);
  return scenario.protocol === undefined ? changed : { ...changed, protocol: scenario.protocol };
}

/** The scenario without the given acts, and without the acts that end them. */
export function withoutActs(scenario: Scenario, removals: readonly Removal[]): Scenario {
  const numbers = new Set(removals.flatMap(({ without }) => without));
  if (numbers.size === 0) return scenario;
  const removed = scenario.acts.filter(({ number }) => numbers.has(number));
  const acts = scenario.acts.filter(
    (act) => !removed.includes(act) && !removed.some((beginAct) => isOwnEnd(act, beginAct)),
  );
  return { ...scenario, acts };
}

/** Whether one act is the end of another: the field `until` of an entry expands into the act with the next number. */
function isOwnEnd(endAct: Scenario['acts'][number], beginAct: Scenario['acts'][number]): boolean {
  return endAct.number === beginAct.number + 1 && endAct.at >= beginAct.at && isEndOf(endAct, beginAct);
}
