/**
 * Makes `return()` end a generator at once. By itself, it would wait behind a pending `next()`.
 * @param create gets a signal on which the generator must end
 * @param signal ends it too, and the loop then throws the signal's reason
 */
export function createAbortable<Item>(
  create: (ended: AbortSignal) => AsyncGenerator<Item>,
  signal?: AbortSignal,
): AsyncGenerator<Item> {
  const ending = new AbortController();
  const end = (): void => ending.abort();
  async function* run(): AsyncGenerator<Item> {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', end);
    try {
      yield* create(ending.signal);
    } catch (error) {
      if (!ending.signal.aborted) throw error;
    } finally {
      signal?.removeEventListener('abort', end);
    }
    signal?.throwIfAborted();
  }
  const generator = run();
  const finish = generator.return.bind(generator);
  generator.return = (value) => {
    end();
    return finish(value);
  };
  return generator;
}
