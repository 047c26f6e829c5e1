import type { Side } from '../traffic/exchange.ts';
import type { WatchedSocket } from './monitor.ts';

export interface Gate {
  /** The reader gets no byte from here on. It counts all bytes that the reader is sent. */
  readonly offset: number;
  /** Whether the reader finds the end of the stream there. Otherwise it waits. */
  readonly isEnd: boolean;
  /** Called once, in a task of the reader, when that has read all before the gate. */
  onReached?: ((reader: WatchedSocket) => void) | undefined;
  /** Set by the reader, and called when the gate opens. */
  wake?: () => void;
}

/** Holds bytes of a connection back from their reader. TCP has delivered them, so nothing is sent again. */
export class ReadGates {
  /** In the order in which they were closed. */
  readonly #gates = new Map<string, readonly Gate[]>();

  /** Returns a function that opens the gate. Call that in a step of the reader's host. */
  close(connection: string, reader: Side, gate: Gate): () => void {
    const key = `${reader} ${connection}`;
    this.#gates.set(key, [...(this.#gates.get(key) ?? []), gate]);
    return () => {
      const others = this.#gates.get(key)?.filter((other) => other !== gate) ?? [];
      if (others.length === 0) this.#gates.delete(key);
      else this.#gates.set(key, others);
      gate.wake?.();
    };
  }

  get isEmpty(): boolean {
    return this.#gates.size === 0;
  }

  /** Returns the gate that the reader comes to first. */
  find(connection: string, reader: Side): Gate | undefined {
    return this.#gates
      .get(`${reader} ${connection}`)
      ?.reduce((first, gate) => (gate.offset < first.offset ? gate : first));
  }
}
