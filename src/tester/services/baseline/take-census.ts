/** Runs a short load and the final reads on a healthy cluster, and counts what its hosts do. */

import { must } from '../../../base/lib/assert.ts';
import { mapTogether, type Script, sleep } from '../../../base/lib/script.ts';
import { type Access, isRead, isWrite } from '../../../check/recovery/accesses.ts';
import { listFullyRead, type RecoveredRun } from '../../../check/recovery/checkers.ts';
import { listAnsweringHosts, listDenyingHosts } from '../../../check/recovery/hosts.ts';
import { type KeyReadBack, readBack } from '../../../check/recovery/read-back.ts';
import type { TraceIndex } from '../../../check/trace/trace-index.ts';
import {
  CoveringWrites,
  chooseOldKeys,
  KEYS_PER_HOST,
} from '../../../runner/run/recovery/covering-writes.ts';
import { FinalReads } from '../../../runner/run/recovery/final-reads.ts';
import { listIdleFunctions } from '../../../runner/run/recovery/judge-workload.ts';
import { hasAdapter } from '../../../scenario/scenario.ts';
import { listWrites } from '../../../sim/workloads/workload-plan.ts';
import type { Norm } from '../../plan/baseline.ts';
import { findStoreApi } from '../../plan/scenario.ts';
import { WorkloadRequests } from '../hosting/workload-requests.ts';
import type { DrivenCluster } from './driven-cluster.ts';
import { watchProcesses } from './watch-processes.ts';

const POLL_TICKS = 100;
const MIN_OPERATIONS = 24;
/** The load goes on up to here while one of its functions has not succeeded. */
const MAX_OPERATIONS = 400;
/** The slowest tenth of the operations may have waited for an election or a first connection. */
const SLOW_QUANTILE = 0.9;

/** Demands nothing but a write to each shard, and so gives each host some time to serve. */
export const OPEN_NORM: Norm = {
  answering: 0,
  reading: 0,
  writing: 1,
  denying: 0,
  overwrites: false,
  lags: true,
};

export function* runLoad(cluster: DrivenCluster, trace: TraceIndex): Script<void> {
  const { queue, scenario, plan } = cluster;
  const countSent = (): number => trace.requests.size + trace.calls.size;
  const [sentBefore, deadline] = [countSent(), cluster.now + cluster.maxWaitTicks];
  const isEnough = (count: number): boolean =>
    count >= MAX_OPERATIONS ||
    (count >= Math.max(MIN_OPERATIONS, 2 * plan.clients) && listIdleFunctions(trace, scenario).length === 0);
  queue.holdsLoad = false;
  do yield* sleep(queue, POLL_TICKS);
  while (!isEnough(countSent() - sentBefore) && cluster.now < deadline);
  queue.holdsLoad = true;
  while (!queue.isIdle()) yield* sleep(queue, POLL_TICKS);
}

/** Create it before the first operation. It ignores `expect`, since the norm is needed even if a checker is turned off. */
export function createCensusReads({ scenario, simulation, queue, recorder }: DrivenCluster): FinalReads {
  return new FinalReads(
    { ...scenario, expectations: [] },
    simulation.world,
    queue,
    recorder,
    watchProcesses(simulation.world, scenario),
  );
}

/** Returns how long a slow read or write takes. */
export function measureOperations(accesses: readonly Access[]): number {
  const measure = (some: readonly Access[]): number => {
    const times = some.flatMap(({ outcome, call, end }) =>
      outcome === 'ok' && end ? [end.event.tick - call.event.tick] : [],
    );
    return times.sort((a, b) => a - b)[Math.floor(SLOW_QUANTILE * (times.length - 1))] ?? 0;
  };
  return Math.max(measure(accesses.filter(isRead)), measure(accesses.filter(isWrite)));
}

export function countHosts(run: RecoveredRun): Norm {
  // Only one pass counts, since a leader that has moved would count twice.
  const counts = listFullyRead(run).flatMap(({ isStored, reads }) =>
    isStored && reads.length > 0 ? [reads.length] : [],
  );
  return {
    answering: listAnsweringHosts(run.accesses).length,
    reading: Math.min(run.targets.length, ...counts),
    writing: 1,
    overwrites: false,
    lags: hasLateWrites(run),
    denying: listDenyingHosts(run.keys, run.accesses).length,
  };
}

function hasLateWrites({ trace, accesses, keys, ended }: RecoveredRun): boolean {
  // With samples, it takes two passes to read every key once.
  const firstPassEnd = trace.readPasses[ended.event.sampledKeys ? 2 : 1]?.position ?? Infinity;
  const countLost = (some: readonly KeyReadBack[]): number => some.flatMap(({ lost }) => lost).length;
  return (
    countLost(
      readBack(
        accesses.filter(({ call }) => call.position < firstPassEnd),
        trace,
      ),
    ) > countLost(keys)
  );
}

/** Counts the hosts that accept whichever key they get. */
export function* countWritingHosts({ client, targets, plan }: DrivenCluster): Script<number> {
  if (targets.length === 1) return 1;
  const results = yield* mapTogether(targets, plan.clients, function* (host, number) {
    for (const key of client.nameNewKeys(KEYS_PER_HOST))
      if (!(yield* client.write({ client: number, host }, key))) return false;
    return true;
  });
  return Math.max(1, results.filter(Boolean).length);
}

export function* canOverwrite(
  { scenario, client, plan, targets }: DrivenCluster,
  { keys }: RecoveredRun,
): Script<boolean> {
  return (
    listWrites(plan.kind).includes('put') &&
    (yield* new CoveringWrites(scenario, client, chooseOldKeys(keys)).attempt(targets))
  );
}

/** Whether rounds can add deletions to the workload. A store may not expect one on the default routes. */
export function* findsDelete({ scenario, plan, queue, targets }: DrivenCluster): Script<boolean> {
  if (
    !(queue instanceof WorkloadRequests && scenario.roundLimits && listWrites(plan.kind).includes('put')) ||
    plan.deletes === false
  )
    return false;
  return hasAdapter(scenario)
    ? yield* queue.hasDeleteFunction(must(targets[0], 'a host'))
    : findStoreApi(scenario)?.delete !== undefined;
}
