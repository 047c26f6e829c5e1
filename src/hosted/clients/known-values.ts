import type { Key } from '../../core/ids.ts';
import type { Operation, OperationResult } from '../../core/operation.ts';
import { writtenValue } from '../../core/operation.ts';

/**
 * The values that one client knows of each key from the results of its operations: the value that it last read or wrote,
 * `null` for none.
 */
export class KnownValues {
  readonly #values = new Map<Key, string | null>();

  /** `undefined` if the client does not know the value, or no longer. */
  get(key: Key): string | null | undefined {
    return this.#values.get(key);
  }

  /** The key whose value the client learned last. */
  get latestKey(): Key | undefined {
    return [...this.#values.keys()].at(-1);
  }

  update(operation: Operation, result: OperationResult): void {
    const { key } = operation;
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
