/** Clusters of several sizes under many clients, who write and read random keys. */
import { setTimeout as sleep } from 'node:timers/promises';
import { median } from '../../measure.ts';
import type { LoadProcess } from '../load-process.ts';
import { add, createValues, getRestMs, type ProbedCluster } from '../probed-cluster.ts';
import { type Build, FEW_KEYS, openCluster, type ScalePlan } from './plan.ts';

/** Of the requests with one verb: the medians of the rounds. */
interface VerbFigures {
  /** Of all nodes, for one request. */
  readonly cpuMicros: number;
  /** Unit: milliseconds. */
  readonly p99: number;
}

/** The counts and the longest garbage collection include the warm-up. */
export interface LoadFigures {
  readonly name: string;
  readonly build: string;
  readonly keyCount: number;
  readonly requests: number;
  /** Refused requests, too. */
  readonly failures: number;
  readonly suspicions: number;
  readonly longestGcMs: number;
  readonly put: VerbFigures;
  readonly get: VerbFigures;
  /** Of the largest node, at the end. */
  readonly residentBytes: number;
}

const WARM_UP_ROUNDS = 2;
/** Requests that have no response after this time count as failed. */
const MAX_ROUND_MS = 120_000;
/** The cluster with few keys only shows how long a garbage collection takes there, which needs less time. */
const FEW_KEYS_SHARE = 0.2;

/** Lets warm clusters of each build, with few keys and with many, take turns. */
export async function* compareLoads(
  builds: readonly Build[],
  plan: ScalePlan,
  load: LoadProcess,
): AsyncGenerator<LoadFigures> {
  await using stack = new AsyncDisposableStack();
  const manyKeys = Math.max(...plan.keyCounts);
  const sides: LoadedCluster[] = [];
  for (const keyCount of [manyKeys, FEW_KEYS])
    for (const build of builds) {
      const cluster = stack.use(await openCluster(build));
      await cluster.fill(() => createValues(keyCount));
      sides.push(new LoadedCluster(cluster, build, keyCount, plan, load));
    }
  await sleep(getRestMs(manyKeys));
  for (let round = 0; round < WARM_UP_ROUNDS + plan.rounds; round += 1)
    for (const side of sides) await side.runRound();
  for (const side of sides) yield side.summarize(WARM_UP_ROUNDS);
}

export async function* measureLastingLoads(
  build: Build,
  plan: ScalePlan,
  load: LoadProcess,
): AsyncGenerator<LoadFigures> {
  for (const [keyCount, lastingMs] of [
    [FEW_KEYS, FEW_KEYS_SHARE * plan.lastingMs],
    [Math.max(...plan.keyCounts), plan.lastingMs],
  ] as const) {
    await using cluster = await openCluster(build);
    await cluster.fill(() => createValues(keyCount));
    await sleep(getRestMs(keyCount));
    const side = new LoadedCluster(cluster, build, keyCount, plan, load);
    const endAt = performance.now() + lastingMs;
    do await side.runRound();
    while (performance.now() < endAt);
    yield side.summarize(0);
  }
}

/** Starts a single node and loads it, twice. A start ends only when the node has all its keys. */
export async function* measureLargest(
  build: Build,
  plan: ScalePlan,
  load: LoadProcess,
): AsyncGenerator<LoadFigures> {
  const keyCount = plan.largestKeyCount;
  await using cluster = await openCluster(build, 1);
  for (const [event, begin] of [
    ['start', () => cluster.fill(() => createValues(keyCount))],
    ['restart', () => cluster.restart()],
  ] as const) {
    const { cpuSeconds } = await begin();
    const side = new LoadedCluster(cluster, build, keyCount, plan, load);
    await side.runRound();
    yield {
      ...side.summarize(0),
      name: `one node, ${keyCount} keys, ${event} in ${cpuSeconds.toFixed(1)} cpu s`,
    };
  }
}

/** Adds up what happens to a cluster during its own rounds, and not while other clusters have the machine. */
class LoadedCluster {
  readonly #cluster: ProbedCluster;
  readonly #plan: ScalePlan;
  readonly #load: LoadProcess;
  readonly #identity: Pick<LoadFigures, 'name' | 'build' | 'keyCount'>;
  readonly #totals = { requests: 0, failures: 0, suspicions: 0, longestGcMs: 0 };
  readonly #rounds: Record<'put' | 'get', VerbFigures>[] = [];

  constructor(cluster: ProbedCluster, build: Build, keyCount: number, plan: ScalePlan, load: LoadProcess) {
    this.#cluster = cluster;
    this.#plan = plan;
    this.#load = load;
    this.#identity = { name: `${build.name}, ${keyCount} keys`, build: build.name, keyCount };
  }

  async runRound(): Promise<void> {
    const [cluster, totals] = [this.#cluster, this.#totals];
    const [startedAt, suspicionsBefore] = [Date.now(), await cluster.countSuspicions()];
    this.#rounds.push({ put: await this.#run('put'), get: await this.#run('get') });
    totals.suspicions += (await cluster.countSuspicions()) - suspicionsBefore;
    totals.longestGcMs = Math.max(totals.longestGcMs, cluster.findLongestPauseMs(startedAt));
  }

  summarize(warmUpRounds: number): LoadFigures {
    const rounds = this.#rounds.slice(warmUpRounds);
    const summarizeVerb = (verb: 'put' | 'get'): VerbFigures => ({
      cpuMicros: median(rounds.map((round) => round[verb].cpuMicros)),
      p99: median(rounds.map((round) => round[verb].p99)),
    });
    return {
      ...this.#identity,
      ...this.#totals,
      put: summarizeVerb('put'),
      get: summarizeVerb('get'),
      residentBytes: Math.max(...this.#cluster.residentBytes()),
    };
  }

  /** Waits for every response, so that no failure goes uncounted. */
  async #run(verb: 'put' | 'get'): Promise<VerbFigures> {
    const { clients, requests } = this.#plan;
    const cpuBefore = add(this.#cluster.readCpuMs());
    const { outcomes, p99 } = await this.#load.run({
      protocol: 'orrery',
      ports: this.#cluster.ports,
      verb,
      connections: clients,
      keyCount: this.#identity.keyCount,
      requests,
      warmUpMs: 0,
      measuredMs: MAX_ROUND_MS,
    });
    this.#totals.requests += requests;
    this.#totals.failures += requests - outcomes.ok;
    return { cpuMicros: (1_000 * (add(this.#cluster.readCpuMs()) - cpuBefore)) / outcomes.ok, p99 };
  }
}
