/** The rows of a store's table: the generators that have a title, the actions, and the scenario's own rounds. */

import { must } from '../../../base/lib/assert.ts';
import { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { type CatalogueEntry, chooseRestart, listCatalogue } from '../../nemesis/catalogue.ts';
import { listTargets, type Plan } from '../../nemesis/generator.ts';
import { allows, isDestructive, takesMajority } from '../../nemesis/nemesis.ts';
import type { RoundChoice } from '../../nemesis/plan/expand.ts';
import { findObstacle } from '../../nemesis/plan/select.ts';
import { JOIN, LEAVE } from '../../plan/actions.ts';
import type { RowRun } from '../../plan/rounds/scripts.ts';

export interface Situation {
  /** For files and scripts. */
  readonly name: string;
  readonly title: string;
  readonly isPromised: boolean;
  /** Why it cannot apply to this store. */
  readonly obstacle?: string | undefined;
  /** What a scenario must allow, so that its rounds bring it about. Absent for the scenario's own rounds. */
  readonly choice?: RoundChoice;
  /** Such a row only uses spare time, so it may test too little. */
  readonly isExtra?: true;
  /** How many runs it takes to hit every host. */
  readonly minRuns?: number;
  /** On how many hosts its fault must take effect, if events show that. */
  readonly hostCount?: number;
  /** Whether it leaves no healthy majority. */
  readonly takesMajority?: boolean;
  /** What takes its place if the store does not survive that row. */
  readonly fallback?: Situation;
  /** No sweep has it, so it does not bear on the CI settings. */
  readonly isBeyondRounds?: true;
  /** The name of a row that the store must survive, for this one to tell anything. */
  readonly after?: string;
  /** Returns the rounds of its first, second or later run. Absent if the faults are mixed. */
  readonly plan?: (attempt: number) => RowRun;
  /** For a promised row with crash points: its first run without them. */
  readonly shortRun?: RoundChoice;
  /** Set for the row of an action that stops no server. */
  readonly hasQuickAction?: boolean;
}

export const OWN_ROUNDS = 'own-rounds';

/** Earlier mixed and aimed faults have rows of their own, since the store may survive other kinds by now. */
export const SAVED_MIXTURES: readonly Situation[] = [
  { name: 'earlier-promised', title: 'earlier promised mixtures', isPromised: true },
  { name: 'earlier', title: 'other earlier mixtures', isPromised: false },
].map((row) => ({ ...row, isExtra: true, choice: { kinds: [], actions: [], keepsMajority: false } }));

export function listSituations({
  roundLimits,
  baseline = {},
  recoveryTicks = 0,
}: Scenario): readonly Situation[] {
  const limits = must(roundLimits, 'rounds');
  const plan = { limits, baseline, recoveryTicks, attempt: 0, random: new SwarmRandom(0) };
  return [
    ...listCatalogue(limits.kinds).flatMap((entry) => (entry.title ? describeRow(entry, plan) : [])),
    ...limits.actions.map(({ name, isSerial }): Situation => {
      // A cluster may refuse to become smaller than it began.
      const actions = limits.actions
        .map((other) => other.name)
        .filter((other) => other === name || (name === LEAVE && other === JOIN));
      return {
        name: `action-${name}`,
        title: `the action ${name}`,
        isPromised: true,
        hasQuickAction: !isSerial,
        choice: {
          kinds: [],
          keepsMajority: limits.keepsMajority,
          actions,
          count: isSerial ? actions.length : 2,
        },
        plan: (attempt) => ({ name: `action-${name}`, attempt }),
      };
    }),
    { name: OWN_ROUNDS, title: "the scenario's own rounds", isPromised: true },
  ];
}

/** Returns the rounds of a row's first, second or later run, or undefined for the scenario's own. */
export function planRun(
  { choice, plan }: Situation,
  attempt: number,
  crashPoints?: RowRun['crashPoints'],
): RoundChoice | undefined {
  return choice && plan ? { ...choice, plan: { ...plan(attempt), crashPoints } } : choice;
}

function describeRow(entry: CatalogueEntry, plan: Plan, promises = plan.limits): Situation {
  const { name, title = name, needs } = entry;
  const steps = entry.generator(plan);
  const isPromised =
    !needs?.includes('replicas') &&
    steps.every((step) => allows(promises, step) && (!step.bursts || promises.busy));
  const kinds = steps.flatMap(({ kind, form }) =>
    kind === 'distance' || kind === 'busy' || form === 'forever' ? [] : kind,
  );
  const after = entry.after === 'restart' ? chooseRestart(plan) : entry.after;
  const hostCount = listTargets('each', plan).length;
  const isWide = steps.some(takesMajority);
  const hasPoints = steps.some(({ play }) => play === 'crash-points');
  const keepsMajority = promises.keepsMajority && !isWide && !needs?.includes('replicas');
  const choice = { kinds: [...new Set(kinds)], actions: [], keepsMajority };
  return {
    name,
    title,
    isPromised,
    takesMajority: isWide,
    minRuns: steps.some(isDestructive) ? hostCount : 1,
    ...(['pause', 'kill', 'partition', 'crash'].includes(name) && { hostCount }),
    ...(after && { after: after === 'lost' ? after : `${after}-all` }),
    ...(entry.after === 'restart' &&
      after === 'crash' && {
        fallback: describeRow(entry, { ...plan, limits: { ...promises, kinds: [] } }, promises),
      }),
    ...(steps.some(({ form }) => form === 'alone') && { isBeyondRounds: true }),
    obstacle: findObstacle(entry, plan, isPromised),
    choice,
    ...(isPromised && hasPoints && { shortRun: { ...choice, plan: { name, attempt: 0, isShort: true } } }),
    plan: (attempt) => ({ name, attempt }),
  };
}
