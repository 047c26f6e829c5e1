import { Dice, openStream } from '../../../src/base/lib/random.ts';
import { ticks } from '../../../src/base/model/time.ts';
import type { CheckerName, Expectation } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { Act, Action } from '../../../src/sim/acts/act.ts';
import type { WorkloadPlan } from '../../../src/sim/workloads/workload-plan.ts';

/** A family of small, hostile scenarios, one for each seed, in which no check fails on the unchanged core. */
export interface Hunt {
  readonly name: string;
  readonly build: (seed: number) => Scenario;
}

/** An act that has no number yet. */
export type TimedAction = Action & { readonly at: number };

/** The parts of a scenario that differ between hunts. */
interface HuntPlan {
  readonly title: string;
  readonly hosts: number;
  /** The start tick of each host that starts late. */
  readonly starts?: Readonly<Record<number, number>>;
  /** Whether the hosts that start late join the agreed ring, instead of founding it. */
  readonly join?: true;
  readonly settings?: Scenario['settings'];
  readonly latency: Scenario['network']['latency'];
  readonly workload: WorkloadPlan | undefined;
  readonly actions: readonly TimedAction[];
  /**
   * The tick at which faults end. If `healsFaults` is false they must end by themselves, and crashed hosts stay down.
   */
  readonly heal: number;
  readonly healsFaults?: boolean;
  readonly convergeTicks: number;
  readonly claims: readonly Expectation[];
}

const HEAL_NUMBER = 999;
const ACT_NUMBER_STEP = 1000;

/** The scenario of a plan under one seed. Acts are numbered by their position. */
export function buildScenario(seed: number, plan: HuntPlan): Scenario {
  const { heal, convergeTicks, healsFaults = true, starts = {} } = plan;
  const actions = plan.actions.filter(({ at }) => at < heal);
  const acts = actions.map((action, place): Act => ({ ...action, number: (place + 1) * ACT_NUMBER_STEP }));
  const healing = healsFaults ? [{ kind: 'heal', at: heal, number: HEAL_NUMBER } as const] : [];
  return {
    title: plan.title,
    why: '',
    source: '',
    grading: undefined,
    seed,
    remarks: [],
    profile: 'drill',
    settings: plan.settings ?? {},
    hosts: Array.from({ length: plan.hosts }, (_, index) => ({
      ...(plan.join === true && starts[index + 1] !== undefined ? { joins: true } : {}),
      number: index + 1,
      startTick: starts[index + 1] ?? 0,
      introducer: index === 0,
    })),
    network: { latency: plan.latency },
    workload: plan.workload,
    acts: [...acts, ...healing].sort((a, b) => a.at - b.at),
    heal: { at: heal, convergeTicks: convergeTicks },
    endTick: heal + convergeTicks,
    expectations: plan.claims,
  };
}

export const holds = (...checkers: readonly CheckerName[]): readonly Expectation[] =>
  checkers.map((checker) => ({ checker, wanted: 'holds' }));

export const share = (numerator: number, denominator: number) => ({ numerator, denominator });

export const WORKLOAD: WorkloadPlan = {
  kind: 'registers',
  clients: 4,
  keys: 2,
  operations: 80,
  reads: share(1, 2),
  startTick: 150,
  loop: { kind: 'closed', thinkTicks: 10 },
  timeoutTicks: 300,
  retries: 1,
  coordinator: 'any',
  singleWriter: false,
};

/** Timeouts so long that no member is ever removed, so the ring never changes. */
export const NO_REMOVALS: Scenario['settings'] = {
  suspectAfterTicks: ticks(50_000),
  removeAfterTicks: ticks(90_000),
};

/** The random numbers of one hunt under one seed. */
export function huntDice(seed: number, hunt: string): Dice {
  return new Dice(openStream(seed, `hunt/${hunt}`));
}
