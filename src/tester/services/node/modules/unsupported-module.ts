import { createStandIn } from '../../../../systems/sandbox/globals/stand-in.ts';
import { suggestCommand } from '../process/load-advice.ts';
import type { ServiceProcess } from '../process/service-process.ts';

/** The advice to include in the error message, by module or function. */
const ALTERNATIVES: Readonly<Record<string, string>> = {
  'crypto.subtle': 'use the functions of node:crypto, such as createHmac',
  child_process: 'run the other program as a service of its own',
  cluster: 'give the service more hosts',
  fs: 'use readFile, writeFile, open and the like',
  'fs.watch': 'read the file again, by a timer',
  'fs.watchFile': 'read the file again, by a timer',
  'fs.promises.watch': 'read the file again, by a timer',
  'module.createRequire': 'use import, which also loads CommonJS packages and JSON',
  sqlite: 'keep the data in a service with `command: node FILE`',
  tty: 'write to process.stdout',
  'util.debounce': 'use setTimeout',
  'util.throttle': 'use setTimeout',
  worker_threads: 'do that work in the process itself, or leave it out where NODE_ENV is test',
  zlib: 'use ZipBuffer, with the functions of node:fs',
};

/**
 * Creates a stub for a built-in module that is not simulated. Services can require it, access any member and
 * extend its classes. Calling or constructing a member traces and throws an error that suggests an
 * alternative.
 */
export function createUnsupportedModule(name: string, process: ServiceProcess): object {
  const [moduleName = name] = name.split('/');
  const command = moduleName === 'sqlite' ? suggestCommand(process.plan) : undefined;
  const defaultAdvice =
    command === undefined
      ? (ALTERNATIVES[moduleName] ?? 'leave it out where NODE_ENV is test')
      : `use ${command}`;
  const createStub = (path: string): object => {
    const throwUnsupported = (): never => {
      throw process.refuse(`${path} is not simulated: ${ALTERNATIVES[path] ?? defaultAdvice}`);
    };
    const members = new Map<string, object>();
    const get = (target: object, key: string | symbol): unknown => {
      // The language reads these itself, for example in `class X extends stub`, and needs the real values.
      if (typeof key === 'symbol' || key === 'prototype') return Reflect.get(target, key);
      // With a `then`, `await` would take the stub for a promise and call it. With the other two, bundlers
      // would take it for an ES module.
      if (key === 'then' || key === '__esModule' || key === 'default') return undefined;
      return members.getOrInsertComputed(key, () => createStub(`${path}.${key}`));
    };
    return createStandIn({ get, use: throwUnsupported });
  };
  return createStub(name);
}

/** Returns a module with the same exports as `realModule`. Those not in `supported` throw when used. */
export function restrict<Supported extends object>(
  process: ServiceProcess,
  name: string,
  realModule: object,
  supported: Supported,
): Supported {
  return withUnsupported(realModule, supported, createUnsupportedModule(name, process)) as Supported;
}

/**
 * Returns a module with all export names of `realModule`. Those missing from `simulated` are looked up lazily
 * in `unsupported`, a stub from `createUnsupportedModule`.
 */
export function withUnsupported(
  realModule: object,
  simulated: object,
  unsupported: object,
): Readonly<Record<string, unknown>> {
  const result = { ...simulated };
  const missingNames = Object.keys(realModule).filter((name) => !Object.hasOwn(simulated, name));
  for (const name of missingNames)
    Object.defineProperty(result, name, {
      configurable: true,
      enumerable: true,
      get: () => Reflect.get(unsupported, name),
      // Some packages monkey-patch the module.
      set: (value: unknown) => Object.defineProperty(result, name, { value, writable: true }),
    });
  return result;
}
