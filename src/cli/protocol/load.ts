/**
 * Loads a bundled custom protocol into a sandbox (a `node:vm` context, or "realm") where it behaves
 * deterministically.
 */
import { SourceMap } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createContext, Script } from 'node:vm';
import type { Realm } from '../../hosted/globals/realm.ts';
import type { Bundle, BundledProgram } from '../../hosted/protocol/create-program.ts';
import { createProgram, getProtocol, parseProtocolName } from '../../hosted/protocol/create-program.ts';
import type { ProtocolProgram } from '../../scenario/protocol-program.ts';
import { badInput } from '../user-error.ts';
import { SOURCE_MAP_PREFIX } from './bundle.ts';
import { findAssertions } from './find-assertions.ts';
import { SHARED_PARTS } from './node-modules.ts';
import { endsInTime, findBusyPlace } from './watchdog.ts';

/**
 * Suffix of a bundle's file name, which identifies its stack frames. The name starts with the protocol's
 * path, because debuggers look for source maps there.
 */
const BUNDLE_SUFFIX = '.protocol-bundle';

/** Classes whose `instanceof` must also accept objects from the host realm, such as `assert` errors. */
const INSTANCEOF_CLASSES = [Object, Function, Array, Error, TypeError, RangeError, SyntaxError];

/** Removes machine-dependent features from the realm it runs in, and returns that realm's global object. */
type Seal = (hostSymbol: SymbolConstructor, hostClasses: readonly unknown[]) => Realm;

/** The source of a `Seal`. It is a string because the function has to be compiled inside the new realm. */
const SEAL_SOURCE = `(hostSymbol, hostClasses) => {
  // Replaces methods whose results depend on the language settings of the machine.
  for (const { prototype } of [String, Number, Array, BigInt])
    for (const name of Object.getOwnPropertyNames(prototype).filter((name) => /locale/i.test(name)))
      prototype[name] = () => {
        const alternative = name === 'localeCompare' ? '< and > compare alike everywhere' : 'String(value) is alike everywhere';
        throw new Error(name + ' is not for nodes, it depends on the machine: ' + alternative);
      };
  // Its promise would be a real one, which the simulator does not control.
  delete Array.fromAsync;
  // Node adds these symbols only to its own realm if the language lacks them.
  for (const name of ['dispose', 'asyncDispose'])
    if (Symbol[name] === undefined) Object.defineProperty(Symbol, name, { value: hostSymbol[name] });
  const isInstance = Function.prototype[Symbol.hasInstance];
  for (const hostClass of hostClasses) {
    const ownClass = globalThis[hostClass.name];
    Object.defineProperty(ownClass, Symbol.hasInstance, {
      value(object) {
        return isInstance.call(this, object) || (this === ownClass && isInstance.call(hostClass, object));
      },
    });
  }
  return globalThis;
}`;

/**
 * Loads a bundled protocol into a realm with no access to real time, real randomness or state shared between
 * nodes.
 * @param protocol the scenario's `protocol` field
 * @throws UserError if the bundle throws while loading, or does not export the protocol
 */
export function loadProgram(bundle: string, protocol: string): ProtocolProgram {
  const { file, name } = parseProtocolName(protocol);
  const { readExports, ...program } = openBundle(bundle, name);
  const exports = evaluateExports(readExports, file, program.locateError);
  if (typeof getProtocol(exports, name) === 'function') return program;
  throw badInput(
    name === 'default'
      ? `${file} exports no function by default; it takes: export default (node) => ({ … })`
      : `${file} exports no function or class ${name}`,
  );
}

/** Compiles a bundle in a new realm, without checking that it exports the protocol `name`. */
export function openBundle(
  bundle: string,
  name: string,
): ProtocolProgram & Pick<BundledProgram, 'readExports'> {
  const context = createContext(
    { ...SHARED_PARTS.globals },
    // Code from `eval` or `new Function` could bypass the simulated globals, which the bundle only shadows.
    { codeGeneration: { strings: false, wasm: false } },
  );
  const seal = new Script(SEAL_SOURCE, { filename: 'seal' }).runInContext(context) as Seal;
  const realm = seal(Symbol, INSTANCEOF_CLASSES);
  const [, encodedMap = ''] = bundle.split(SOURCE_MAP_PREFIX);
  const map = JSON.parse(Buffer.from(encodedMap, 'base64').toString()) as SourceMap['payload'];
  // esbuild lists the entry file last.
  const filename = `${map.sources.at(-1)}${BUNDLE_SUFFIX}`;
  const evaluate = new Script(bundle, { filename }).runInContext(context) as Bundle;
  const sourceMap = new SourceMap(map);
  const locateError = (error: unknown): string => findSourcePosition(error, sourceMap);
  return {
    ...createProgram(evaluate, name, realm, SHARED_PARTS),
    locateError,
    ...findAssertions(bundle),
    runWithTimeLimit: endsInTime,
    locateEndlessLoop: (play) => {
      const stack = findBusyPlace(filename, play);
      return stack === undefined ? undefined : locateError({ stack });
    },
  };
}

/**
 * Evaluates the protocol's module.
 * @throws UserError with the source position if its top-level code throws
 */
function evaluateExports(
  readExports: () => unknown,
  file: string,
  locateError: (error: unknown) => string,
): unknown {
  try {
    return readExports();
  } catch (error) {
    const { message = String(error) } = (error ?? {}) as Partial<Error>;
    const position = locateError(error);
    throw badInput(`${position === '' ? file : position}: ${message}`);
  }
}

/**
 * Returns the source position of the innermost stack frame inside the bundle, or '' if there is none. Frames
 * above it belong to the simulator.
 */
function findSourcePosition(error: unknown, sourceMap: SourceMap): string {
  const { stack = '' } = (error ?? {}) as Partial<Error>;
  for (const [, line, column] of `${stack}`.matchAll(/\.protocol-bundle:(\d+):(\d+)/g)) {
    // Source maps are 0-based, stack traces 1-based.
    const entry = sourceMap.findEntry(Number(line) - 1, Number(column) - 1);
    if ('originalSource' in entry)
      return `${relative('', fileURLToPath(entry.originalSource))}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
  return '';
}
