/** The requests that sharpen the faults of a run. */

import { rotate } from '../../../base/lib/order.ts';
import { type Key, key as toKey } from '../../../base/model/ids.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { FIRST_PROBE_ID } from '../../../sim/workloads/workload-plan.ts';
import type { Round } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { Stage } from '../generator.ts';

const READS_PER_FAULT = 16;
/** The load of a large cluster could otherwise use up all requests. */
const MAX_FOLLOW_UPS = 500;
const CONTEST = { writes: 3, reads: 3, readers: 4 };
/** Small stores often compact their logs after a hundred entries. */
const FLOOD = { writes: 128, batch: 8 };
/** While replicas die, the load only reads, so these are all the keys. */
const KEYS_BEFORE_DEATHS = 20;

/** From each fault until a later write is acknowledged, reads at the hosts that have a rare moment, such as an election. */
export function* readAtRareMoments({ context, nemesis, client }: Stage): Ticks {
  for (let [outageCount, leftCount] = [0, 0]; ; yield) {
    if (outageCount !== nemesis.outages.length)
      [outageCount, leftCount] = [nemesis.outages.length, READS_PER_FAULT];
    const { since = 0, acts = [] } = nemesis.outages.at(-1) ?? {};
    // A crash at a point has no such acts. There are dozens in a run, and the final reads judge them.
    if (acts.length === 0 || context.hasWritten(since)) continue;
    for (const { host } of context.moments)
      if (!nemesis.absentHosts.includes(host) && leftCount-- > 0) client.readRecent(host, 1);
  }
}

/**
 * Reacts to the load's writes at other hosts. The load itself goes on when even a store without any guarantee has spread
 * them. If only one host accepts writes, it gets a new write for each that another host refuses.
 */
export function* followWrites({ context, client }: Stage, isActive: () => boolean): Ticks {
  const { acts, baseline, workload } = context.scenario;
  // A write that is ordered by a wrong clock shows only when its key is written again.
  const overwrites =
    acts.some(({ kind }) => kind === 'set-clock') && baseline?.norm?.overwrites && !workload?.singleWriter;
  for (let count = 0; count < MAX_FOLLOW_UPS; yield)
    for (const { key, host, request, isAcknowledged } of context.endedWrites) {
      // Only the load names its keys in this way.
      if (request >= FIRST_PROBE_ID || !/^k\d+$/.test(key) || !isActive()) continue;
      const { soleWriter = host } = context;
      const others = client.targets.filter((target) => target !== host);
      const [other = host] = rotate(others, ++count);
      if (!isAcknowledged && soleWriter !== host) client.write(soleWriter);
      // A failed write that a read has shown must not vanish again.
      else if (!isAcknowledged) client.read(host, key);
      else if (overwrites) client.write(other, key);
      else client.read(other, key);
    }
}

/**
 * Sends overlapping writes of a new key when a fault begins, and reads that key while they are open. The load would overwrite
 * the key later, and so hide that the replicas have applied these writes in different orders.
 */
export function* overlapWrites({ context, client }: Stage, isActive: () => boolean): Ticks {
  for (; ; yield) {
    const fault = context.events.findLast((event) => readFaultChange(event)?.begins);
    if (!fault || !context.lastWrite || !isActive()) continue;
    const endTick = context.tick + 0.9 * context.limits.failoverTicks;
    const writer =
      context.soleWriter ?? client.targets.find((host) => !('node' in fault) || host !== fault.node) ?? 0;
    const key = client.write(writer);
    yield;
    for (let count = 1; count < CONTEST.writes && client.mayOverwrite; count += 1, yield)
      client.write(writer, key);
    let hasValue = false;
    for (let count = 0; count < CONTEST.reads && context.tick < endTick && !hasValue; count += 1) {
      const request = client.nextRequest;
      client.read(writer, key);
      yield* context.wait(endTick, () => context.findOutcome(request) !== undefined);
      hasValue = context.findOutcome(request) === 'ok';
    }
    const readers = hasValue ? client.targets.filter((host) => host !== writer) : [];
    for (const host of readers.slice(0, CONTEST.readers)) client.read(host, key);
    yield* context.wait(endTick);
  }
}

/** Fills a store's log quickly, unless the scenario states its pace. Each new key would cost a final read at every host. */
export function* flood(
  { context, client }: Stage,
  count = FLOOD.writes,
  getRoom = (): number => Infinity,
): Ticks {
  const keys: Key[] = [];
  for (let [leftCount, awaited] = [count, 0]; leftCount > 0 && context.limits.hasDefaultPace;) {
    while (!context.hasWritten(awaited)) yield;
    const [size, since] = [Math.min(FLOOD.batch, getRoom(), leftCount), context.writeCount];
    for (let index = 0; index < size; index += 1)
      keys[index] = client.write(undefined, client.mayOverwrite ? keys[index] : undefined);
    yield;
    // Borrowed clients may have been too few for the batch.
    const sentCount = Math.max(1, Math.min(size, context.writeCount - since));
    [leftCount, awaited] = [leftCount - sentCount, since + sentCount - 1];
  }
}

/** A host that loses its disk must then copy more than the others' logs still hold. */
export function* fillLogs(stage: Stage, { until }: Round): Ticks {
  for (const writes = flood(stage); stage.context.tick < until; yield) writes.next();
}

export function* writeAtReplicas({ context, client }: Stage): Ticks {
  const { key = '', hosts = [] } = context.scenario.baseline?.replicas ?? {};
  yield* context.wait(context.scenario.workload?.startTick ?? 0);
  for (const host of client.requestCount === 0 ? hosts : []) {
    client.write(host, toKey(key));
    client.writeMany(host, KEYS_BEFORE_DEATHS);
  }
}
