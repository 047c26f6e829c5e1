/** Shrinking passes for the workload, the randomly generated client operations of a scenario. */

import { NUMBERS_PER_ENTRY } from '../../scenario/faults/expansion/expansion.ts';
import { isWorkloadHost } from '../../scenario/processes.ts';
import { hasOwnRequests, type Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { findFirstFreeRequestId, type WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { runUntilFailure } from '../run/run-until-failure.ts';
import { simulate } from '../run/simulate.ts';
import { sortActs } from './act-groups.ts';
import { minimizeNumber } from './ddmin.ts';
import { removeWorkload } from './fewer-hosts.ts';
import type { ShrinkSearch } from './search.ts';

/**
 * Removes the workload, or else minimizes its operations, clients, keys and retries. The operations that
 * remain are a prefix of what each client did before.
 */
export function shortenWorkload(search: ShrinkSearch): void {
  const tryChange = (changes: Partial<WorkloadPlan>) => {
    const { best } = search;
    const plan = best.workload;
    return plan !== undefined && search.keepIfFails({ ...best, workload: { ...plan, ...changes } });
  };
  const { workload } = search.best;
  if (workload === undefined) return;
  const withoutWorkload = removeWorkload(search.best);
  if (withoutWorkload !== undefined && search.keepIfFails(withoutWorkload)) return;
  minimizeNumber(workload.operations, 1, (operations) => tryChange({ operations }));
  removeClients(search);
  minimizeNumber(workload.keys, 1, (keys) => tryChange({ keys }));
  tryChange({ retries: 0 });
}

/** The operations are shared among the clients, so this reduces both together to keep each client's share. */
export function removeClients(search: ShrinkSearch): void {
  const { best } = search;
  const { workload } = best;
  if (workload === undefined) return;
  const operationsPerClient = Math.ceil(workload.operations / workload.clients);
  const minClients = Math.max(1, best.hosts.filter(isWorkloadHost).length);
  minimizeNumber(workload.clients, minClients, (clients) =>
    search.keepIfFails({
      ...best,
      workload: { ...workload, clients, operations: clients * operationsPerClient },
    }),
  );
}

/** Larger workloads are not converted, since removing their requests one by one would take too long. */
const MAX_REQUESTS = 600;

/**
 * Runs the scenario, and returns a version in which each workload request is a scripted act that can be
 * removed on its own. Returns undefined if there is no workload, or if it has too many requests.
 */
export function replaceWorkload(scenario: Scenario): Scenario | undefined {
  // A scripted request is always plain HTTP, and its tick would count from the wrong moment.
  if (scenario.workload === undefined || hasOwnRequests(scenario) || scenario.startup?.timeFrom === 'ready')
    return undefined;
  const requests: Extract<RareEvent, { kind: 'requested' }>[] = [];
  runUntilFailure(() =>
    simulate(scenario, {
      onRareEvent: (event) => {
        if (event.kind === 'requested' && event.client !== undefined) requests.push(event);
      },
    }),
  );
  if (requests.length > MAX_REQUESTS) return undefined;
  const firstBlock = findFirstFreeBlock(scenario.acts);
  const firstRequestId = findFirstFreeRequestId(scenario.acts);
  const acts = requests.map(({ tick, node, operation, expected }, index): Act => {
    const coordinatorHost = hostNumber(node, scenario.hosts.length);
    return {
      kind: 'request',
      at: tick,
      number: (firstBlock + index) * NUMBERS_PER_ENTRY,
      request: firstRequestId + index,
      operation,
      expected,
      by: coordinatorHost,
    };
  });
  return removeWorkload({ ...scenario, acts: sortActs([...scenario.acts, ...acts]) });
}

/** Returns the first unused block of act numbers. Each entry of a scenario file owns one block. */
export function findFirstFreeBlock(acts: readonly Act[]): number {
  return acts.reduce((block, { number }) => Math.max(block, Math.floor(number / NUMBERS_PER_ENTRY) + 1), 1);
}
