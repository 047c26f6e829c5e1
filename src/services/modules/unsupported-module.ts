import { createStandIn } from '../../hosted/globals/stand-in.ts';

const ALTERNATIVES: Readonly<Record<string, string>> = {
  'crypto.subtle': 'use the functions of node:crypto, such as createHmac',
  child_process: 'run the other program as a service of its own',
  cluster: 'give the service more hosts',
  dgram: 'use connections of net',
  fs: 'use readFile, writeFile, open and the like',
  'fs.fsyncSync': 'await fsync, or sync() of a file handle, since only that can take time',
  'fs.fdatasyncSync': 'await fdatasync, or datasync() of a file handle, since only that can take time',
  'fs.watch': 'read the file again, by a timer',
  'fs.watchFile': 'read the file again, by a timer',
  'fs.promises.watch': 'read the file again, by a timer',
  tty: 'write to process.stdout',
  worker_threads: 'do that work in the process itself, or leave it out where NODE_ENV is test',
};

/**
 * Creates a replacement for a built-in module that is not simulated. Programs can require it, refer to its
 * functions and extend its classes. Calling or constructing any of them throws an error that says what to use
 * instead.
 */
export function createUnsupportedModule(name: string, onUse: (error: Error) => void): object {
  const [root = name] = name.split('/');
  const defaultAdvice = ALTERNATIVES[root] ?? 'leave it out where NODE_ENV is test';
  const createPart = (path: string): object => {
    const refuse = (): never => {
      const error = new Error(`${path} is not simulated: ${ALTERNATIVES[path] ?? defaultAdvice}`);
      onUse(error);
      throw error;
    };
    const parts = new Map<string, object>();
    const get = (target: object, key: string | symbol): unknown => {
      if (typeof key === 'symbol' || key === 'prototype') return Reflect.get(target, key);
      if (key === 'then' || key === '__esModule' || key === 'default') return undefined;
      const part = parts.get(key) ?? createPart(`${path}.${key}`);
      parts.set(key, part);
      return part;
    };
    return createStandIn({ get, use: refuse });
  };
  return createPart(name);
}

/**
 * A module with all names of the real one: the simulated functions, and for all others placeholders that throw
 * when they are used. A placeholder is created when it is first accessed.
 */
export function withUnsupported(
  module: object,
  simulated: object,
  unsupported: object,
): Readonly<Record<string, unknown>> {
  const complete = { ...simulated };
  for (const name of Object.keys(module).filter((functionName) => !Object.hasOwn(simulated, functionName)))
    Object.defineProperty(complete, name, {
      configurable: true,
      enumerable: true,
      get: () => Reflect.get(unsupported, name),
      // Some packages replace functions of the module.
      set: (value: unknown) => Object.defineProperty(complete, name, { value, writable: true }),
    });
  return complete;
}
