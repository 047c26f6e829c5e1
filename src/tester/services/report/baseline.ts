/** What a cluster's baseline has shown, and what follows from it for a failure. */

import { type Coverage, hadFault } from '../../../runner/run/recovery/coverage.ts';
import { listServerHosts, type Scenario } from '../../../scenario/scenario.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';

const PROMISE_ADVICE =
  'if the system does not promise to survive some of these faults, list the others as faults in swarm';
const LABEL = '  baseline  ';

export function formatBaseline({ baseline }: Scenario): readonly string[] {
  const indent = ' '.repeat(LABEL.length);
  // A secret that is wrapped could not be masked any more.
  return (baseline?.lines ?? []).map((line, index) => `${index === 0 ? LABEL : indent}${sanitize(line)}`);
}

/** Returns the advice for a store that has lost its memory, if that explains these failed checkers. */
export function adviseOnMemory(
  scenario: Scenario,
  checkers: readonly string[],
  tested: Coverage | undefined,
): readonly string[] {
  const { writesFiles, failures = [] } = scenario.baseline ?? {};
  const hasLostData =
    checkers.includes('acknowledged-writes') &&
    (hadFault(tested, 'power failure') || hadFault(tested, 'kill'));
  if (writesFiles !== false || failures.length > 0 || !hasLostData) return [];
  const faults = listServerHosts(scenario).length > 1 ? 'pause, partition' : 'pause';
  return [
    `the store writes no file during the baseline, so a host loses its data when it stops; if that is intended, write faults: [${faults}] in swarm`,
  ];
}

/** Fewer faults would not help a store that fails without any, or that dies of a bug. */
export function adviseOnFaults(
  scenario: Scenario,
  checkers: readonly string[],
  tested: Coverage | undefined,
): readonly string[] {
  if (tested === undefined || checkers.every((checker) => checker === 'no-panic')) return [];
  if (scenario.baseline?.failures?.length)
    return ['the store fails even without any fault; begin with the lines of the baseline'];
  // Fewer than three hosts have no minority that could fail.
  const majority = listServerHosts(scenario).length < 3 ? '' : ', or add majority: true';
  const [advice = PROMISE_ADVICE + majority] = adviseOnMemory(scenario, checkers, tested);
  return [advice];
}
