/** Sends the requests from which the meaning of responses is learned. They are in no history, and have keys of their own. */

import { assert } from '../../base/lib/assert.ts';
import { rotate } from '../../base/lib/order.ts';
import { openStream } from '../../base/lib/random.ts';
import type { Script } from '../../base/lib/script.ts';
import { mapTogether } from '../../base/lib/script.ts';
import { key as toKey } from '../../base/model/ids.ts';
import { createFirstWrite, drawRandomValue } from '../../sim/clients/draw-operation.ts';
import type { ProbedKey, ProbedWrite } from '../../sim/clients/responses/learn.ts';
import { isReadBack, learnResponses, showsValue } from '../../sim/clients/responses/learn.ts';
import type { StoreExchange } from '../../sim/clients/responses/response-kind.ts';
import { getTone } from '../../sim/clients/responses/response-kind.ts';
import type { LearnedResponses, Obstacle } from '../../sim/scenario/baseline.ts';
import type { HttpApi } from '../../sim/scenario/http-api.ts';
import { findWorkloadPlan } from '../../sim/scenario/scenario.ts';
import { listWrites } from '../../sim/scenario/workload.ts';
import { WorkloadRequests } from '../../systems/services/workload-requests.ts';
import type { DrivenCluster } from './driven-cluster.ts';
import { explainMisreading, explainNoValue } from './obstacles.ts';

const MIN_KEYS = 8;
const OVERWRITTEN_KEYS = 4;
/** How long the other hosts get to show the first value, and how long some host gets to show each further one. */
const SPREAD_TICKS = 2000;
const LAG_TICKS = 10_000;

export type ProbeResult =
  | { readonly obstacle: Obstacle }
  | { readonly responses: LearnedResponses; readonly readyTick: number };

export class ResponseProbe {
  readonly #cluster: DrivenCluster;
  readonly #requests: WorkloadRequests;
  readonly #api: HttpApi | undefined;
  readonly #stream = openStream(0, 'baseline');
  #valueCount = 0;

  constructor(cluster: DrivenCluster) {
    assert(cluster.queue instanceof WorkloadRequests, 'only services have responses');
    this.#cluster = cluster;
    this.#requests = cluster.queue;
    this.#api = findWorkloadPlan(cluster.scenario)?.http;
  }

  *run(): Script<ProbeResult> {
    const cluster = this.#cluster;
    const [firstKey = '', ...keys] = cluster.client
      .nameNewKeys(1 + Math.max(MIN_KEYS, cluster.targets.length))
      .map(String);
    const first: Story = { key: firstKey, before: [], writes: [], after: [] };
    const readyTick = yield* cluster.retry(() => this.#writeEverywhere(first));
    if (readyTick === undefined) return { obstacle: explainNoValue(first, this.#api) };
    yield* cluster.retry(() => this.#isEverywhere(first), SPREAD_TICKS);

    const { clients, kind } = cluster.plan;
    const created = yield* mapTogether(keys, clients, (key, _, index) => this.#probeKey(key, index, true));
    const oldKeys = listWrites(kind).includes('put') ? keys.slice(0, OVERWRITTEN_KEYS) : [];
    const overwritten = yield* mapTogether(oldKeys, clients, (key, _, index) =>
      this.#probeKey(key, index, false),
    );
    const probed = [...created, ...overwritten];
    const responses = learnResponses(probed, this.#api);
    const obstacle = explainMisreading(probed, this.#api, responses);
    return obstacle === undefined ? { responses, readyTick } : { obstacle };
  }

  /** Returns whether some host has a value of the key. */
  *#writeEverywhere(story: Story): Script<boolean> {
    const { targets } = this.#cluster;
    story.writes.push(
      ...(yield* mapTogether(targets, targets.length, (host) => this.#write(host, story.key))),
    );
    return yield* this.#isAnywhere(story);
  }

  *#isAnywhere(story: Story): Script<boolean> {
    story.after = yield* this.#readAll(story.key);
    return story.writes.some((write) => isReadBack(story, write));
  }

  *#isEverywhere({ key, writes }: Story): Script<boolean> {
    return (yield* this.#readAll(key)).every((read) => writes.some(({ value }) => showsValue(read, value)));
  }

  *#probeKey(key: string, firstHost: number, isNew: boolean): Script<ProbedKey> {
    const story: Story = { key, before: isNew ? yield* this.#readAll(key) : [], writes: [], after: [] };
    const cluster = this.#cluster;
    const write = (host: number): Script<ProbedWrite> => this.#write(host, key);
    // A second write would hide whether the first was stored, so only an error is followed by one.
    yield* cluster.retry(
      function* () {
        for (const host of rotate(cluster.targets, firstHost)) {
          const written = yield* write(host);
          story.writes.push(written);
          if (written.response !== undefined && getTone(written.response) !== 'error') return true;
        }
        return false;
      },
      isNew ? LAG_TICKS : 0,
    );
    const isPromised = story.writes.some(({ response }) => response && getTone(response) === 'success');
    yield* cluster.retry(() => this.#isAnywhere(story), isPromised ? cluster.maxWaitTicks : LAG_TICKS);
    return story;
  }

  *#write(host: number, key: string): Script<ProbedWrite> {
    const { plan } = this.#cluster;
    const value = drawRandomValue(this.#stream, 0, ++this.#valueCount, 0);
    const operation = createFirstWrite(plan, toKey(key), value);
    return { operation, value, ...(yield* this.#requests.probe(host, operation)) };
  }

  #readAll(key: string): Script<readonly StoreExchange[]> {
    const { targets } = this.#cluster;
    return mapTogether(targets, targets.length, (host) =>
      this.#requests.probe(host, { kind: 'read', key: toKey(key) }),
    );
  }
}

interface Story extends ProbedKey {
  readonly writes: ProbedWrite[];
  after: readonly StoreExchange[];
}
