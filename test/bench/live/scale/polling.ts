/** A consumer asks for the first job of a queue whose earlier jobs are deleted, in turn with one that has no such jobs. */
import { setTimeout as sleep } from 'node:timers/promises';
import { key } from '../../../../src/base/model/ids.ts';
import type { StoredRecord } from '../../../../src/base/model/record.ts';
import { RESERVED_PREFIX } from '../../../../src/base/model/reserved-keys.ts';
import { KEY_CELLS } from '../../../../src/store/node/transactions/cell.ts';
import { median } from '../../measure.ts';
import { add, FILLED_VERSION, getRestMs, type ProbedCluster } from '../probed-cluster.ts';
import { type Build, countListedKeys, OURS, openCluster, request, type ScalePlan } from './plan.ts';

/** Of one poll, which follows the cursors up to the first key. */
interface PollCost {
  readonly requests: number;
  /** Of all nodes. */
  readonly cpuMs: number;
  readonly ms: number;
}

export interface Polling {
  readonly name: string;
  readonly build: string;
  readonly behind: PollCost;
  readonly without: PollCost;
}

const ROUTES = ['/kv', '/txn/kv'];
const ROUND_MS = 1_000;
/** A node that has started skips no tombstone until it has confirmed them all. */
const CONFIRM_MS_PER_TOMBSTONE = 0.15;
const WAITING_JOBS = 10;

export async function* measurePolling(builds: readonly Build[], plan: ScalePlan): AsyncGenerator<Polling> {
  for (const build of builds) {
    await using cluster = await openCluster(build);
    await cluster.fill(() => createTombstones(plan.tombstoneCount));
    const keyCount = ROUTES.length * plan.tombstoneCount;
    await sleep(getRestMs(keyCount) + (build.name === OURS ? keyCount * CONFIRM_MS_PER_TOMBSTONE : 0));
    for (const route of ROUTES) {
      for (const queue of ['used', 'new'])
        for (let job = 0; job < WAITING_JOBS; job += 1)
          await request(cluster, 'PUT', `${route}/${queue}-waiting-${job}`, '{"value":1}');
      const rounds: Pick<Polling, 'behind' | 'without'>[] = [];
      for (let round = 0; round <= plan.rounds; round += 1)
        rounds.push({
          behind: await poll(cluster, `${route}?prefix=used-&limit=1`),
          without: await poll(cluster, `${route}?prefix=new-&limit=1`),
        });
      // The first round is the warm-up.
      const measured = rounds.slice(1);
      yield {
        name: `${build.name}, ${route} behind ${plan.tombstoneCount} tombstones`,
        build: build.name,
        behind: summarize(measured.map(({ behind }) => behind)),
        without: summarize(measured.map(({ without }) => without)),
      };
    }
  }
}

function* createTombstones(count: number): Iterable<StoredRecord> {
  for (const space of ['', RESERVED_PREFIX + KEY_CELLS])
    for (let job = 0; job < count; job += 1)
      yield { key: key(`${space}used-done-${job}`), version: FILLED_VERSION, value: null };
}

async function poll(cluster: ProbedCluster, path: string): Promise<PollCost> {
  const [startedAt, cpuBefore] = [performance.now(), add(cluster.readCpuMs())];
  let [polls, requests] = [0, 0];
  for (; performance.now() < startedAt + ROUND_MS; polls += 1) requests += await findFirstKey(cluster, path);
  return {
    requests: requests / polls,
    cpuMs: (add(cluster.readCpuMs()) - cpuBefore) / polls,
    ms: (performance.now() - startedAt) / polls,
  };
}

/** Returns the number of requests that it took. */
async function findFirstKey(cluster: ProbedCluster, path: string): Promise<number> {
  let requests = 0;
  for await (const keyCount of countListedKeys(cluster, path)) {
    requests += 1;
    if (keyCount > 0) return requests;
  }
  throw new Error(`${path} lists no key`);
}

function summarize(rounds: readonly PollCost[]): PollCost {
  return {
    requests: Math.max(...rounds.map(({ requests }) => requests)),
    cpuMs: median(rounds.map(({ cpuMs }) => cpuMs)),
    ms: median(rounds.map(({ ms }) => ms)),
  };
}
