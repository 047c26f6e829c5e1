import type { Key } from '../../base/model/ids.ts';
import { type Operation, type OperationResult, writtenValue } from '../../base/model/operation.ts';

/** What a workload client last read or wrote for each key, and so expects in a compare-and-set. */
export class KnownValues {
  /** Null means that the key was absent. */
  readonly #values = new Map<Key, string | null>();

  /** Undefined if the client never saw the key, or if its last operation left the value uncertain. */
  get(key: Key): string | null | undefined {
    return this.#values.get(key);
  }

  /** The key whose value the client learned most recently. */
  get latestKey(): Key | undefined {
    return [...this.#values.keys()].at(-1);
  }

  update(operation: Operation, result: OperationResult): void {
    const { key } = operation;
    // Delete first, so that the map's insertion order reflects recency.
    this.#values.delete(key);
    if (result.kind === 'ok')
      this.#values.set(key, operation.kind === 'read' ? result.value : writtenValue(operation));
    if (operation.kind === 'read' && result.kind === 'failed' && result.reason === 'not-found')
      this.#values.set(key, null);
  }

  forget(key: Key): void {
    this.#values.delete(key);
  }
}
