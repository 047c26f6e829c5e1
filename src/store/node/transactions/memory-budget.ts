/** Ends a task whose cells do not fit into memory: by themselves, or beside those of other tasks. */
export class OutOfRoom extends Error {
  readonly reason: 'too-large' | 'busy';

  constructor(reason: OutOfRoom['reason']) {
    super(reason);
    this.reason = reason;
  }
}

/** Tasks below this size are not counted, so that large ones cannot shut them out. */
const FREE_CHARACTERS = 64 * 1024;

/** Bounds the characters of the cells that the running tasks of one coordinator hold together. */
export class MemoryBudget {
  readonly #limit: number;
  readonly #shares = new Map<object, number>();
  #total = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Raises the share of a task to `characters`, or throws `OutOfRoom`. */
  reserve(task: object, characters: number): void {
    if (characters <= FREE_CHARACTERS) return;
    const growth = characters - (this.#shares.get(task) ?? 0);
    if (growth <= 0) return;
    if (this.#total + growth > this.#limit)
      throw new OutOfRoom(characters > this.#limit ? 'too-large' : 'busy');
    this.#shares.set(task, characters);
    this.#total += growth;
  }

  release(task: object): void {
    this.#total -= this.#shares.get(task) ?? 0;
    this.#shares.delete(task);
  }
}
