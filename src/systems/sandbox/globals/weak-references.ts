/** The `FinalizationRegistry` of simulated programs. It never calls back, which keeps runs deterministic. */
export class InertFinalizationRegistry {
  register(): void {}
  unregister(): boolean {
    return false;
  }
}

/** The `WeakRef` of simulated programs. It keeps its target alive, so `deref` is deterministic. */
export class StrongRef<T> {
  readonly #target: T;
  constructor(target: T) {
    this.#target = target;
  }
  deref(): T {
    return this.#target;
  }
}
