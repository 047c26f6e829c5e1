import { createStandIn } from '../globals/stand-in.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';

/**
 * Replaces a module that nodes do not have, such as a test runner, in a file that is loaded only for its
 * protocol. While the file is loaded, all uses of the module do nothing. If a node uses it later, an error is
 * thrown.
 */
export function createPlaceholderModule(name: string, isLoading: () => boolean): unknown {
  const use = (): unknown => {
    if (isLoading()) return placeholder;
    throw new CustomProtocolError(`${name} is not for nodes`);
  };
  const get = (_: object, key: string | symbol): unknown => {
    if (key === Symbol.toPrimitive) return () => name;
    return key === '__esModule' ? undefined : use();
  };
  const placeholder = createStandIn({ get, use });
  return placeholder;
}

/**
 * Wraps a module that nodes have. If one of its functions fails while the file is loaded, for example because
 * an argument is a placeholder, the result is a placeholder as well.
 */
export function createTolerantModule(module: object, name: string, isLoading: () => boolean): object {
  const apply = (method: (...args: unknown[]) => unknown, self: unknown, args: unknown[]): unknown => {
    try {
      return Reflect.apply(method, self, args);
    } catch (error) {
      if (isLoading()) return createPlaceholderModule(name, isLoading);
      throw error;
    }
  };
  return new Proxy(module, {
    get: (_, key) => {
      const part: unknown = Reflect.get(module, key);
      return typeof part === 'function' ? new Proxy(part as () => unknown, { apply }) : part;
    },
  });
}
