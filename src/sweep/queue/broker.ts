import { createRequire } from 'node:module';
import type * as BullMq from 'bullmq';
import type * as IoRedis from 'ioredis';

/** Redis cannot be reached, or packages are missing. The message says what to do. */
export class QueueError extends Error {
  override readonly name = 'QueueError';
}

/** Prefix of all keys in Redis. */
const KEY_PREFIX = 'orrery';
const CONNECT_TIMEOUT_MS = 5_000;
const MAX_RETRY_DELAY_MS = 1_000;

/**
 * The connection to Redis. Once it was established, commands wait for as long as Redis is unreachable, so that a restart
 * of Redis makes nothing fail.
 */
export class Broker {
  /** The address of Redis without user name and password, for messages. */
  readonly address: string;
  readonly redis: IoRedis.Redis;
  readonly #bullmq: typeof BullMq;

  private constructor(address: string, redis: IoRedis.Redis, bullmq: typeof BullMq) {
    this.address = address;
    this.redis = redis;
    this.#bullmq = bullmq;
  }

  /**
   * @param onConnectionChange called when the connection is lost, and when it is back
   * @throws QueueError where packages are missing, or no Redis replies at the address
   */
  static async connect(url: string, onConnectionChange: (isLost: boolean) => void): Promise<Broker> {
    const bullmq = loadPackage<typeof BullMq>('bullmq');
    const { Redis } = loadPackage<typeof IoRedis>('ioredis');
    const { protocol, host } = new URL(url);
    const address = `${protocol}//${host}`;
    let wasConnected = false;
    const redis = new Redis(url, {
      lazyConnect: true,
      connectTimeout: CONNECT_TIMEOUT_MS,
      maxRetriesPerRequest: null,
      retryStrategy: (times) => (wasConnected ? Math.min(50 * times, MAX_RETRY_DELAY_MS) : null),
    });
    let lastError: string | undefined;
    redis.on('error', (error) => {
      lastError = error.message;
    });
    try {
      await redis.connect();
      await redis.ping();
    } catch (error) {
      redis.disconnect();
      lastError ??= error instanceof Error ? error.message : 'no reply';
      throw new QueueError(`${address}: cannot connect to Redis, ${lastError}; check --queue`);
    }
    wasConnected = true;
    let wasLost = false;
    const notify = (isLost: boolean) => (): void => {
      if (isLost !== wasLost) onConnectionChange(isLost);
      wasLost = isLost;
    };
    redis.on('close', notify(true));
    redis.on('ready', notify(false));
    redis.once('end', () => redis.removeAllListeners('close'));
    return new Broker(address, redis, bullmq);
  }

  openQueue<Data, Result>(name: string): BullMq.Queue<Data, Result> {
    const queue = new this.#bullmq.Queue<Data, Result>(name, {
      connection: this.redis,
      prefix: KEY_PREFIX,
      // Otherwise reading a queue would create a key for it.
      skipMetasUpdate: true,
    });
    // Errors of the connection reach `onConnectionChange`.
    queue.on('error', () => {});
    return queue;
  }

  openWorker<Data, Result>(
    name: string,
    act: (data: Data) => Promise<Result>,
    options: Omit<BullMq.WorkerOptions, 'connection' | 'prefix'>,
  ): BullMq.Worker<Data, Result> {
    const worker = new this.#bullmq.Worker<Data, Result>(name, ({ data }) => act(data), {
      ...options,
      connection: this.redis,
      prefix: KEY_PREFIX,
    });
    // Errors of the connection reach `onConnectionChange`.
    worker.on('error', () => {});
    return worker;
  }

  /** Formats the full name of a key that belongs to no queue. */
  formatKey(name: string): string {
    return `${KEY_PREFIX}:${name}`;
  }

  close(): void {
    this.redis.removeAllListeners('close');
    this.redis.disconnect();
  }
}

/** Loads an optional package when it is first needed. */
function loadPackage<Module>(name: string): Module {
  try {
    return createRequire(import.meta.url)(name) as Module;
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'MODULE_NOT_FOUND')) throw error;
    throw new QueueError(`--queue needs packages that are not installed: npm install bullmq ioredis`);
  }
}
