/** Derives from the rows of single faults which of them a store can be held to. */

import type { Expectation } from '../../../sim/scenario/expectation.ts';
import type { RoundChoice } from '../../../sim/scenario/rounds/choice.ts';
import type { RoundLimits } from '../../../sim/scenario/rounds/limits.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { findPromise, getReadChecker, listModels } from './checks.ts';
import type { Row } from './row.ts';
import { BUSY, BUSY_KILL, NO_FAULT } from './situations.ts';

/**
 * Returns the rounds of only those faults and actions whose rows the store has all survived, or undefined if there
 * are none. One lost disk says little about several, so that kind counts only if it is promised.
 */
export function chooseSurvived(
  rows: readonly Row[],
  { keepsMajority, kinds: promised }: RoundLimits,
  scope: 'promised' | 'all',
): RoundChoice | undefined {
  const single = rows.filter(
    ({ situation: { plan, obstacle, hitsAllHosts } }) =>
      plan && !obstacle && !(hitsAllHosts && keepsMajority),
  );
  const list = <Name extends string>(
    getNames: (choice: RoundChoice) => readonly Name[],
    some: readonly Row[],
  ): readonly Name[] => some.flatMap(({ situation: { choice } }) => (choice ? getNames(choice) : []));
  const hasFailed = (name: string): boolean =>
    single.some((row) => row.situation.name === name && !row.isSurvived);
  const failed = single.filter((row) => !row.isSurvived && row.situation.name !== BUSY_KILL);
  const keep = <Name extends string>(getNames: (choice: RoundChoice) => readonly Name[]): readonly Name[] =>
    [...new Set(list(getNames, single))].filter((name) => !list(getNames, failed).includes(name));
  const survived = keep(({ kinds }) => kinds);
  // A stalled disk has no row of its own, and does harm only together with a power failure.
  const hasStall = promised.includes('disk') && (survived.includes('crash') || !promised.includes('crash'));
  const kinds = [...new Set([...survived, ...(hasStall ? (['disk'] as const) : [])])].filter(
    (kind) => promised.includes(kind) || (scope === 'all' && kind !== 'lost'),
  );
  const actions = keep((choice) => choice.actions);
  const isQuiet = hasFailed(BUSY) || (kinds.includes('kill') && hasFailed(BUSY_KILL));
  return rows[0]?.isSurvived && kinds.length + actions.length > 0
    ? {
        kinds,
        actions,
        keepsMajority,
        ...(isQuiet && { isQuiet }),
      }
    : undefined;
}

/**
 * Returns the expectations that these rows have met. A few runs meet a weak model by chance, so only a promise names one.
 * @param preferred which model to choose if the strongest and the promised one have both held
 */
export function chooseExpectations(
  rows: readonly Row[],
  scenario: Scenario,
  preferred: 'strongest' | 'promised',
): readonly Expectation[] {
  const checker = getReadChecker(scenario);
  const [strongest, ...weaker] = listModels(scenario);
  const promise = findPromise(scenario, checker);
  const first = preferred === 'strongest' ? [strongest, promise] : [promise, strongest];
  // The checker of transactions always runs, so it needs some level.
  const wanted = [...first, ...(checker === 'register' ? [] : weaker)].find(
    (model) => model !== undefined && rows.every((row) => row.models.includes(model)),
  );
  const others = scenario.expectations.filter(
    (named) => named.checker !== checker && named.wanted !== 'broken',
  );
  return wanted === undefined ? others : [...others, { checker, wanted }];
}

/** Returns the rows that have had no faults or actions beyond these, and that the store has survived. */
export function listRowsWithin(
  rows: readonly Row[],
  { kinds, actions }: RoundChoice,
  limits: RoundLimits,
): readonly Row[] {
  const own = { kinds: limits.kinds, actions: limits.actions.map(({ name }) => name) };
  return rows.filter(
    ({ situation: { name, choice = own, obstacle }, isSurvived }) =>
      name === NO_FAULT ||
      (!obstacle &&
        isSurvived &&
        choice.kinds.every((kind) => kinds.includes(kind)) &&
        choice.actions.every((action) => actions.includes(action))),
  );
}
