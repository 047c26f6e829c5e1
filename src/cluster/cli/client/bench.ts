/** Implements `store bench`: a closed loop, in which each client sends its next request when it has a reply. */

import { randomInt, randomUUID } from 'node:crypto';
import { createHistogram } from 'node:perf_hooks';
import { must } from '../../../base/lib/assert.ts';
import { formatCount } from '../../../base/lib/words.ts';
import type { Level } from '../../../base/model/operation.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { badInput, badUsage } from '../../../base/os/user-error.ts';
import { err, out } from '../../../cli/output.ts';
import { ProgressLine } from '../../../cli/progress-line.ts';
import { formatTable } from '../../../runner/report/terminal/table.ts';
import type { Answer } from '../../client/answer.ts';
import type { Client } from '../../client/client.ts';
import { UnansweredError, UnreachableError } from '../../client/errors.ts';
import { findProblemMessage, formatResponse, withRequestErrors } from './request.ts';

const VERBS = ['read', 'write', 'delete', 'cas', 'txn'] as const;
type Verb = (typeof VERBS)[number];

export interface BenchPlan {
  readonly clientCount: number;
  readonly durationMs: number;
  /** The weight of each verb that is used. */
  readonly mix: ReadonlyMap<Verb, number>;
  readonly level: Level | undefined;
  readonly keyCount: number;
  readonly valueBytes: number;
  readonly keysPerTransaction: number;
}

const PERCENTILES = [50, 90, 99, 99.9];
const KEYS_PER_DELETION = 64;
const DELETION_ATTEMPTS = 3;

export function parseMix(text: string): BenchPlan['mix'] {
  const mix = new Map<Verb, number>();
  for (const part of text.split(',')) {
    const [, name, weight = '1'] = /^\s*(\w+)(?:=(\d{1,6}))?\s*$/.exec(part) ?? [];
    const verb = VERBS.find((candidate) => candidate === name);
    if (verb === undefined || mix.has(verb))
      throw badUsage(
        `--mix is '${text}'; allowed: each of ${VERBS.join(', ')} at most once, such as read=9,txn=1`,
      );
    if (Number(weight) > 0) mix.set(verb, Number(weight));
  }
  if (mix.size === 0) throw badUsage(`--mix is '${text}'; allowed: at least one weight above 0`);
  return mix;
}

/** Writes the keys, measures, prints the results, and removes the keys, also after Ctrl-C. */
export async function runBench(
  client: Client,
  plan: BenchPlan,
  { json }: { readonly json: boolean },
): Promise<ExitStatus> {
  const bench = new Bench(client, plan);
  const stop = () => bench.stop();
  process.once('SIGINT', stop).once('SIGTERM', stop);
  let status: ExitStatus = EXIT.ok;
  try {
    await withRequestErrors(() => bench.fill());
    const report = await bench.measure();
    out.lines(json ? [JSON.stringify(report)] : formatReport(report));
    if (bench.firstFailure !== undefined) err.line(`the first request that failed: ${bench.firstFailure}`);
    if (bench.firstFailure !== undefined) status = EXIT.failed;
  } finally {
    if (!(await bench.removeKeys())) {
      err.line(`some keys could not be removed; they begin with ${bench.prefix}`);
      status = EXIT.failed;
    }
    process.off('SIGINT', stop).off('SIGTERM', stop);
  }
  return status;
}

type Report = Awaited<ReturnType<Bench['measure']>>;

function formatReport({
  clients,
  seconds,
  level,
  keys,
  value_bytes: valueBytes,
  results,
}: Report): readonly string[] {
  const right = (text: string) => ({ text, right: true });
  const header = [
    'requests',
    'per second',
    'conflicts',
    'failed',
    ...PERCENTILES.map((percent) => `p${percent} ms`),
    'max ms',
  ];
  const rows = results.map(
    ({ verb, requests, per_second: rate, conflicts, failed, latency_ms: latencies }) => [
      { text: verb },
      ...[requests, rate, conflicts, failed].map((count) => right(count.toFixed(0))),
      ...Object.values(latencies).map((millis) => right(millis?.toFixed(2) ?? '-')),
    ],
  );
  return [
    `${formatCount(clients, 'client')} for ${seconds.toFixed(1)} s, ${formatCount(keys, 'key')} of ${formatCount(valueBytes, 'byte')}, level ${level}`,
    ...formatTable([[{ text: '' }, ...header.map(right)], ...rows]),
  ];
}

