import type { Kernel } from '../kernel/kernel.ts';

/** Longer than a usual sync of the disk, and far shorter than a usual timeout. */
const MAX_WAIT_MS = 15;

/**
 * Finds the connections on which a program has not responded soon after they came. If it has not even read from one, its
 * threads may all be occupied by the idle connections of a workload.
 */
export class NewConnections {
  readonly #kernel: Kernel;
  readonly #onSilent: (id: number) => void;
  /** For each connection without a response: what stops its timer, once its first bytes have come. */
  readonly #waiting = new Map<number, (() => void) | undefined>();

  constructor(kernel: Kernel, onSilent: (id: number) => void) {
    this.#kernel = kernel;
    this.#onSilent = onSilent;
  }

  add(id: number): void {
    if (this.#kernel.onCrowded) this.#waiting.set(id, undefined);
  }

  addInput(id: number): void {
    if (!this.#waiting.has(id) || this.#waiting.get(id)) return;
    const onLate = (): void => {
      this.#waiting.delete(id);
      this.#onSilent(id);
    };
    this.#waiting.set(id, this.#kernel.startTimer(MAX_WAIT_MS, onLate));
  }

  remove(id: number): void {
    this.#waiting.get(id)?.();
    this.#waiting.delete(id);
  }
}
