/** Modules that are Node's own, except for the functions that would see the process of the simulator. */
import { posix } from 'node:path';
import tty from 'node:tty';
import url from 'node:url';
import util from 'node:util';
import v8 from 'node:v8';
import workerThreads from 'node:worker_threads';
import { WORKING_DIRECTORY } from '../fs/host-files.ts';
import { MEMORY_USAGE } from '../process/process-object.ts';
import type { ModuleContext } from './module-context.ts';
import { createUnsupportedModule, withUnsupported } from './unsupported-module.ts';

/** Unit: bytes. */
const HEAP_LIMIT = 2e9;

/** A module with the names of a real one, in which all but the supported functions refuse to be used. */
function restrict({ process }: ModuleContext, name: string, real: object, supported: object): object {
  const unsupported = createUnsupportedModule(name, ({ message }) => process.note(message));
  return withUnsupported(real, supported, unsupported);
}

/** A service has no terminal. */
export function createTty(context: ModuleContext): object {
  return restrict(context, 'tty', tty, { isatty: () => false });
}

/** A service has only its main thread. */
export function createWorkerThreads(context: ModuleContext): object {
  return restrict(context, 'worker_threads', workerThreads, {
    isMainThread: true,
    parentPort: null,
    threadId: 0,
    workerData: null,
    getEnvironmentData: () => undefined,
    markAsUncloneable: () => {},
    markAsUntransferable: () => {},
  });
}

/** The heap of a service has a constant size. */
export function createV8(context: ModuleContext): object {
  const { serialize, deserialize, Serializer, Deserializer, DefaultSerializer, DefaultDeserializer } = v8;
  return restrict(context, 'v8', v8, {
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
      total_available_size: HEAP_LIMIT - MEMORY_USAGE.heapUsed,
      used_heap_size: MEMORY_USAGE.heapUsed,
      heap_size_limit: HEAP_LIMIT,
      external_memory: MEMORY_USAGE.external,
    }),
  });
}

/** Relative paths start at the working directory of the service. */
export function createUrl(): object {
  const pathToFileURL = (path: string): URL =>
    url.pathToFileURL(posix.isAbsolute(path) ? path : posix.join(WORKING_DIRECTORY, path));
  return { ...url, pathToFileURL };
}

/** Arguments, environment and output are those of the service. */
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
  const deprecate = (deprecated: (...args: unknown[]) => unknown, message: string) => {
    let hasWarned = false;
    const warn = (): void => {
      if (!hasWarned) getProcess().emitWarning(message);
      hasWarned = true;
    };
    return new Proxy(deprecated, {
      apply: (...args) => {
        warn();
        return Reflect.apply(...args);
      },
      construct: (...args) => {
        warn();
        return Reflect.construct(...args);
      },
    });
  };
  return {
    ...util,
    debug: debuglog,
    debuglog,
    deprecate,
    log: (...args: unknown[]) => process.note(util.format(...args)),
    parseArgs: (config?: util.ParseArgsConfig) =>
      util.parseArgs({ ...config, args: config?.args ?? getProcess().argv.slice(2) }),
    // Without a terminal, a text has styles only if the caller insists.
    styleText: (...args: Parameters<typeof util.styleText>) =>
      args[2]?.validateStream === false ? util.styleText(...args) : args[1],
  };
}
