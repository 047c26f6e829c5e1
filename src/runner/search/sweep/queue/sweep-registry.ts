import { compareText } from '../../../../base/lib/order.ts';
import type { TestcaseText } from '../../../open/testcase.ts';
import type { Broker } from './broker.ts';

/** A distributed sweep, as advertised to workers. Stored as JSON, so other versions rely on these names. */
export interface QueuedSweep {
  /** Unique ID, which is also the name of its queue. */
  readonly id: string;
  /** Display name, not necessarily unique. */
  readonly name: string;
  readonly build: Build;
  readonly testcases: readonly QueuedTestcase[];
  readonly runTimeoutMs: number;
  /** Start time in Unix milliseconds, by the dispatcher's clock. Workers serve the oldest sweep first. */
  readonly since: number;
}

/** Without a text, a worker reads its own file. `hashes` lists the files that it must have too. */
export interface QueuedTestcase extends Omit<TestcaseText, 'text' | 'program'> {
  readonly text?: string;
  readonly hashes?: readonly FileHash[];
}

export type FileHash = readonly [path: string, hash: string];

/** The Redis hash of open sweeps, which workers poll to find work. */
export class SweepRegistry {
  readonly #broker: Broker;
  readonly #key: string;

  constructor(broker: Broker) {
    this.#broker = broker;
    this.#key = broker.formatKey('sweeps');
  }

  /** Adds a sweep, or replaces its entry. */
  async register(sweep: QueuedSweep): Promise<void> {
    await this.#broker.redis.hset(this.#key, sweep.id, JSON.stringify(sweep));
  }

  async remove(id: string): Promise<void> {
    await this.#broker.redis.hdel(this.#key, id);
  }

  async has(id: string): Promise<boolean> {
    return (await this.#broker.redis.hexists(this.#key, id)) === 1;
  }

  /** Returns all open sweeps, oldest first. */
  async list(): Promise<readonly QueuedSweep[]> {
    const entries = Object.values(await this.#broker.redis.hgetall(this.#key));
    return entries
      .map((text) => JSON.parse(text) as QueuedSweep)
      .sort((a, b) => a.since - b.since || compareText(a.id, b.id));
  }
}

/** Everything that could make a run's result differ between machines. Workers join only matching sweeps. */
export interface Build {
  readonly version: string;
  /** A hash of the program's bundle. */
  readonly program: string;
  /** The digest of a fixed probe run, which should be the same everywhere. */
  readonly digest: string;
  /** The version of Node.js. Only used in messages: it may differ as long as the digests match. */
  readonly node: string;
  /** As in `process.arch`. A sweep or search has one only if it runs real programs, whose runs depend on it. */
  readonly processor?: string;
}

export function needsOtherProcessor({ processor }: Build, localBuild: Build): boolean {
  return processor !== undefined && processor !== localBuild.processor;
}

/** Returns why two builds are incompatible, or `undefined` if their results can be combined. */
export function describeMismatch(sweepBuild: Build, localBuild: Build): string | undefined {
  if (sweepBuild.version !== localBuild.version)
    return `the sweep uses version ${sweepBuild.version}, but this machine has ${localBuild.version}`;
  if (sweepBuild.program !== localBuild.program)
    return `the sweep uses build ${sweepBuild.program}, but this machine has ${localBuild.program}`;
  if (needsOtherProcessor(sweepBuild, localBuild))
    return (
      `its real programs repeat a seed only on one kind of processor, which is ${sweepBuild.processor}, ` +
      `but this machine has ${localBuild.processor}`
    );
  if (sweepBuild.digest === localBuild.digest) return undefined;
  return (
    `a probe run has digest ${sweepBuild.digest} under the sweep's Node.js ${sweepBuild.node}, ` +
    `but ${localBuild.digest} under Node.js ${localBuild.node} here`
  );
}
