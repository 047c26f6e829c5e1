interface StandInHandlers {
  /** Called for each property access. */
  readonly get: (target: object, key: string | symbol) => unknown;
  /** Called when the stand-in is called or constructed. */
  readonly use: () => unknown;
}

/**
 * Creates a proxy that stands in for a module or export that is unavailable in the simulator. It can be
 * called, constructed, extended and read from, and forwards each use to the handlers.
 */
export function createStandIn({ get, use }: StandInHandlers): object {
  // Bundlers wrap a module in an object with the same prototype, so the prototype must trap reads too.
  const prototype = new Proxy(class {}, { get });
  return new Proxy(class {}, {
    get,
    getPrototypeOf: () => prototype,
    apply: use,
    construct: use as () => object,
  });
}
