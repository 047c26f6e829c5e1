import { CustomProtocolError } from '../sandbox/custom-protocol-error.ts';
import { createStandIn } from '../sandbox/globals/stand-in.ts';

/**
 * Creates a stand-in for a module that is unavailable to nodes, such as a test runner imported by the file that
 * defines a protocol. While that file is loading, every use of the stand-in is a no-op. Using it later, from a
 * node, throws.
 */
export function createStandInModule(name: string, isLoading: () => boolean): unknown {
  const onUse = (): unknown => {
    if (isLoading()) return standIn;
    throw new CustomProtocolError(`${name} is not for nodes`);
  };
  const get = (_: object, key: string | symbol): unknown => {
    // Converting the stand-in to a string must yield a primitive, not another stand-in.
    if (key === Symbol.toPrimitive) return () => name;
    // Bundlers probe `__esModule`. Without it, they use the stand-in itself as the default export.
    return key === '__esModule' ? undefined : onUse();
  };
  const standIn = createStandIn({ get, use: onUse });
  return standIn;
}

/**
 * Wraps a module that is available to nodes. If one of its functions throws while the file is loading, for example
 * because an argument is a stand-in, the call returns a stand-in instead.
 */
export function createTolerantModule(module: object, name: string, isLoading: () => boolean): object {
  const apply = (method: (...args: unknown[]) => unknown, self: unknown, args: unknown[]): unknown => {
    try {
      return Reflect.apply(method, self, args);
    } catch (error) {
      if (isLoading()) return createStandInModule(name, isLoading);
      throw error;
    }
  };
  return new Proxy(module, {
    get: (_, key) => {
      const member: unknown = Reflect.get(module, key);
      return typeof member === 'function' ? new Proxy(member as () => unknown, { apply }) : member;
    },
  });
}
