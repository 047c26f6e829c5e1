/** Remembers the results that were used last. Keys are compared as JSON. */
export class RecentResults<Result> {
  readonly #results = new Map<string, Result>();
  readonly #maxCount: number;

  constructor(maxCount: number) {
    this.#maxCount = maxCount;
  }

  get(key: unknown, compute: () => Result): Result {
    const text = JSON.stringify(key);
    const result = this.#results.get(text) ?? compute();
    this.#results.delete(text);
    this.#results.set(text, result);
    const [oldest = ''] = this.#results.keys();
    if (this.#results.size > this.#maxCount) this.#results.delete(oldest);
    return result;
  }
}
