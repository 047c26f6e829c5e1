import type { Client } from '../../../../src/cluster/client/client.ts';
import { toRefusal } from '../../../cluster/server/clients.ts';

/** What clients saw in an interval of time. */
export interface Interval {
  /** Its start, since the start of the year. Unit: seconds. */
  readonly at: number;
  succeeded: number;
  failed: number;
  /** Unit: milliseconds. */
  readonly durations: number[];
}

const CLIENTS = 12;
const KEYS_PER_CLIENT = 100;
/** The load has one peak a day, and a year has few days here. Unit: milliseconds. */
const DAY_MS = 60_000;
const MIN_PAUSE_MS = 5;
const MAX_PAUSE_MS = 100;

/** Clients that write rising numbers to keys of their own, and read them, faster by day than by night. */
export class Workload {
  readonly intervals: Interval[] = [];
  readonly problems: string[] = [];
  /** Why requests failed, with the number of those. */
  readonly reasons = new Map<string, number>();
  /** The last acknowledged value of each key. */
  readonly acknowledged = new Map<string, number>();
  readonly #client: Client;
  readonly #startedAt = performance.now();
  readonly #intervalMs: number;
  readonly #ended: Promise<unknown>;
  #isStopped = false;

  constructor(client: Client, intervalMs: number) {
    this.#client = client;
    this.#intervalMs = intervalMs;
    this.#ended = Promise.all(Array.from({ length: CLIENTS }, (_, index) => this.#runClient(index)));
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#ended;
  }

  /** Reads a key, and records a value that is older than the last acknowledged one. @returns whether there was a reply */
  async check(key: string): Promise<boolean> {
    const lastAcknowledged = this.acknowledged.get(key);
    const { status, body } = await this.#client.get<number>(key).catch(toRefusal);
    if (status !== 200 && status !== 404) return this.#fail('read', status, body);
    const value = status === 200 ? (body as { readonly value: number }).value : undefined;
    if (lastAcknowledged !== undefined && (value === undefined || value < lastAcknowledged))
      this.problems.push(`${key} holds ${value ?? 'nothing'}, though ${lastAcknowledged} was acknowledged`);
    return true;
  }

  async #runClient(clientNumber: number): Promise<void> {
    for (let turn = 0; !this.#isStopped; turn += 1) {
      const key = `customer-${clientNumber}-${turn % KEYS_PER_CLIENT}`;
      const startedAt = performance.now();
      // Each key is written and read in turn, so that no later write can hide the loss of an earlier one.
      const isRead = (Math.floor(turn / KEYS_PER_CLIENT) + (turn % KEYS_PER_CLIENT)) % 2 === 1;
      const request = isRead ? this.check(key) : this.#write(key, turn);
      const isSuccess = await request.catch((error: unknown) =>
        this.#fail('request', 0, { detail: error instanceof Error ? error.message : '' }),
      );
      this.#count(isSuccess, performance.now() - startedAt);
      await new Promise((resolve) => setTimeout(resolve, this.#pauseMs));
    }
  }

  async #write(key: string, value: number): Promise<boolean> {
    const { status, body } = await this.#client.put(key, value).catch(toRefusal);
    if (status !== 200) return this.#fail('write', status, body);
    this.acknowledged.set(key, value);
    return true;
  }

  #fail(what: string, status: number, body: unknown): false {
    const { detail = '' } = body as { readonly detail?: string };
    const reason = `${what}, ${status === 0 ? 'no answer' : status}: ${detail}`;
    this.reasons.set(reason, (this.reasons.get(reason) ?? 0) + 1);
    return false;
  }

  get #pauseMs(): number {
    const night = (1 + Math.cos((2 * Math.PI * (performance.now() - this.#startedAt)) / DAY_MS)) / 2;
    return MIN_PAUSE_MS + night * (MAX_PAUSE_MS - MIN_PAUSE_MS);
  }

  #count(isSuccess: boolean, tookMs: number): void {
    const index = Math.floor((performance.now() - this.#startedAt) / this.#intervalMs);
    while (this.intervals.length <= index)
      this.intervals.push({
        at: (this.intervals.length * this.#intervalMs) / 1_000,
        succeeded: 0,
        failed: 0,
        durations: [],
      });
    const interval = this.intervals[index];
    if (interval === undefined) return;
    if (isSuccess) interval.succeeded += 1;
    else interval.failed += 1;
    interval.durations.push(tookMs);
  }
}
