import { findMedianOffset } from '../../store/node/clock/cluster-time.ts';
import { findOwner } from '../../store/node/ownership/epoch.ts';
import type { Configuration } from './configuration.ts';
import type { LiveNode } from './live-node.ts';
import type { Log } from './log.ts';
import { findClockProblem, formatSkews } from './readiness.ts';
import { Problem } from './rest/problem.ts';
import { StorageError } from './storage/storage-error.ts';

const CHECK_INTERVAL_MS = 250;

/** Stores the node's offset, and reports what the comparison of clocks has found. */
export class ClockMonitor {
  readonly #node: LiveNode;
  readonly #log: Log;
  readonly #maxSkewMs: number;
  readonly #timer = setInterval(() => this.#check(), CHECK_INTERVAL_MS).unref();
  #hadProblem = false;
  #saveError: string | undefined;

  constructor(node: LiveNode, { maxClockSkewSeconds }: Configuration, log: Log) {
    this.#maxSkewMs = 1_000 * maxClockSkewSeconds;
    this.#node = node;
    this.#log = log;
    node.requestQueue.toUnixTime = (date) => Math.max(1, date - this.#medianOffset);
    const { checkOperation } = node.requestQueue;
    node.requestQueue.checkOperation = (operation) => {
      const { core } = node;
      if (core?.wallClock.status === 'wrong')
        throw new Problem(
          503,
          'Wrong clock',
          `node ${node.id} does not serve, because ${formatSkews(core)}; nothing was changed: retry at another node`,
        );
      checkOperation(operation);
    };
  }

  get warning(): string | undefined {
    const { core } = this.#node;
    if (core?.wallClock.status !== 'unconfirmed' || core.clockSkews.length === 0)
      return this.#saveError ?? this.#formatOffset();
    return `${formatSkews(core)}, and no majority says which is right, so it expires nothing and refuses times to live, transactions and locks: set the system clocks. If they are right, restart the node whose date is wrong, without its clock.json`;
  }

  close(): void {
    clearInterval(this.#timer);
    this.#storeOffset();
  }

  #check(): void {
    this.#storeOffset();
    const { core } = this.#node;
    if (core === undefined || core.wallClock.status === 'comparing') return;
    const why = findClockProblem(core) ?? this.warning;
    if (why !== undefined && !this.#hadProblem) this.#log.error({ why }, 'the clocks of the nodes differ');
    if (why === undefined && this.#hadProblem)
      this.#log.info({}, 'the clock agrees with the other nodes again');
    this.#hadProblem = why !== undefined;
  }

  /** The cluster's time minus Unix time. */
  get #medianOffset(): number {
    const { core, mesh } = this.#node;
    const owners = mesh.listHellos().filter(({ self }) => findOwner(core?.epoch, self.node) !== undefined);
    const offsets = owners.flatMap(({ clockOffset }) => clockOffset ?? []);
    return findMedianOffset(offsets.concat(core?.timeToStore?.offset ?? []));
  }

  #formatOffset(): string | undefined {
    const offset = this.#node.core?.timeToStore?.offset ?? 0;
    if (Math.abs(offset) <= this.#maxSkewMs) return undefined;
    return `its system clock is ${Math.round(Math.abs(offset) / 1_000)} s ${offset < 0 ? 'ahead of' : 'behind'} the cluster's time, by which values expire: set the system clock while the node runs. If that clock is right, see Clocks in docs/store/operations.md`;
  }

  #storeOffset(): void {
    const { runtime, folder } = this.#node;
    runtime?.checkSystemClock();
    const time = runtime?.core?.timeToStore;
    try {
      if (time !== undefined && time !== folder.time) folder.saveTime(time);
      this.#saveError = undefined;
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
      this.#saveError = `it cannot store the cluster's time: ${error.message}`;
    }
  }
}
