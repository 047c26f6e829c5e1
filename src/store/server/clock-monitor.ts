import type { Node } from '../node/node.ts';
import type { LiveNode } from './live-node.ts';
import type { Log } from './log.ts';
import { findClockProblem, formatSkews } from './readiness.ts';
import { Problem } from './rest/problem.ts';
import { createClock } from './runtime/clock.ts';

const CHECK_INTERVAL_MS = 250;
/** A smaller difference from the system clock is not worth a new comparison. */
const MIN_STEP_MS = 500;

/**
 * Tells operators and clients what the comparison of clocks has found, and passes a corrected system clock on to the
 * node. It does that only while some node disagrees, so a system clock that is set wrongly does not reach a healthy
 * cluster.
 */
export class ClockMonitor {
  readonly #node: LiveNode;
  readonly #log: Log;
  readonly #monotonicClock = createClock();
  readonly #timer = setInterval(() => this.#check(), CHECK_INTERVAL_MS).unref();
  #hadProblem = false;

  constructor(node: LiveNode, log: Log) {
    this.#node = node;
    this.#log = log;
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
    if (core?.wallClock.status !== 'unconfirmed' || core.clockSkews.length === 0) return undefined;
    return `${formatSkews(core)}, and no majority says which is right, so it expires nothing and refuses times to live, transactions and locks: set the system clocks`;
  }

  close(): void {
    clearInterval(this.#timer);
  }

  #check(): void {
    const { core } = this.#node;
    if (core === undefined || core.wallClock.status === 'comparing') return;
    const why = findClockProblem(core) ?? this.warning;
    if (why !== undefined && !this.#hadProblem) this.#log.error({ why }, 'the clocks of the nodes differ');
    if (why === undefined && this.#hadProblem)
      this.#log.info({}, 'the clock agrees with the other nodes again');
    this.#hadProblem = why !== undefined;
    if (core.clockSkews.length > 0) this.#followSystemClock(core);
  }

  #followSystemClock(core: Node): void {
    const offset = Math.round(Date.now() - this.#monotonicClock.now());
    const stepMs = offset - core.wallClock.offset;
    if (Math.abs(stepMs) < MIN_STEP_MS) return;
    this.#log.info({ stepMs }, 'the node takes its date from the system clock again');
    this.#node.runtime?.setClockOffset(offset);
  }
}
