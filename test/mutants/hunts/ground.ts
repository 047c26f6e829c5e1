import { ticks } from '../../../src/core/time.ts';
import type { Act, Action } from '../../../src/scenario/act.ts';
import type { CheckerName, Expectation } from '../../../src/scenario/expectation.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../src/scenario/workload.ts';

/** A family of small, hostile scenarios, one for each seed, in which a sound core breaks no claim. */
export interface Hunt {
  readonly name: string;
  readonly build: (seed: number) => Scenario;
}

/** An act that has no number yet. */
export type Dated = Action & { readonly at: number };

/** What a hunt says of its scenario; the rest is the same for all. */
export interface Ground {
  readonly title: string;
  readonly hosts: number;
  readonly starts?: Readonly<Record<number, number>>;
  /** Hosts with a start that join a ring which is agreed on. */
  readonly join?: true;
  readonly settings?: Scenario['settings'];
  readonly latency: Scenario['network']['latency'];
  readonly workload: WorkloadPlan | undefined;
  readonly actions: readonly Dated[];
  /** When faults end; `play` false: they end by themselves, and who is down stays down. */
  readonly heal: number;
  readonly play?: boolean;
  readonly converge: number;
  readonly claims: readonly Expectation[];
}

const HEAL_NUMBER = 999;
const BLOCK = 1000;

/** The scenario of a ground under one seed; acts are numbered by their place. */
export function scenarioOf(seed: number, ground: Ground): Scenario {
  const { heal, converge, play = true, starts = {} } = ground;
  const actions = ground.actions.filter(({ at }) => at < heal);
  const acts = actions.map((action, place): Act => ({ ...action, number: (place + 1) * BLOCK }));
  const healing = play ? [{ kind: 'heal', at: heal, number: HEAL_NUMBER } as const] : [];
  return {
    title: ground.title,
    why: '',
    source: '',
    grading: undefined,
    seed,
    remarks: [],
    profile: 'drill',
    settings: ground.settings ?? {},
    hosts: Array.from({ length: ground.hosts }, (_, index) => ({
      ...(ground.join === true && starts[index + 1] !== undefined ? { joins: true } : {}),
      number: index + 1,
      startTick: starts[index + 1] ?? 0,
      introducer: index === 0,
    })),
    network: { latency: ground.latency },
    workload: ground.workload,
    acts: [...acts, ...healing].sort((a, b) => a.at - b.at),
    heal: { at: heal, convergeTicks: converge },
    endTick: heal + converge,
    expectations: ground.claims,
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

/** So patient that nobody is ever removed: what a quorum promises then holds without a fence. */
export const PATIENT: Scenario['settings'] = {
  suspectAfterTicks: ticks(50_000),
  removeAfterTicks: ticks(90_000),
};
