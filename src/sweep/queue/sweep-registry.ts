import { compareText } from '../../lib/order.ts';
import type { TestcaseText } from '../worker.ts';
import type { Broker } from './broker.ts';

/** A sweep as it is announced to workers. */
export interface QueuedSweep {
  /** Also the name of its queue. */
  readonly id: string;
  /** For messages; need not be unique. */
  readonly name: string;
  readonly build: Build;
  readonly testcases: readonly TestcaseText[];
  readonly runTimeoutMs: number;
  /** Start by the clock of its machine, in milliseconds since 1970. Workers serve the oldest sweep first. */
  readonly since: number;
}

/** The list of open sweeps in Redis, in which workers look for work. */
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

  /** All open sweeps, the oldest first. */
  async list(): Promise<readonly QueuedSweep[]> {
    const entries = Object.values(await this.#broker.redis.hgetall(this.#key));
    return entries
      .map((text) => JSON.parse(text) as QueuedSweep)
      .sort((a, b) => a.since - b.since || compareText(a.id, b.id));
  }
}

/** Identifies the program and the machine, on which the result of a run depends. A sample run shows differences of machines. */
export interface Build {
  readonly version: string;
  /** Changes with every change of the program. */
  readonly program: string;
  /** Digest of the sample run, which should be the same everywhere. */
  readonly digest: string;
  /** Version of Node. Builds match although it differs, if their digests are equal. */
  readonly node: string;
}

/** @returns why the results of both builds must not be combined, or undefined where they may */
export function describeMismatch(sweepBuild: Build, ownBuild: Build): string | undefined {
  if (sweepBuild.version !== ownBuild.version)
    return `it is of version ${sweepBuild.version}, this is ${ownBuild.version}`;
  if (sweepBuild.program !== ownBuild.program)
    return `it is of build ${sweepBuild.program}, this is ${ownBuild.program}`;
  if (sweepBuild.digest === ownBuild.digest) return undefined;
  return (
    `the same run comes to digest ${sweepBuild.digest} under its Node ${sweepBuild.node}, ` +
    `and to ${ownBuild.digest} under Node ${ownBuild.node} here`
  );
}
