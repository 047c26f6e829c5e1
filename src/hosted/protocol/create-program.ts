import type { NodeContext, Protocol, ProtocolClass } from '../../scenario/protocol.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import type { Globals, SimulatedEnvironment } from '../globals/create-globals.ts';
import { createGlobals } from '../globals/create-globals.ts';
import { EventLoop } from '../globals/event-loop.ts';
import type { Realm } from '../globals/realm.ts';
import { CustomProtocolError } from './custom-protocol-error.ts';
import { createStandInModule, createTolerantModule } from './stand-in-module.ts';
import { startProtocol } from './start-protocol.ts';

/**
 * The files of a protocol as one function, which evaluates all of them again on each call. `scope` contains
 * their globals.
 */
export type Bundle = (scope: Scope) => void;

/** Modules and globals of the real environment that nodes can use unchanged. */
export interface RealEnvironment {
  readonly globals: Globals;
  /** By name, without the prefix `node:`. */
  readonly modules: Globals;
}

/** The globals of the files. */
interface Scope extends Globals {
  readonly module: { readonly exports: unknown };
  readonly helpers: SimulatedEnvironment['helpers'];
  readonly require: Require;
}

interface Require {
  (name: string): unknown;
  /** For test files: returns a stand-in if nodes do not have the module. */
  readonly orPlaceholder: (name: string) => unknown;
}

export interface BundledProgram extends Omit<ProtocolProgram, 'locateError'> {
  /** Loads the files to read their exports before a run. */
  readonly readExports: () => unknown;
}

/**
 * Splits the name of a protocol in a scenario, such as `replica.ts` or `replica.ts#Replica`, into file and
 * export.
 */
export function parseProtocolName(protocol: string): { readonly file: string; readonly name: string } {
  const [, file = protocol, name = 'default'] = /^(.*)#([^#/\\]+)$/.exec(protocol) ?? [];
  return { file, name };
}

/** The export with this name. CommonJS files can export a single function instead. */
export function getProtocol(exports: unknown, name: string): unknown {
  return name === 'default' && typeof exports === 'function' ? exports : (exports as Globals)[name];
}

/**
 * Creates a program whose time, random numbers and promises belong to the node that executes a step.
 * @param name name of the protocol among the exports
 * @param realm the built-ins of the realm in which the bundle runs
 * @param shared modules and globals that are not simulated
 */
export function createProgram(
  bundle: Bundle,
  name: string,
  realm: Realm,
  shared: RealEnvironment = { globals: {}, modules: {} },
): BundledProgram {
  const loop = new EventLoop();
  const virtual = createGlobals(loop, realm);
  const { promise, globals } = virtual;
  const parts = { ...virtual, modules: mergeModules(shared.modules, virtual.modules) };
  // Created only once, since this takes as long as the start of a small protocol.
  const globalPrototype = Object.create(
    realm,
    Object.getOwnPropertyDescriptors({ ...shared.globals, ...globals }),
  );
  let isLoading = false;
  const evaluate = (): unknown => {
    const scope = createScope(parts, globalPrototype, () => isLoading);
    isLoading = true;
    try {
      bundle(scope);
    } finally {
      isLoading = false;
    }
    return scope.module.exports;
  };
  const withPromises = (node: NodeContext): NodeContext => ({
    ...node,
    nodes: realm.Array.from(node.nodes),
    saved: realm.Array.from(node.saved),
    sleep: (ticks) => new promise((wake) => loop.node.startTimer('sleep', ticks, wake)) as PromiseLike<void>,
    save: (entry: unknown, then?: () => void) =>
      (then === undefined
        ? new promise((wake) => node.save(entry, wake))
        : node.save(entry, then)) as PromiseLike<void>,
  });
  return {
    readExports: evaluate,
    start: (node) =>
      startProtocol(getProtocol(evaluate(), name) as Protocol | ProtocolClass, withPromises(node)),
    runStep: (node, callback) => {
      loop.node = node;
      try {
        callback();
      } catch (error) {
        loop.clear();
        throw error;
      }
      loop.run();
    },
    parseJson: (text) => realm.JSON.parse(text),
  };
}

/** If a module has a simulated and a real part, the simulated part takes precedence. */
function mergeModules(shared: Globals, virtual: Globals): Globals {
  const sharedNames = Object.keys(virtual).filter((name) => typeof shared[name] === 'object');
  const mergedModules = sharedNames.map((name) => [
    name,
    { ...(shared[name] as object), ...(virtual[name] as object) },
  ]);
  return { ...shared, ...virtual, ...Object.fromEntries(mergedModules) };
}

/** Globals that programs sometimes modify, such as `console.log` or `process.env`. */
const MUTABLE_GLOBALS = ['console', 'crypto', 'performance', 'process'] as const;

/**
 * Each evaluation gets its own objects, so that nodes share none.
 * @param globalPrototype prototype of `globalThis`
 * @param isLoading whether the files are being evaluated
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
    return typeof foundModule === 'object' && foundModule !== null
      ? createTolerantModule(foundModule, name, isLoading)
      : (foundModule ?? createStandInModule(name, isLoading));
  };
  const ownGlobals = Object.create(globalPrototype);
  for (const name of MUTABLE_GLOBALS) ownGlobals[name] = { ...(globals[name] as object) };
  ownGlobals.process.env = { ...ownGlobals.process.env };
  ownGlobals.Math = Object.create(globals['Math'] as object);
  ownGlobals.globalThis = ownGlobals;
  ownGlobals.global = ownGlobals;
  return {
    ...globals,
    ...ownGlobals,
    helpers,
    module,
    exports: module.exports,
    require: Object.assign(require, { orPlaceholder }),
  };
}
