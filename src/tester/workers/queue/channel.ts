import type { CodeFacts } from '../../../runner/search/pool/code-facts.ts';
import type { TaskReply } from '../../../runner/search/pool/serve-tasks.ts';
import type { Broker } from '../../../runner/search/sweep/queue/broker.ts';
import type { Build, FileHash } from '../../../runner/search/sweep/queue/sweep-registry.ts';
import type { SearchName } from '../task-workers.ts';

export interface QueuedSearch {
  readonly id: string;
  readonly search: SearchName;
  readonly build: Build;
  /** The scenario's path from the working directory, and the result of `hashProject`. */
  readonly file: string;
  readonly hashes: readonly FileHash[];
  readonly seed: number;
  readonly measuresCoverage?: boolean;
}

export interface NumberedTask {
  readonly number: number;
  readonly task: unknown;
}

/** Any report shows that its process is alive. */
export interface ProcessReport {
  readonly process: string;
  readonly leaseMs: number;
  /** The task that it is doing, or that `reply` is for. */
  readonly number?: number | undefined;
  readonly reply?: TaskReply;
  readonly code?: CodeFacts | undefined;
  readonly refusal?: string;
}

export const BEAT_MS = 500;
/** A search may be busy writing a page for some seconds. */
const EXPIRY_SECONDS = 30;

export async function announce(broker: Broker, search: QueuedSearch): Promise<void> {
  const all = broker.formatKey('searches');
  await broker.redis
    .multi()
    .set(broker.formatKey(search.id), JSON.stringify(search), 'EX', EXPIRY_SECONDS)
    .sadd(all, search.id)
    .expire(all, EXPIRY_SECONDS)
    .exec();
}

export async function withdraw(broker: Broker, id: string): Promise<void> {
  await broker.redis.multi().del(broker.formatKey(id)).srem(broker.formatKey('searches'), id).exec();
}

export async function listSearches(broker: Broker): Promise<readonly QueuedSearch[]> {
  const ids = await broker.redis.smembers(broker.formatKey('searches'));
  const texts = await Promise.all(ids.sort().map((id) => broker.redis.get(broker.formatKey(id))));
  return texts.flatMap((text) => (text === null ? [] : [JSON.parse(text)]));
}

/** A message is lost if the connection is. */
export function post(broker: Broker, list: string, message: NumberedTask | ProcessReport): void {
  const key = broker.formatKey(`${list}:inbox`);
  broker.redis
    .multi()
    .rpush(key, JSON.stringify(message))
    .expire(key, EXPIRY_SECONDS)
    .exec()
    .catch(() => {});
}

/** Handles the messages of a list, one at a time, until `stop` aborts. */
export async function listen<Message>(
  broker: Broker,
  list: string,
  stop: AbortSignal,
  handle: (message: Message) => Promise<void> | void,
): Promise<void> {
  // A blocking command needs a connection of its own.
  const redis = broker.redis.duplicate().on('error', () => {});
  stop.addEventListener('abort', () => redis.disconnect());
  try {
    while (!stop.aborted) {
      const [, text] = (await redis.blpop(broker.formatKey(`${list}:inbox`), 0)) ?? [];
      if (text !== undefined) await handle(JSON.parse(text));
    }
  } catch (error) {
    if (!stop.aborted) throw error;
  }
}
