import { createRequire } from 'node:module';
import type * as BullMq from 'bullmq';
import type * as IoRedis from 'ioredis';
import { checkOptionalPackages } from '../../../base/os/optional-packages.ts';

/** Thrown if Redis is unreachable or its client packages are not installed. The message says what to do. */
export class QueueError extends Error {
  override readonly name = 'QueueError';
}

/** Prefix of all keys in Redis. */
const KEY_PREFIX = 'orrery';
const CONNECT_TIMEOUT_MS = 5_000;
const RETRY_DELAY_STEP_MS = 50;
const MAX_RETRY_DELAY_MS = 1_000;

/**
 * The Redis connection of a search or a worker, and a factory for BullMQ's objects. Once connected,
 * commands wait and retry indefinitely, so a search survives a Redis restart.
 */
export class Broker {
  /** The Redis address without credentials, for messages. */
  readonly address: string;
  readonly redis: IoRedis.Redis;
  readonly #bullmq: typeof BullMq;
  readonly #options: { readonly connection: IoRedis.Redis; readonly prefix: string };

  private constructor(address: string, redis: IoRedis.Redis, bullmq: typeof BullMq) {
    this.address = address;
    this.redis = redis;
    this.#bullmq = bullmq;
    this.#options = { connection: redis, prefix: KEY_PREFIX };
  }

  /**
   * Connects to Redis. The first attempt is not retried.
   * @param onConnectionChange called when the connection is lost or restored
   * @throws QueueError if the packages are missing or Redis does not respond
   */
  static async connect(url: string, onConnectionChange: (isLost: boolean) => void): Promise<Broker> {
    const problem = checkOptionalPackages('--queue', ['bullmq', 'ioredis']);
    if (problem !== undefined) throw new QueueError(problem);
    const loadPackage = createRequire(import.meta.url);
    const bullmq = loadPackage('bullmq') as typeof BullMq;
    const { Redis } = loadPackage('ioredis') as typeof IoRedis;
    const { protocol, host } = new URL(url);
    const address = `${protocol}//${host}`;
    let wasConnected = false;
    const redis = new Redis(url, {
      lazyConnect: true,
      connectTimeout: CONNECT_TIMEOUT_MS,
      // No limit: commands wait for a reconnect instead of failing. BullMQ's workers require this.
      maxRetriesPerRequest: null,
      // Returning null gives up, so that a wrong address fails at once.
      retryStrategy: (attempt) =>
        wasConnected ? Math.min(RETRY_DELAY_STEP_MS * attempt, MAX_RETRY_DELAY_MS) : null,
    });
    // A failed `connect` only says that the connection is closed. The reason comes as an `error` event.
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
    const createStateListener = (isLost: boolean) => (): void => {
      if (isLost !== wasLost) onConnectionChange(isLost);
      wasLost = isLost;
    };
    redis.on('close', createStateListener(true));
    redis.on('ready', createStateListener(false));
    redis.once('end', () => redis.removeAllListeners('close'));
    return new Broker(address, redis, bullmq);
  }

  openQueue<Data, Result>(name: string): BullMq.Queue<Data, Result> {
    // Without `skipMetasUpdate`, merely reading a queue would create a key for it.
    return mute(new this.#bullmq.Queue<Data, Result>(name, { ...this.#options, skipMetasUpdate: true }));
  }

  openWorker<Data, Result>(
    name: string,
    processJob: BullMq.Processor<Data, Result> | null,
    options: Omit<BullMq.WorkerOptions, 'connection' | 'prefix'>,
  ): BullMq.Worker<Data, Result> {
    return mute(new this.#bullmq.Worker<Data, Result>(name, processJob, { ...options, ...this.#options }));
  }

  /** Reads the events of a queue from the first one on. */
  openEvents(name: string): BullMq.QueueEvents {
    return mute(new this.#bullmq.QueueEvents(name, { ...this.#options, lastEventId: '0' }));
  }

  async publishEvent(name: string, event: { readonly eventName: string }): Promise<void> {
    const producer = mute(new this.#bullmq.QueueEventsProducer(name, this.#options));
    await producer.publishEvent(event);
    await producer.close();
  }

  /** Returns the prefixed name of a Redis key that is not part of a queue. */
  formatKey(name: string): string {
    return `${KEY_PREFIX}:${name}`;
  }

  close(): void {
    // Closing on purpose must not be reported as a lost connection.
    this.redis.removeAllListeners('close');
    this.redis.disconnect();
  }
}

/** Ignores `error` events, since `onConnectionChange` already reports those of the connection. */
function mute<Emitter extends BullMq.QueueBase>(emitter: Emitter): Emitter {
  return emitter.on('error', () => {});
}
