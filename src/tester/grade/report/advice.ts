/** The lines `swarm` and `expect` that hold a store to what it has survived, and how far they can be trusted. */

import { stringify } from 'yaml';
import { must } from '../../../base/lib/assert.ts';
import { formatCount, joinWithAnd } from '../../../base/lib/words.ts';
import type { Expectation } from '../../../scenario/expectation.ts';
import { findStated, isDefault } from '../../../scenario/promises.ts';
import { listOwnActs } from '../../explore/search/rounds/plan.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import { AIMED } from '../search/aim-faults.ts';
import { findPromise, getReadChecker, listModels } from '../search/checks.ts';
import { CONFIRMING_RUNS, type StoreGrading } from '../search/grade-store.ts';
import { chooseExpectations, listDropped, listMixtures, listRowsWithin } from '../search/survived.ts';

/** @param stated the section `swarm` of its file */
export function formatAdvice(
  grading: StoreGrading,
  stated: Readonly<Record<string, unknown>> = {},
): readonly string[] {
  const choice = chooseRounds(grading);
  if (choice === undefined) return [];
  const { kinds, actions, keepsMajority, isQuiet } = choice;
  const swarm = {
    ...stated,
    faults: kinds,
    ...(actions.length < must(grading.scenario.roundLimits, 'rounds').actions.length && { actions }),
    ...(keepsMajority && { majority: true }),
    ...(isQuiet && { busy: false }),
  };
  const expectations = listExpectations(grading, choice).filter(
    (one) => findStated(grading.scenario, one.checker) || !isDefault(grading.scenario, one),
  );
  const expect =
    expectations.length === 0
      ? { 'acknowledged-writes': 'holds' }
      : Object.fromEntries(expectations.map(({ checker, wanted }) => [checker, wanted]));
  return Object.entries({ swarm, expect }).map(
    ([field, value]) => `${field}: ${stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim()}`,
  );
}

/** Returns the sentences that introduce the lines, or say why there are none. */
export function describeAdvice(grading: StoreGrading): readonly string[] {
  const { scenario, mixture, rows } = grading;
  const choice = chooseRounds(grading);
  if (choice === undefined)
    return grading.cannotServe ? [] : ['There are no CI settings, since no mixture of faults has passed.'];
  const checker = getReadChecker(scenario);
  const promise = findPromise(scenario, checker);
  const isKept = listExpectations(grading, choice).some(
    (one) => one.checker === checker && one.wanted === promise,
  );
  const dropped = [
    ...listDropped(choice, must(scenario.roundLimits, 'rounds')),
    ...(promise === undefined || isKept ? [] : [`${checker}: ${promise}`]),
  ];
  const seedCount = mixture?.runs.length ?? 0;
  const doubt = [
    seedCount === 0 && 'They have not been run',
    rows.some((row) => row.situation.name === AIMED && row.hasFailed) &&
      'An aimed run with such faults has failed',
    listOwnActs(scenario).some(({ kind }) => kind !== 'request') &&
      'They were run without the faults that the scenario lists',
    seedCount < CONFIRMING_RUNS && `They have passed only ${formatCount(seedCount, 'seed')}`,
  ].find(Boolean);
  return [
    'For CI, run `grade --rows promised --seeds 1` with these lines in the scenario.',
    ...(dropped.length > 0 ? [`They no longer promise ${joinWithAnd(dropped)}.`] : []),
    doubt ? `${doubt}, so they may still fail; sweep them first.` : `They have passed ${seedCount} seeds.`,
  ];
}

/** Returns the lines of a scenario that would promise what has failed. Nothing can promise some rows. */
export function listPromisingLines({ rows, scenario }: StoreGrading): readonly string[] {
  const { kinds, keepsMajority } = must(scenario.roundLimits, 'rounds');
  const failed = rows.filter(
    ({ failures, situation: { isPromised, isBeyondRounds, choice } }) =>
      failures.length > 0 && (isPromised || (!isBeyondRounds && choice?.kinds.length)),
  );
  const choices = failed.flatMap(({ situation }) => (situation.isPromised ? [] : (situation.choice ?? [])));
  const faults = new Set([...kinds, ...choices.flatMap((choice) => choice.kinds)]);
  const expectations = failed
    .flatMap(({ failures }) => failures.filter(({ breaksPromise }) => !breaksPromise))
    .map(
      ({ checker, column }) =>
        `\`${checker}: ${column === 'reads' ? listModels(scenario)[0] : 'holds'}\` in expect`,
    );
  return [
    ...(faults.size > kinds.length ? [`\`faults: [${[...faults].join(', ')}]\` in swarm`] : []),
    ...(keepsMajority && choices.some((choice) => !choice.keepsMajority)
      ? ['`majority: false` in swarm']
      : []),
    ...new Set(expectations),
  ];
}

/** If the time has ended before a mixture has passed, the next one with only promised faults is offered. */
function chooseRounds({ mixture, rows, scenario }: StoreGrading): RoundChoice | undefined {
  const limits = must(scenario.roundLimits, 'rounds');
  const untried = listMixtures(rows, limits).find(
    ({ name, isPromised }) => isPromised && rows.every(({ situation }) => situation.name !== name),
  );
  return (mixture?.situation ?? untried)?.choice;
}

function listExpectations({ rows, scenario }: StoreGrading, choice: RoundChoice): readonly Expectation[] {
  return chooseExpectations(
    listRowsWithin(rows, choice, must(scenario.roundLimits, 'rounds')),
    scenario,
    'promised',
  );
}
