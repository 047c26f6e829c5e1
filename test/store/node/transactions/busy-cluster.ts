import { Dice, openStream } from '../../../../src/base/lib/random.ts';
import { key } from '../../../../src/base/model/ids.ts';
import type { Operation, OperationResult } from '../../../../src/base/model/operation.ts';
import type { AtomicResult, Transaction } from '../../../../src/base/model/transaction.ts';
import { PROTECTED } from '../../../../src/store/node/protections.ts';
import { AtomicCoordinator } from '../../../../src/store/node/transactions/coordinator.ts';

export const TIMEOUT = 1_000;
/** In ticks, as measured on two slow cores. All nodes share the processor, so useless work slows everybody. */
const COSTS = {
  request: { cpu: 1, wait: 1 },
  read: { cpu: 0.4, wait: 1 },
  swap: { cpu: 1.6, wait: 4 },
};

type Result = AtomicResult<'transact'>;

/** Three coordinators on registers in memory, in virtual time. */
export class Cluster {
  now = 0;
  readonly counts = { request: 0, read: 0, swap: 0 };
  /** Operations for which this returns true take an operation timeout, and fail. */
  isUnavailable: (operation: Operation) => boolean = () => false;
  readonly dice: Dice;
  readonly #values = new Map<string, string | null>();
  /** The next one last. */
  readonly #events: { readonly at: number; readonly run: () => void }[] = [];
  readonly #coordinators: readonly AtomicCoordinator[];
  readonly #slowdown: number;
  #busyUntil = 0;

  /** @param slowdown multiplies all `COSTS` */
  constructor(seed: number, slowdown = 1) {
    this.#slowdown = slowdown;
    this.dice = new Dice(openStream(seed, 'test'), 0, 0);
    const settings = { ...PROTECTED, operationTimeoutTicks: TIMEOUT };
    this.#coordinators = ['p0', 'p1', 'p2'].map(
      (processId) =>
        new AtomicCoordinator(
          { settings, processId, random: openStream(seed, processId) },
          {
            guess: (name) =>
              this.isUnavailable({ kind: 'read', key: key(name) })
                ? undefined
                : (this.#values.get(name) ?? null),
            now: () => Math.floor(this.now),
            sleep: (ticks, onElapsed) => this.after(ticks, onElapsed),
            list: () => {},
            operate: (operation, _, onResult) => {
              if (this.isUnavailable(operation))
                this.after(TIMEOUT, () => onResult({ kind: 'failed', reason: 'unavailable' }));
              else
                this.#work(operation.kind === 'cas' ? 'swap' : 'read', () =>
                  onResult(this.#apply(operation)),
                );
            },
          },
        ),
    );
  }

  drawShare(): number {
    return this.dice.below(1_000) / 1_000;
  }

  after(ticks: number, run: () => void): void {
    const at = this.now + ticks;
    let index = this.#events.length;
    while ((this.#events[index - 1]?.at ?? Number.POSITIVE_INFINITY) <= at) index -= 1;
    this.#events.splice(index, 0, { at, run });
  }

  /** Sends a transaction as the client does: with a token, and to the node of its first account. */
  send(account: number, parts: Partial<Transaction>, onResult: (result: Result) => void): void {
    const token = { id: `token-${this.counts.request}`, attempt: 'first' } as const;
    const request = { transaction: { checks: [], reads: [], writes: [], ...parts }, token };
    const coordinator = this.#coordinators[account % this.#coordinators.length];
    this.#work('request', () =>
      coordinator?.call('transact', request, { timeoutTicks: 4 * TIMEOUT }, onResult),
    );
  }

  run(): void {
    for (let event = this.#events.pop(); event !== undefined; event = this.#events.pop()) {
      this.now = event.at;
      event.run();
    }
  }

  #work(kind: keyof typeof COSTS, onDone: () => void): void {
    this.counts[kind] += 1;
    this.#busyUntil = Math.max(this.#busyUntil, this.now) + COSTS[kind].cpu * this.#slowdown;
    const wait = COSTS[kind].wait * this.#slowdown * (0.5 + this.drawShare());
    this.after(this.#busyUntil - this.now + wait, onDone);
  }

  #apply(operation: Operation): OperationResult {
    const value = this.#values.get(operation.key) ?? null;
    if (operation.kind !== 'cas')
      return value === null ? { kind: 'failed', reason: 'not-found' } : { kind: 'ok', value };
    if (operation.expected !== value) return { kind: 'failed', reason: 'mismatch' };
    this.#values.set(operation.key, operation.value);
    return { kind: 'ok', value: operation.value };
  }
}

export const write = (...accounts: number[]) =>
  accounts.map((account) => ({ key: `a${account}`, value: '1' }));
