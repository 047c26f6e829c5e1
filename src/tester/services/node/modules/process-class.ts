type Class = abstract new (...args: never[]) => object;

/**
 * A copy-on-access class. All simulated processes share one class until a service gets hold of it, for
 * example as `net.Socket`. That process then gets its own subclass, so that patches to the prototype do not
 * leak into other processes. Subclasses are created lazily because V8 optimizes each class separately.
 */
export class ProcessClass<T extends Class> {
  /** The class to instantiate for this process: the shared class, or its subclass once that exists. */
  current: T;
  readonly #createSubclass: () => T;
  #exported: T | undefined;

  constructor(shared: T, createSubclass: () => T) {
    this.current = shared;
    this.#createSubclass = createSubclass;
  }

  /** The class to hand to the service. Creates the subclass on first access. */
  get exported(): T {
    if (this.#exported !== undefined) return this.#exported;
    this.current = this.#createSubclass();
    this.#exported = makeCallable(this.current);
    return this.#exported;
  }
}

/** Makes a class callable without `new`, as Node's are. That includes `Server.call(this)` in a subclass. */
export function makeCallable<T extends Class>(targetClass: T): T {
  return new Proxy(targetClass, {
    apply: (_, self: unknown, args: unknown[]) => {
      const instance = Reflect.construct(targetClass, args) as object;
      if (!(self instanceof targetClass)) return instance;
      // Called as a super constructor: copy the new instance's properties onto `this`.
      Object.defineProperties(self, Object.getOwnPropertyDescriptors(instance));
      return undefined;
    },
  });
}
