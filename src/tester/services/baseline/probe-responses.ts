/** Sends the requests from which the meaning of responses is learned. They are in no history, and have keys of their own. */

import { assert, must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { openStream } from '../../../base/lib/random.ts';
import { mapTogether, type Script, sleep } from '../../../base/lib/script.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import { type Operation, writtenValue } from '../../../base/model/operation.ts';
import { createFirstWrite, drawRandomValue } from '../../../sim/clients/draw-operation.ts';
import { listWrites } from '../../../sim/workloads/workload-plan.ts';
import { type LearnedResponses, NOTHING_LEARNED, type Obstacle } from '../../plan/baseline.ts';
import { findStoreApi, findWorkloadPlan } from '../../plan/scenario.ts';
import type { Framing, StoreApi } from '../../plan/store-api.ts';
import { WorkloadRequests } from '../hosting/workload-requests.ts';
import type { ProbedKey, ProbedWrite } from '../responses/learn.ts';
import { isReadBack, learnResponses, showsValue } from '../responses/learn.ts';
import { learnChanges, type ProbedChange } from '../responses/learn-changes.ts';
import { getKind, getTone, SERVER_ERROR, type StoreExchange } from '../responses/response-kind.ts';
import type { DrivenCluster } from './driven-cluster.ts';
import { explainAmbiguousSwap, explainMisreading, explainMissingPort, explainNoValue } from './obstacles.ts';
import { learnFraming, probeRequests } from './probe-framing.ts';

const MIN_KEYS = 8;
const OVERWRITTEN_KEYS = 4;
/** How long the other hosts get to show the first value, and how long some host gets to show each further one. */
const SPREAD_TICKS = 2000;
const LAG_TICKS = 10_000;
/** How long one of the first writes waits for the one before it. */
const TURN_TICKS = 500;
const TURN_POLL_TICKS = 5;

export type ProbeResult =
  | { readonly obstacle: Obstacle; readonly hasServerError?: boolean }
  | { readonly responses: LearnedResponses; readonly readyTick: number };

export class ResponseProbe {
  readonly #cluster: DrivenCluster;
  readonly #requests: WorkloadRequests;
  readonly #api: StoreApi | undefined;
  readonly #stream = openStream(0, 'baseline');
  readonly #exchanges: StoreExchange[] = [];
  #valueCount = 0;

  constructor(cluster: DrivenCluster) {
    assert(cluster.queue instanceof WorkloadRequests, 'only services have responses');
    this.#cluster = cluster;
    this.#requests = cluster.queue;
    this.#api = findStoreApi(cluster.scenario);
  }

  *run(): Script<ProbeResult> {
    const cluster = this.#cluster;
    const [firstKey = '', ...keys] = cluster.client
      .nameNewKeys(1 + Math.max(MIN_KEYS, cluster.targets.length))
      .map(String);
    const first: Story = { key: firstKey, before: [], writes: [], after: [] };
    const { framing, wastedTicks = 0 } = yield* this.#probeFraming(firstKey);
    const readyTick = yield* cluster.retry(() => this.#writeEverywhere(first));
    if (readyTick === undefined)
      return {
        obstacle: explainMissingPort(first, cluster.scenario) ?? explainNoValue(first, this.#api),
        hasServerError: this.#exchanges.some(({ response }) => (response?.status ?? 0) >= SERVER_ERROR),
      };
    yield* cluster.retry(() => this.#isEverywhere(first), SPREAD_TICKS);

    // A host that is still starting may greet late.
    this.#exchanges.length = 0;
    const { clients, kind, once } = cluster.plan;
    const [loneKey = '', ...otherKeys] = cluster.plan.sample ? keys.slice(0, MIN_KEYS) : keys;
    const created = [
      yield* this.#probeKey(loneKey, 0, true),
      ...(yield* mapTogether(otherKeys, clients, (key, _, index) => this.#probeKey(key, index + 1, true))),
    ];
    const overwrites =
      listWrites(kind).includes('put') && (once === undefined || once.numerator < once.denominator);
    const oldKeys = overwrites ? keys.slice(0, OVERWRITTEN_KEYS) : [];
    const overwritten = yield* mapTogether(oldKeys, clients, (key, _, index) =>
      this.#probeKey(key, index, false),
    );
    const probed = [...created, ...overwritten];
    // These only show how each further host acknowledges.
    const sampled = yield* mapTogether(keys.slice(created.length), clients, (key, _, index) =>
      this.#probeHost(key, created.length + index),
    );
    const responses = learnResponses([...probed, ...sampled], this.#api);
    const obstacle = explainMisreading(probed, this.#api, responses);
    if (obstacle !== undefined) return { obstacle };
    const changes = yield* this.#probeChanges(created.slice(oldKeys.length));
    if ('problem' in changes) return { obstacle: changes };
    return {
      responses: {
        ...learnChanges(responses, changes, this.#api),
        ...(framing && { framing: learnFraming(framing, this.#exchanges) }),
      },
      readyTick: readyTick - wastedTicks,
    };
  }

  /** `wastedTicks` have passed although the hosts responded. */
  *#probeFraming(key: string): Script<{ readonly framing?: Framing; readonly wastedTicks?: number }> {
    const cluster = this.#cluster;
    const { tcp, cli } = findWorkloadPlan(cluster.scenario) ?? {};
    const use = (framing: Framing): Framing => {
      this.#requests.learned = { ...NOTHING_LEARNED, framing };
      return framing;
    };
    if (tcp === undefined) return cli?.shell === undefined ? {} : { framing: use({ end: 'unknown' }) };
    const readAll = (framing: Framing): Script<readonly StoreExchange[]> =>
      use(framing) && this.#readAll(key);
    let first: readonly StoreExchange[] = [];
    yield* cluster.retry(function* () {
      first = yield* readAll({ newline: 'crlf', end: 'unknown' });
      return first.some(({ response }) => response);
    });
    const startTick = cluster.now;
    return { framing: use(yield* probeRequests(readAll, first)), wastedTicks: cluster.now - startTick };
  }

  /** Sends the operations that change a stored key under a condition, or delete it, also for a key that is missing. */
  *#probeChanges(keys: readonly ProbedKey[]): Script<readonly ProbedChange[] | Obstacle> {
    const { plan } = this.#cluster;
    const [writes, api] = [listWrites(plan.kind), this.#api];
    const deletes = api === undefined ? writes.includes('delete') || plan.deletes : api.delete;
    const names = [
      ...(api && writes.includes('cas') ? (['cas'] as const) : []),
      ...(api && writes.includes('update') ? (['update'] as const) : []),
      ...(deletes ? (['delete'] as const) : []),
    ];
    const changes: ProbedChange[] = [];
    const toKind = ({ response, operation }: Change): string | undefined =>
      response && getKind(response, operation);
    for (const [index, probed] of keys.entries()) {
      const key = toKey(probed.key);
      let value = probed.writes.findLast((write) => isReadBack(probed, write))?.value;
      for (const kind of names) {
        if (value === undefined) break;
        const create = (expected: string): Operation =>
          kind === 'delete'
            ? { kind, key }
            : ({ kind, key, value: this.#drawValue(), ...(kind === 'cas' && { expected }) } as Operation);
        const operation = create(value);
        const done = yield* this.#change(operation, index, writtenValue(operation) ?? value);
        if (done === undefined) break;
        changes.push({ ...done, outcome: 'done' });
        if (api && kind === 'cas') {
          const refusal = yield* this.#send(done.host, create(value));
          // A store that writes in spite of the condition has a bug, which the checkers will show.
          const hasWritten = yield* this.#shows(key, writtenValue(refusal.operation) ?? '');
          if (!hasWritten && toKind(refusal) === toKind(done) && api.cas?.ok === undefined)
            return explainAmbiguousSwap([done, refusal], api);
          if (!hasWritten) changes.push({ ...refusal, outcome: 'mismatch' });
        }
        const onMissing = yield* this.#send(done.host, {
          ...create(value),
          key: toKey(`${key}${names.indexOf(kind)}m`),
        });
        changes.push({ ...onMissing, outcome: kind === 'cas' ? 'mismatch' : 'missing' });
        if (kind === 'delete')
          changes.push({ ...(yield* this.#send(done.host, { kind: 'read', key })), outcome: 'missing' });
        value = writtenValue(operation) ?? undefined;
      }
    }
    return changes;
  }

  *#send(host: number, operation: Operation): Script<Change> {
    return { ...(yield* this.#probe(host, operation)), operation, host };
  }

  /** Sends an operation to one host after the other, until it has stored `value`, or has deleted it. */
  *#change(operation: Operation, firstHost: number, value: string): Script<Change | undefined> {
    const shows = (): Script<boolean> => this.#shows(operation.key, value);
    for (const host of rotate(this.#cluster.targets, firstHost)) {
      const exchange = yield* this.#probe(host, operation);
      if (exchange.response === undefined || getTone(exchange.response) === 'error') continue;
      const doneTick = yield* this.#cluster.retry(function* () {
        return (yield* shows()) !== (operation.kind === 'delete');
      }, SPREAD_TICKS);
      if (doneTick !== undefined) return { ...exchange, operation, host };
    }
    return undefined;
  }

  *#shows(key: string, value: string): Script<boolean> {
    return (yield* this.#readAll(key)).some((read) => showsValue(read, value));
  }

  /** Returns whether some host has a value of the key. The writes take turns, since some stores deadlock on concurrent ones. */
  *#writeEverywhere(story: Story): Script<boolean> {
    const { targets, queue, now: startTick } = this.#cluster;
    const write = (host: number): Script<ProbedWrite> => this.#write(host, story.key);
    const earlierCount = story.writes.length;
    yield* mapTogether(targets, targets.length, function* (host, _, index) {
      while (story.writes.length < earlierCount + index && queue.now < startTick + index * TURN_TICKS)
        yield* sleep(queue, TURN_POLL_TICKS);
      story.writes.push(yield* write(host));
    });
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

  *#probeHost(key: string, index: number): Script<ProbedKey> {
    const host = must(this.#cluster.targets[index], 'a host');
    const write = yield* this.#write(host, key);
    const story: Story = {
      key,
      before: [],
      writes: [write],
      after: [yield* this.#probe(host, { kind: 'read', key: toKey(key) })],
    };
    if (!isReadBack(story, write) && write.response && getTone(write.response) !== 'error')
      yield* this.#cluster.retry(() => this.#isAnywhere(story), LAG_TICKS);
    return story;
  }

  *#write(host: number, key: string): Script<ProbedWrite> {
    const { plan } = this.#cluster;
    const value = this.#drawValue();
    const operation = { ...createFirstWrite(plan, toKey(key), value), value };
    return { operation, value, ...(yield* this.#probe(host, operation)) };
  }

  #drawValue(): string {
    return drawRandomValue(this.#stream, 0, ++this.#valueCount, 0);
  }

  *#probe(host: number, operation: Operation): Script<StoreExchange> {
    const exchange = yield* this.#requests.probe(host, operation);
    this.#exchanges.push(exchange);
    return exchange;
  }

  #readAll(key: string): Script<readonly StoreExchange[]> {
    const { targets } = this.#cluster;
    return mapTogether(targets, targets.length, (host) =>
      this.#probe(host, { kind: 'read', key: toKey(key) }),
    );
  }
}

interface Story extends ProbedKey {
  readonly writes: ProbedWrite[];
  after: readonly StoreExchange[];
}

interface Change extends StoreExchange {
  readonly operation: Operation;
  readonly host: number;
}
