import { isEndOf } from '../../scenario/faults/end-acts.ts';
import { readScenarioFile } from '../../scenario/file/read.ts';
import { renameHosts } from '../../scenario/format/rename-hosts.ts';
import { formatFields } from '../../scenario/format/scenario.ts';
import { listHostNames } from '../../scenario/host-names.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Change, Removal } from './change.ts';
import { isRemoval } from './change.ts';

/**
 * The number of the first added fault. Random choices are keyed by these numbers, so it is higher than any
 * number in a file, which leaves the choices of the existing faults unchanged.
 */
const FIRST_ADDED_NUMBER = 50_000_000;
/**
 * The gap between the numbers of added faults, since one fault can expand into several acts (scheduled
 * steps).
 */
const NUMBER_STRIDE = 1000;

/**
 * Applies the changes that a user made in the player, which add or remove faults. The result is serialized
 * and parsed again like any scenario file, so that it gets the same validation. The loaded protocol is
 * reused.
 * @throws ScenarioError if a change is invalid
 */
export function changeScenario(scenario: Scenario, changes: readonly Change[]): Scenario {
  if (changes.length === 0) return scenario;
  const reducedScenario = withoutActs(scenario, changes.filter(isRemoval));
  const fields: { readonly faults?: readonly unknown[] } = formatFields(reducedScenario, 'exact');
  const names = listHostNames(scenario);
  const addedFaults = changes
    .filter((change) => !isRemoval(change))
    .map((change, index) => ({
      number: FIRST_ADDED_NUMBER + index * NUMBER_STRIDE,
      ...renameHosts(change, names),
    }));
  const text = JSON.stringify({ ...fields, faults: [...(fields.faults ?? []), ...addedFaults] });
  const changedScenario = readScenarioFile(text, 'the changed scenario').build(scenario.seed);
  return scenario.protocol === undefined
    ? changedScenario
    : { ...changedScenario, protocol: scenario.protocol };
}

/** Returns the scenario without the removed acts, and without the acts that end those faults. */
export function withoutActs(scenario: Scenario, removals: readonly Removal[]): Scenario {
  const removedNumbers = new Set(removals.flatMap(({ without }) => without));
  if (removedNumbers.size === 0) return scenario;
  const removedActs = scenario.acts.filter(({ number }) => removedNumbers.has(number));
  const acts = scenario.acts.filter(
    (act) => !removedActs.includes(act) && !removedActs.some((beginAct) => isOwnEnd(act, beginAct)),
  );
  return { ...scenario, acts };
}

/**
 * Whether `endAct` ends the fault that `beginAct` starts. A fault's `until` field expands into the next act
 * number.
 */
function isOwnEnd(endAct: Scenario['acts'][number], beginAct: Scenario['acts'][number]): boolean {
  return endAct.number === beginAct.number + 1 && endAct.at >= beginAct.at && isEndOf(endAct, beginAct);
}