class Bench {
  readonly prefix = `bench/${randomUUID().slice(0, 8)}/`;
  firstFailure: string | undefined;
  readonly #client: Client;
  readonly #plan: BenchPlan;
  readonly #padding: string;
  /** A compare-and-set that races with a plain write can end as `unknown`, so the two get different keys. */
  readonly #casPrefix: string;
  /** The keys that may have been written, in the two key spaces. */
  readonly #keys = new Set<string>();
  readonly #transactionKeys = new Set<string>();
  /** How many keys the measurement uses. */
  #keyCount: number;
  #writeCount = 0;
  #isStopped = false;

  constructor(client: Client, plan: BenchPlan) {
    this.#client = client;
    this.#plan = plan;
    this.#keyCount = plan.keyCount;
    this.#padding = 'x'.repeat(plan.valueBytes);
    this.#casPrefix = plan.mix.has('write') ? `${this.prefix}cas-` : this.prefix;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /**
   * Writes each key once, but for no longer than the measurement will take.
   * @throws UserError if the cluster refuses what is to be measured
   */
  async fill(): Promise<void> {
    const { mix, keyCount, keysPerTransaction, durationMs } = this.#plan;
    const check = ({ status, body }: Answer) => {
      if (status !== 200) throw badInput(findProblemMessage(body) ?? formatResponse(body));
    };
    // Nothing is written yet if the cluster cannot be reached.
    check(await this.#client.ask('GET', '/ring'));
    if (mix.has('txn')) check(await this.#send('txn'));
    const plainVerbs = [...mix.keys()].filter((verb) => verb !== 'txn' && verb !== 'delete');
    const prefixes = new Set(plainVerbs.map((verb) => this.#getPrefix(verb)));
    if (prefixes.size === 0) return;
    const deadline = performance.now() + durationMs;
    const isOver = (index: number) =>
      this.#isStopped || (index >= keysPerTransaction && performance.now() > deadline);
    this.#keyCount = await this.#forEach('keys written', keyCount, isOver, async (index) => {
      for (const prefix of prefixes) {
        this.#keys.add(prefix + index);
        check(await this.#client.put(prefix + index, this.#createValue()));
      }
    });
    if (this.#keyCount < keyCount && !this.#isStopped)
      err.line(`measuring with the ${this.#keyCount} of ${keyCount} keys that were written within --time`);
  }

  async measure() {
    const { mix, clientCount, durationMs, level, valueBytes } = this.#plan;
    const tallies = [...mix].map(([verb, weight]) => ({
      verb,
      weight,
      micros: createHistogram(),
      conflicts: 0,
      failed: 0,
    }));
    const startedAt = performance.now();
    const runClient = async (_: unknown, client: number) => {
      const ownKey = `${this.prefix}delete-${client}`;
      while (!this.#isStopped && performance.now() < startedAt + durationMs) {
        const tally = drawByWeight(tallies);
        // Each deletion gets a value to delete, whose write is not timed.
        const refusal = tally.verb === 'delete' ? await this.#writeForDeletion(ownKey) : undefined;
        const sentAt = performance.now();
        const { status, body } =
          refusal ??
          (await (tally.verb === 'delete'
            ? this.#client.delete(ownKey, { level })
            : this.#send(tally.verb)
          ).catch(toFailure));
        const isConflict = status === 412;
        if (isConflict) tally.conflicts += 1;
        // A read at level one may come before its key.
        if (status === 200 || status === 404 || isConflict)
          tally.micros.record(Math.ceil(1_000 * (performance.now() - sentAt)));
        else {
          tally.failed += 1;
          this.firstFailure ??= findProblemMessage(body) ?? formatResponse(body);
        }
      }
    };
    const progress = new ProgressLine(Math.ceil(durationMs / 1_000));
    const timer = setInterval(() => progress.step('seconds measured'), 1_000);
    await Promise.all(Array.from({ length: clientCount }, runClient)).finally(() => clearInterval(timer));
    err.clearProgress();
    const seconds = (performance.now() - startedAt) / 1_000;
    const results = tallies.map(({ verb, micros, conflicts, failed }) => {
      const toMillis = (value: number) => (micros.count === 0 ? null : value / 1_000);
      const latencies: Record<string, number | null> = {};
      for (const percent of PERCENTILES) latencies[`p${percent}`] = toMillis(micros.percentile(percent));
      latencies['max'] = toMillis(micros.max);
      return {
        verb,
        requests: micros.count,
        per_second: micros.count / seconds,
        conflicts,
        failed,
        latency_ms: latencies,
      };
    });
    return {
      clients: clientCount,
      seconds,
      level: level ?? 'default',
      keys: this.#keyCount,
      value_bytes: valueBytes,
      results,
    };
  }

  /** Returns whether all keys are gone. Gives up at the first one that cannot be deleted. */
  async removeKeys(): Promise<boolean> {
    const transactionKeys = [...this.#transactionKeys];
    const deletions = [...this.#keys].map((key) => () => this.#client.delete(key, { level: 'cas' }));
    for (let start = 0; start < transactionKeys.length; start += KEYS_PER_DELETION)
      deletions.push(() =>
        this.#client.txn({ delete: transactionKeys.slice(start, start + KEYS_PER_DELETION) }),
      );
    let isComplete = true;
    await this.#forEach(
      'deletions',
      deletions.length,
      () => !isComplete,
      async (index) => {
        const deleteKeys = must(deletions[index], 'a deletion');
        for (let attempt = 0; attempt < DELETION_ATTEMPTS && isComplete; attempt += 1)
          // 501: the cluster has no transactions, so nothing was written.
          if ([200, 404, 501].includes((await deleteKeys().catch(toFailure)).status)) return;
        isComplete = false;
      },
    );
    return isComplete;
  }

  /** Returns the response if the write has failed. */
  async #writeForDeletion(key: string): Promise<Pick<Answer, 'status' | 'body'> | undefined> {
    this.#keys.add(key);
    const response = await this.#client
      .put(key, this.#createValue(), { level: this.#plan.level })
      .catch(toFailure);
    return response.status === 200 ? undefined : response;
  }

  async #send(verb: Exclude<Verb, 'delete'>): Promise<Answer> {
    const { level, keysPerTransaction } = this.#plan;
    const drawKey = () => this.#getPrefix(verb) + randomInt(this.#keyCount);
    const key = drawKey();
    if (verb === 'read') return this.#client.get(key, { level });
    if (verb === 'write') return this.#client.put(key, this.#createValue(), { level });
    if (verb === 'cas') {
      const read = await this.#client.get(key, { level: 'cas' });
      return read.status === 200 ? this.#client.put(key, this.#createValue(), { etag: read.etag }) : read;
    }
    const keys = new Set([key]);
    while (keys.size < keysPerTransaction) keys.add(drawKey());
    for (const written of keys) this.#transactionKeys.add(written);
    return this.#client.txn({
      put: [...keys].map((written) => ({ key: written, value: this.#createValue() })),
    });
  }

  #getPrefix(verb: Verb): string {
    return verb === 'cas' ? this.#casPrefix : this.prefix;
  }

  /** Values differ, since an ETag names a value. */
  #createValue(): string {
    return `${++this.#writeCount}${this.#padding}`.slice(0, this.#plan.valueBytes);
  }

  /**
   * Works on the indexes below `count`, with as many at once as there are clients, and shows the progress.
   * Returns how many it has begun before `isOver`. Rejects only when all clients have ended.
   */
  async #forEach(
    label: string,
    count: number,
    isOver: (index: number) => boolean,
    work: (index: number) => Promise<void>,
  ): Promise<number> {
    const progress = new ProgressLine(count);
    let next = 0;
    const workers = Array.from({ length: this.#plan.clientCount }, async () => {
      while (next < count && !isOver(next)) {
        await work(next++);
        progress.step(label);
      }
    });
    const results = await Promise.allSettled(workers);
    err.clearProgress();
    for (const result of results) if (result.status === 'rejected') throw result.reason;
    return next;
  }
}

function drawByWeight<Item extends { readonly weight: number }>(items: readonly Item[]): Item {
  let rest = randomInt(items.reduce((sum, { weight }) => sum + weight, 0));
  const drawn = items.find(({ weight }) => {
    rest -= weight;
    return rest < 0;
  });
  return must(drawn, 'an item with weight');
}

function toFailure(error: unknown): Pick<Answer, 'status' | 'body'> {
  if (error instanceof UnreachableError || error instanceof UnansweredError)
    return { status: 0, body: error.message };
  throw error;
}
