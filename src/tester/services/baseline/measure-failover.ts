/**
 * Measures how long a cluster needs to replace a host: cuts one off, and writes keys of all shards to the others until
 * each is accepted. The clients are cut off from that host too, since an adapter may send a write there by itself.
 */

import { rotate } from '../../../base/lib/order.ts';
import { runScript, type Script, sleep } from '../../../base/lib/script.ts';
import { countCoveringKeys } from '../../../runner/run/recovery/covering-writes.ts';
import { listServerHosts, listTargetHosts, type Scenario } from '../../../scenario/scenario.ts';
import { NETWORK_FAULTS } from '../../../sim/acts/link-fault.ts';
import { SimulatedHostControls } from '../../../sim/world/host-controls.ts';
import type { Baseline } from '../../plan/baseline.ts';
import { MAX_FAILOVER_TICKS, MIN_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { DrivenCluster } from './driven-cluster.ts';

const WRITE_INTERVAL_TICKS = 200;
/** A host that returns gets at least this long to catch up, before the next one is cut off. */
const REST_TICKS = 1000;
/** Once a shard has failed over, so many hosts in all are enough. */
const MAX_SHARDED_HOSTS = 6;
/** Above the IDs of the network's constant faults. */
const FAULT_ID = NETWORK_FAULTS.length;

export function* measureFailover(
  cluster: DrivenCluster,
): Script<Pick<Baseline, 'failover' | 'takeoverTicks'>> {
  const {
    simulation: { world },
    scenario,
    targets,
    queue,
  } = cluster;
  const controls = new SimulatedHostControls(world, cluster.recorder);
  yield* sleep(queue, REST_TICKS);
  const leader = targets.length > 1 ? cluster.leader : undefined;
  let slowest = 0;
  let isSharded = false;
  let hasStuckKey = false;
  const candidates = listCandidates(scenario).toSorted((a, b) => Number(b === leader) - Number(a === leader));
  for (const [index, host] of candidates.entries()) {
    const others = world.hosts.map(({ number }) => number).filter((number) => number !== host);
    controls.installFault(FAULT_ID, { kind: 'partition', groups: [[host], others], oneWay: false });
    const times = yield* timeWrites(
      cluster,
      targets.filter((number) => number !== host),
    );
    const [first, last] = [Math.min(...times), Math.max(...times)];
    slowest = Math.max(slowest, ...times.filter(Number.isFinite));
    hasStuckKey ||= last === Infinity;
    isSharded ||= last - first > MIN_FAILOVER_TICKS && first <= MIN_FAILOVER_TICKS;
    if (isSharded ? index + 1 >= MAX_SHARDED_HOSTS : last > MIN_FAILOVER_TICKS || host === leader) break;
    controls.removeFault(FAULT_ID);
    if (index + 1 < candidates.length)
      yield* sleep(queue, last > MIN_FAILOVER_TICKS ? Math.max(slowest, REST_TICKS) : REST_TICKS);
  }
  const floor = hasStuckKey ? 'none' : MIN_FAILOVER_TICKS;
  return { failover: slowest > MIN_FAILOVER_TICKS ? slowest : floor, takeoverTicks: slowest };
}

/** Returns for each key how long it takes until one of the hosts has accepted it. */
function* timeWrites(cluster: DrivenCluster, hosts: readonly number[]): Script<readonly number[]> {
  const { client, plan, queue, now: startTick } = cluster;
  const keys = client.nameNewKeys(countCoveringKeys(cluster.scenario));
  const times = keys.map(() => Infinity);
  const listPending = (): readonly number[] => [...times.keys()].filter((index) => times[index] === Infinity);
  const busyClients = new Set<number>();
  let isOver = false;
  /** A write that hangs must not delay the next one, so each has a client of its own. */
  function* write(index: number, firstHost: number, isRetry = false): Script<void> {
    let number = 1;
    while (busyClients.has(number)) number += 1;
    busyClients.add(number);
    plan.clients = Math.max(plan.clients, number);
    for (const host of rotate(hosts, firstHost)) {
      if (isOver || times[index] !== Infinity) break;
      if (
        !(yield* client.write({ client: number, host }, keys[index])) ||
        isOver ||
        times[index] !== Infinity
      )
        continue;
      times[index] = Math.ceil((cluster.now - startTick) / WRITE_INTERVAL_TICKS) * WRITE_INTERVAL_TICKS;
      // The other keys have probably waited for the same failover.
      if (isRetry) for (const other of listPending()) runScript(write(other, hosts.indexOf(host)));
    }
    busyClients.delete(number);
  }
  for (const index of keys.keys()) runScript(write(index, index));
  for (let turn = 0; !isOver; turn += 1) {
    yield* sleep(queue, Math.max(WRITE_INTERVAL_TICKS, (cluster.now - startTick) >> 4));
    const [index] = rotate(listPending(), turn);
    if (index === undefined || cluster.now - startTick > MAX_FAILOVER_TICKS) isOver = true;
    else runScript(write(index, turn, true));
  }
  return times;
}

/** A single target, such as a proxy, cannot be replaced. The cluster then lies behind it. */
function listCandidates(scenario: Scenario): readonly number[] {
  const targets = listTargetHosts(scenario);
  if (targets.length > 1) return targets;
  return listServerHosts(scenario).filter(
    (host) => !scenario.hosts[host - 1]?.process?.spared && !targets.includes(host),
  );
}
