/** Built-in modules for services that are Node's own, minus the parts that would expose the real process. */
import { posix } from 'node:path';
import tty from 'node:tty';
import url from 'node:url';
import util from 'node:util';
import v8 from 'node:v8';
import workerThreads from 'node:worker_threads';
import { withoutRealTimers } from '../../../../base/os/real-timers.ts';
import { MEMORY_USAGE } from '../process/process-object.ts';
import type { ModuleContext } from './module-context.ts';
import { pickPure } from './pure-names.ts';
import { createUnsupportedModule, restrict } from './unsupported-module.ts';

const HEAP_LIMIT_BYTES = 2e9;

/** Creates `tty`. A service never has a terminal. */
export function createTty({ process }: ModuleContext): object {
  return restrict(process, 'tty', tty, { isatty: () => false });
}

/** Creates `worker_threads`. A service has only its main thread. */
export function createWorkerThreads({ process }: ModuleContext): object {
  return restrict(process, 'worker_threads', workerThreads, {
    isMainThread: true,
    parentPort: null,
    threadId: 0,
    workerData: null,
    getEnvironmentData: () => undefined,
    markAsUncloneable: () => {},
    markAsUntransferable: () => {},
  });
}

/** Creates `v8`, with real serialization and constant heap statistics. */
export function createV8({ process }: ModuleContext): object {
  const { serialize, deserialize, Serializer, Deserializer, DefaultSerializer, DefaultDeserializer } = v8;
  return restrict(process, 'v8', v8, {
    serialize,
    deserialize,
    Serializer,
    Deserializer,
    DefaultSerializer,
    DefaultDeserializer,
    startupSnapshot: { isBuildingSnapshot: () => false },
    setFlagsFromString: () => {},
    getHeapSpaceStatistics: () => [],
    getHeapStatistics: () => ({
      total_heap_size: MEMORY_USAGE.heapTotal,
      total_physical_size: MEMORY_USAGE.heapTotal,
      total_available_size: HEAP_LIMIT_BYTES - MEMORY_USAGE.heapUsed,
      used_heap_size: MEMORY_USAGE.heapUsed,
      heap_size_limit: HEAP_LIMIT_BYTES,
      external_memory: MEMORY_USAGE.external,
    }),
  });
}

/** Creates `url`, resolving relative paths against the service's working directory. */
export function createUrl({ process }: ModuleContext): object {
  const pathToFileURL = (path: string): URL =>
    url.pathToFileURL(posix.isAbsolute(path) ? path : posix.join(process.workingDirectory, path));
  return restrict(process, 'url', url, { ...pickPure('url', url), pathToFileURL });
}

/** Creates `util`, using the service's arguments, environment and output. */
export function createUtil({ process, requireBuiltin }: ModuleContext): object {
  const getProcess = () => requireBuiltin('process') as NodeJS.Process;
  const debuglog = (section: string) => {
    const sections = getProcess().env['NODE_DEBUG']?.toLowerCase().split(',') ?? [];
    const enabled = sections.includes(section.toLowerCase()) || sections.includes('*');
    const log = (...args: unknown[]): void => {
      if (enabled) process.note(`${section.toUpperCase()} ${getProcess().pid}: ${util.format(...args)}`);
    };
    return Object.assign(log, { enabled });
  };
  // These use the real timers, so they work only until a call has to wait. Early releases of Node 26 lack them.
  const limiters = ['debounce', 'throttle']
    .filter((name) => name in util)
    .map((name) => {
      const apply = (limited: AnyFunction, self: unknown, args: unknown[]): unknown => {
        const { result, hasTimer } = withoutRealTimers(() => Reflect.apply(limited, self, args));
        return hasTimer ? Reflect.get(createUnsupportedModule('util', process), name)() : result;
      };
      return [name, (...args: unknown[]) => new Proxy(Reflect.get(util, name)(...args), { apply })];
    });
  return restrict(process, 'util', util, {
    ...pickPure('util', util),
    ...Object.fromEntries(limiters),
    debug: debuglog,
    debuglog,
    deprecate: (deprecated: AnyFunction, message: string) =>
      onFirstUse(deprecated, () => getProcess().emitWarning(message)),
    parseArgs: (config?: util.ParseArgsConfig) =>
      util.parseArgs({ ...config, args: config?.args ?? getProcess().argv.slice(2) }),
    // There is no terminal, so styles apply only with `validateStream: false`.
    styleText: (...args: Parameters<typeof util.styleText>) => {
      const [, text, options] = args;
      return options?.validateStream === false ? util.styleText(...args) : text;
    },
  });
}

type AnyFunction = (...args: unknown[]) => unknown;

/** Wraps a function or class so that `callback` runs when it is first called or constructed. */
function onFirstUse(target: AnyFunction, callback: () => void): AnyFunction {
  let wasUsed = false;
  const recordUse = (): void => {
    if (!wasUsed) callback();
    wasUsed = true;
  };
  return new Proxy(target, {
    apply: (...args) => {
      recordUse();
      return Reflect.apply(...args);
    },
    construct: (...args) => {
      recordUse();
      return Reflect.construct(...args);
    },
  });
}
