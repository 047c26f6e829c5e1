/** Derives from the rows of single faults which of them a store can be held to. */

import { type Expectation, UNCHECKED } from '../../../scenario/expectation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { BUSY, BUSY_KILL, NO_FAULT } from '../../nemesis/catalogue.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import type { RoundLimits } from '../../plan/rounds/limits.ts';
import { findPromise, getReadChecker, listModels } from './checks.ts';
import type { Row } from './row.ts';
import { OWN_ROUNDS, type Situation } from './situations.ts';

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
    ({ situation: { plan, obstacle, takesMajority, isBeyondRounds } }) =>
      plan && !obstacle && !isBeyondRounds && !(takesMajority && keepsMajority),
  );
  const list = <Name extends string>(
    getNames: (choice: RoundChoice) => readonly Name[],
    some: readonly Row[],
  ): readonly Name[] => some.flatMap(({ situation: { choice } }) => (choice ? getNames(choice) : []));
  const hasFailed = (name: string): boolean =>
    single.some((row) => row.situation.name === name && !row.isSurvived);
  const failed = single.filter(
    ({ isSurvived, situation: { name, after, isPromised } }) =>
      !isSurvived && name !== BUSY_KILL && (!after || isPromised || scope === 'all'),
  );
  const keep = <Name extends string>(getNames: (choice: RoundChoice) => readonly Name[]): readonly Name[] =>
    [...new Set(list(getNames, single))].filter((name) => !list(getNames, failed).includes(name));
  // The other kinds of a row only show the effect of the first.
  const survived = keep(({ kinds }) => kinds.slice(0, 1));
  const kinds = survived.filter((kind) => promised.includes(kind) || (scope === 'all' && kind !== 'lost'));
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

/** Returns the rows that try CI settings, from the most demanding to the mildest. The first that is survived gives the settings. */
export function listMixtures(rows: readonly Row[], limits: RoundLimits): readonly Situation[] {
  const [all, promised] = [chooseSurvived(rows, limits, 'all'), chooseSurvived(rows, limits, 'promised')];
  const canKeepMajority = !limits.keepsMajority && limits.groups.some(({ minority }) => minority > 0);
  const mild = promised && canKeepMajority ? { ...promised, keepsMajority: true, isQuiet: true } : undefined;
  const mixtures = [
    { name: 'survived', title: 'all survived faults, mixed', choice: all },
    {
      name: 'survived-promised',
      title: 'the promised ones, mixed',
      choice: promised?.kinds.join() !== all?.kinds.join() && promised,
    },
    { name: 'survived-majority', title: 'mixed, with a majority up', choice: mild },
  ];
  const haveOwnFailed = rows.some((row) => row.situation.name === OWN_ROUNDS && row.hasFailed);
  return mixtures.flatMap(({ choice, ...names }) =>
    !choice || (haveOwnFailed && listDropped(choice, limits).length === 0)
      ? []
      : {
          ...names,
          choice,
          isExtra: true,
          isPromised: choice.kinds.every((kind) => limits.kinds.includes(kind)),
        },
  );
}

/** Names what the scenario's rounds allow, and these do not. */
export function listDropped(
  choice: RoundChoice,
  { kinds, actions, keepsMajority, busy }: RoundLimits,
): readonly string[] {
  return [
    ...kinds.filter((kind) => !choice.kinds.includes(kind)),
    ...actions.flatMap(({ name }) => (choice.actions.includes(name) ? [] : `the action ${name}`)),
    ...(choice.keepsMajority && !keepsMajority ? ['faults of a majority'] : []),
    ...(choice.isQuiet && busy ? ['the busy machine'] : []),
  ];
}

/**
 * Returns the expectations that these rows have met. If the reads have broken their promise, it is the strongest model that they have kept.
 * @param scope whether the strongest model may stand in for a promise
 */
export function chooseExpectations(
  rows: readonly Row[],
  scenario: Scenario,
  scope: 'promised' | 'all',
): readonly Expectation[] {
  const checker = getReadChecker(scenario);
  const [strongest, ...weaker] = listModels(scenario);
  const promise = findPromise(scenario, checker);
  // The checker of transactions always runs, so it needs some level.
  const needsModel = promise !== undefined || checker !== 'register';
  const candidates = needsModel ? [promise, strongest, ...weaker] : scope === 'all' ? [strongest] : [];
  const wanted = candidates.find(
    (model) => model !== undefined && rows.every((row) => row.models.includes(model)),
  );
  const others = scenario.expectations.filter(
    (named) => named.checker !== checker && named.wanted !== 'broken',
  );
  if (wanted !== undefined) return [...others, { checker, wanted }];
  return checker === 'register' ? [...others, { checker, wanted: UNCHECKED }] : others;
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
