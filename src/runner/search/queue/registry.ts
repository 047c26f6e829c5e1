import { randomBytes } from 'node:crypto';
import { compareText } from '../../../base/lib/order.ts';
import type { FileHash, TestcaseText } from '../../open/testcase.ts';
import type { Build } from '../sweep/build.ts';
import type { Broker } from './broker.ts';

/** A search, as advertised to workers. */
export type QueuedSearch = QueuedSweep | QueuedTaskSearch;

/** Stored as JSON, so other versions rely on these names. */
interface SearchEntry {
  /** Unique ID, which is also the name of its queue. */
  readonly id: string;
  /** Display name, not necessarily unique. */
  readonly name: string;
  readonly build: Build;
  /** Start time in Unix milliseconds, by the clock of the search. Workers serve the oldest search first. */
  readonly since: number;
}

/** Its jobs are batches of seeds. */
export interface QueuedSweep extends SearchEntry {
  readonly kind: 'sweep';
  readonly testcases: readonly QueuedTestcase[];
  readonly runTimeoutMs: number;
}

/** Its jobs are tasks, which only the search and the worker processes understand. */
export interface QueuedTaskSearch extends SearchEntry {
  readonly kind: 'tasks';
  /** What a worker process loads before its first task. `file` is a path from the working directory. */
  readonly job: { readonly search: string; readonly file: string; readonly seed: number };
  readonly hashes: readonly FileHash[];
  readonly measuresCoverage: boolean;
}

/** Without a text, a worker reads its own file. `hashes` lists the files that it must have too. */
export interface QueuedTestcase extends Omit<TestcaseText, 'text' | 'program'> {
  readonly text?: string;
  readonly hashes?: readonly FileHash[];
}

/** A search may be busy writing a page for some seconds. */
const EXPIRY_SECONDS = 30;

export function createSearchId(command: string): string {
  return `${command}-${randomBytes(6).toString('hex')}`;
}

/** The Redis hash of open searches, which workers poll to find work. */
export class SearchRegistry {
  readonly #broker: Broker;
  readonly #key: string;

  constructor(broker: Broker) {
    this.#broker = broker;
    // Earlier releases use this key too, and so notice that the builds differ.
    this.#key = broker.formatKey('sweeps');
  }

  /** Adds a search, or renews its entry. */
  async register(search: QueuedSearch): Promise<void> {
    const expiresAt = (await this.#readClock()) + EXPIRY_SECONDS;
    await this.#broker.redis.hset(this.#key, search.id, JSON.stringify({ ...search, expiresAt }));
  }

  /** Removes the entry of a search, but leaves its queue. */
  async unregister(id: string): Promise<void> {
    await this.#broker.redis.hdel(this.#key, id);
  }

  /** Deletes the entry of a search, and its queue with all results. */
  async delete(id: string): Promise<void> {
    const queue = this.#broker.openQueue(id);
    // The entry goes last, so that it expires if this process dies midway. Until then, workers may publish refusals.
    await queue.obliterate({ force: true });
    await this.#broker.redis.multi().hdel(this.#key, id).del(queue.toKey('events')).exec();
    await queue.close();
  }

  /** Returns all open searches, oldest first. Deletes the expired ones, which were probably killed. */
  async list(): Promise<readonly QueuedSearch[]> {
    const [now, texts] = await Promise.all([this.#readClock(), this.#broker.redis.hvals(this.#key)]);
    const searches: QueuedSearch[] = [];
    for (const text of texts) {
      const { expiresAt = Infinity, ...search } = JSON.parse(text) as QueuedSearch & { expiresAt?: number };
      if (expiresAt >= now) searches.push(search);
      // A Redis that is out of memory refuses this, and the next call tries again.
      else await this.delete(search.id).catch(() => {});
    }
    return searches.sort((a, b) => a.since - b.since || compareText(a.id, b.id));
  }

  async has(id: string): Promise<boolean> {
    return (await this.list()).some((search) => search.id === id);
  }

  /** Returns Unix seconds by the clock of Redis, since those of the machines may differ. */
  async #readClock(): Promise<number> {
    const [seconds] = await this.#broker.redis.time();
    return Number(seconds);
  }
}
