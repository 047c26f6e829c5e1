import { NEVER } from '../../../src/base/lib/ratio.ts';
import type { Scenario } from '../../../src/scenario/scenario.ts';
import type { Act, Action } from '../../../src/sim/acts/act.ts';
import type { ClassicTestcase } from '../../../src/store/classic/conf/testcase.ts';

/** An act without its number. */
export type Draft = { readonly at: number } & Action;

/** A scenario of the classic profile with `nodes` hosts that all start at tick 0, and these acts. */
export function plainScenario(
  nodes: number,
  drafts: readonly Draft[],
  change: Partial<Scenario> = {},
): Scenario {
  return {
    title: 'a test',
    why: '',
    source: '',
    settings: {},
    grading: 'create',
    seed: 1,
    profile: 'classic',
    hosts: Array.from({ length: nodes }, (_, i) => ({ number: i + 1, startTick: 0, introducer: i === 0 })),
    network: { latency: { kind: 'uniform', min: 1, max: 1 } },
    workload: undefined,
    heal: undefined,
    expectations: [],
    acts: drafts.map((draft, number): Act => ({ ...draft, number })).sort((a, b) => a.at - b.at),
    endTick: 100,
    remarks: [],
    ...change,
  };
}

/** A classic testcase of ten nodes, with these changes. */
export function testcaseWith(change: Partial<ClassicTestcase>): ClassicTestcase {
  return {
    nodeCount: 10,
    singleFailure: false,
    dropMessages: false,
    dropProbability: NEVER,
    crud: undefined,
    warnings: [],
    ...change,
  };
}
