import type { NodeContext, Protocol, ProtocolClass } from '../../scenario/protocol.ts';
import type { NodeSettings, ProtocolProgram } from '../../scenario/protocol-program.ts';
import { CustomProtocolError } from '../sandbox/custom-protocol-error.ts';
import { createGlobals, type Globals, type SimulatedEnvironment } from '../sandbox/globals/create-globals.ts';
import { EventLoop } from '../sandbox/globals/event-loop.ts';
import type { Realm } from '../sandbox/globals/realm.ts';
import { createStandInModule, createTolerantModule } from './stand-in-module.ts';
import { startProtocol } from './start-protocol.ts';

/** A custom protocol's files, bundled into a function. Each call evaluates them afresh in `scope`. */
export type Bundle = (scope: Scope) => void;

/** Real modules and globals that are deterministic, so nodes can use them as they are. */
export interface RealEnvironment {
  readonly globals: Globals;
  /** Keyed by name without the `node:` prefix. */
  readonly modules: Globals;
}

/** The global scope of one evaluation of a bundle. */
interface Scope extends Globals {
  readonly module: { readonly exports: unknown };
  /** What compiled code calls in place of esbuild's helpers for async generators. */
  readonly helpers: SimulatedEnvironment['helpers'];
  readonly require: Require;
}

interface Require {
  (name: string): unknown;
  /** Like `require`, but for a protocol in a test file: see `stand-in-module.ts`. Called by bundled code. */
  readonly orPlaceholder: (name: string) => unknown;
}

export interface BundledProgram extends Omit<ProtocolProgram, 'locateError'> {
  /** Evaluates the bundle outside of a run, and returns its exports. */
  readonly readExports: () => unknown;
}

/** Splits `replica.ts#Replica` into a file and an export name. The name defaults to `default`. */
export function parseProtocolName(protocol: string): { readonly file: string; readonly name: string } {
  const [, file = protocol, name = 'default'] = /^(.*)#([^#/\\]+)$/.exec(protocol) ?? [];
  return { file, name };
}

/** Returns the named export. A CommonJS file's `module.exports` function counts as the default export. */
export function getProtocol(exports: unknown, name: string): unknown {
  return name === 'default' && typeof exports === 'function' ? exports : (exports as Globals)[name];
}

export function getSettings(exports: unknown): NodeSettings {
  const { settings } = exports as Globals;
  return typeof settings === 'object' && settings !== null ? (settings as NodeSettings) : {};
}

/**
 * Wraps a bundled custom protocol so that the simulator can run it. Each node gets its own evaluation of the
 * bundle, and the clock, randomness and promises are those of the node that is currently running.
 * @param exportName the export that holds the protocol
 * @param realm the built-ins of the JavaScript context that runs the bundle
 * @param real modules and globals that are not simulated
 */
export function createProgram(
  bundle: Bundle,
  exportName: string,
  realm: Realm,
  real: RealEnvironment = { globals: {}, modules: {} },
): BundledProgram {
  const loop = new EventLoop();
  const simulated = createGlobals(loop, realm);
  const { promise, globals } = simulated;
  const environment = { ...simulated, modules: mergeModules(real.modules, simulated.modules) };
  // Built once rather than per node, since this costs as much as starting a small protocol.
  const globalPrototype = Object.create(
    realm,
    Object.getOwnPropertyDescriptors({ ...real.globals, ...globals }),
  );
  let isLoading = false;
  const evaluate = (settings: NodeSettings = {}): unknown => {
    const scope = createScope(environment, globalPrototype, () => isLoading);
    // The bundle assigns to it: see `exposeSettings`.
    Object.defineProperty(scope.module, 'settings', {
      set: (defaults) => Object.assign(defaults ?? {}, settings),
    });
    isLoading = true;
    try {
      bundle(scope);
    } finally {
      isLoading = false;
    }
    return scope.module.exports;
  };
  return {
    readExports: evaluate,
    start: (node, settings) => {
      const exports = evaluate(settings);
      Object.assign(getSettings(exports), settings);
      return startProtocol(
        getProtocol(exports, exportName) as Protocol | ProtocolClass,
        adaptContext(node, promise, loop, realm),
      );
    },
    runStep: (node, callback) => {
      loop.node = node;
      try {
        callback();
      } catch (error) {
        // Discard the jobs of the failed step, or they would run in the step of the next node.
        loop.clear();
        throw error;
      }
      loop.run();
    },
    parseJson: (text) => realm.JSON.parse(text),
  };
}

/** Adds the promise-returning forms of `sleep` and `save`, and copies arrays into the protocol's realm. */
function adaptContext(
  node: NodeContext,
  promiseClass: SimulatedEnvironment['promise'],
  loop: EventLoop,
  realm: Realm,
): NodeContext {
  return {
    ...node,
    nodes: realm.Array.from(node.nodes),
    saved: realm.Array.from(node.saved),
    sleep: (ticks) =>
      new promiseClass((resolve) => loop.node.startTimer('sleep', ticks, resolve)) as PromiseLike<void>,
    save: (entry: unknown, onDurable?: () => void) =>
      (onDurable === undefined
        ? new promiseClass((resolve) => node.save(entry, resolve))
        : node.save(entry, onDurable)) as PromiseLike<void>,
  };
}

/** Merges the module tables. For a module that is in both, simulated exports override real ones. */
function mergeModules(real: Globals, simulated: Globals): Globals {
  const commonNames = Object.keys(simulated).filter((name) => typeof real[name] === 'object');
  const mergedModules = commonNames.map((name) => [
    name,
    { ...(real[name] as object), ...(simulated[name] as object) },
  ]);
  return { ...real, ...simulated, ...Object.fromEntries(mergedModules) };
}

/** Globals that programs sometimes modify, such as `console.log` or `process.env`. */
const MUTABLE_GLOBALS = ['console', 'crypto', 'performance', 'process'] as const;

/**
 * Creates the scope for one evaluation of a bundle. Mutable globals are copied, so that nodes share no state.
 * @param globalPrototype the prototype for `globalThis`
 * @param isLoading returns whether the bundle's top-level code is still running
 */
export function createScope(
  { globals, modules, helpers }: Omit<SimulatedEnvironment, 'promise'>,
  globalPrototype: object,
  isLoading = () => true,
): Scope {
  const module = { exports: {} };
  const findModule = (name: string): unknown => modules[name.replace(/^node:/, '')];
  const require = (name: string): unknown => {
    const foundModule = findModule(name);
    if (foundModule === undefined) throw new CustomProtocolError(`${name} is not for nodes`);
    return foundModule;
  };
  const orPlaceholder = (name: string): unknown => {
    const foundModule = findModule(name);
    // A missing module becomes a stand-in. One that exists is wrapped to tolerate stand-ins as arguments.
    return typeof foundModule === 'object' && foundModule !== null
      ? createTolerantModule(foundModule, name, isLoading)
      : (foundModule ?? createStandInModule(name, isLoading));
  };
  const globalObject = Object.create(globalPrototype);
  for (const name of MUTABLE_GLOBALS) globalObject[name] = { ...(globals[name] as object) };
  globalObject.process.env = { ...globalObject.process.env };
  // The methods of `Math` are not enumerable, so inherit them instead of copying.
  globalObject.Math = Object.create(globals['Math'] as object);
  globalObject.globalThis = globalObject;
  globalObject.global = globalObject;
  return {
    ...globals,
    ...globalObject,
    helpers,
    module,
    exports: module.exports,
    require: Object.assign(require, { orPlaceholder }),
  };
}
