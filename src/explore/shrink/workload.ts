/** Shrinking passes for the workload: fewer operations, and then single requests in its place. */
import { simulate } from '../../hosted/simulate.ts';
import type { Act } from '../../scenario/act.ts';
import { NUMBERS_PER_ENTRY } from '../../scenario/expand/expansion.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { WorkloadPlan } from '../../scenario/workload.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { RareEvent } from '../../trace/event.ts';
import { Recorder } from '../../trace/recorder.ts';
import { runUntilFailure } from '../failures.ts';
import { sortActs } from './act-groups.ts';
import { minimizeNumber } from './ddmin.ts';
import type { ShrinkSearch } from './search.ts';

/**
 * Reduces the operations, clients and keys of the workload. The first operations of each client stay the same.
 */
export function shortenWorkload(search: ShrinkSearch): void {
  const tryChange = (changes: (plan: WorkloadPlan) => Partial<WorkloadPlan>) => {
    const { best } = search;
    const plan = best.workload;
    return plan !== undefined && search.keepIfFails({ ...best, workload: { ...plan, ...changes(plan) } });
  };
  const { workload } = search.best;
  if (workload === undefined || search.keepIfFails({ ...search.best, workload: undefined })) return;
  minimizeNumber(workload.operations, 1, (operations) => tryChange(() => ({ operations })));
  const operationsPerClient = Math.ceil((search.best.workload?.operations ?? 0) / workload.clients);
  minimizeNumber(workload.clients, 1, (clients) =>
    tryChange(() => ({ clients, operations: clients * operationsPerClient })),
  );
  minimizeNumber(workload.keys, 1, (keys) => tryChange(() => ({ keys })));
  tryChange(() => ({ retries: 0 }));
}

/** Maximum number of requests as separate acts. Removing more of them one by one would take too long. */
const MAX_REQUESTS = 600;

/**
 * The same scenario with each request of the workload as an act of its own. Undefined without a workload, or if it has too
 * many requests.
 */
export function replaceWorkload(scenario: Scenario): Scenario | undefined {
  if (scenario.workload === undefined) return undefined;
  const requests: Extract<RareEvent, { kind: 'requested' }>[] = [];
  const recorder = new Recorder({
    onRareEvent: (event) => {
      if (event.kind === 'requested' && event.client !== undefined) requests.push(event);
    },
  });
  runUntilFailure(() => simulate(scenario, recorder));
  if (requests.length > MAX_REQUESTS) return undefined;
  const firstBlock = firstFreeBlock(scenario.acts);
  const ownRequests = scenario.acts.filter(({ kind }) => kind === 'request').length;
  const acts = requests.map(({ tick, node, operation, expected }, index): Act => {
    const by = hostNumber(node, scenario.hosts.length);
    const number = (firstBlock + index) * NUMBERS_PER_ENTRY;
    return { kind: 'request', at: tick, number, request: ownRequests + index, operation, expected, by };
  });
  return { ...scenario, workload: undefined, acts: sortActs([...scenario.acts, ...acts]) };
}

/** The first block of numbers above those of all acts. */
export function firstFreeBlock(acts: readonly Act[]): number {
  return acts.reduce((block, { number }) => Math.max(block, Math.floor(number / NUMBERS_PER_ENTRY) + 1), 1);
}
