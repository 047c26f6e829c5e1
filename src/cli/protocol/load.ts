/** Loads the bundle of a custom protocol into a sandbox (a realm of `node:vm`), in which it is deterministic. */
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
 * The end of a bundle's file name, which also appears in stacks. It starts with the path of the protocol's
 * file, since debuggers look for source maps there.
 */
const BUNDLE_ENDING = '.protocol-bundle';

/** Classes that are used with `instanceof`, for errors of `assert` and objects that the simulator creates. */
const INSTANCEOF_CLASSES = [Object, Function, Array, Error, TypeError, RangeError, SyntaxError];

/** Removes what depends on the machine from the realm that it runs in. */
type Seal = (hostSymbol: SymbolConstructor, hostClasses: readonly unknown[]) => Realm;

/** Source of a `Seal`, since the function must be created in the new realm. */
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
 * Loads a bundled protocol in a realm without access to real time, randomness and objects shared by nodes.
 * @param protocol as in the scenario
 * @throws UserError if the bundle does not export the protocol
 */
export function loadProgram(bundle: string, protocol: string): ProtocolProgram {
  const { file, name } = parseProtocolName(protocol);
  const { readExports, ...program } = openBundle(bundle, name);
  if (typeof getProtocol(evaluateExports(readExports, file, program.locateError), name) === 'function')
    return program;
  throw badInput(
    name === 'default'
      ? `${file} exports no function by default; it takes: export default (node) => ({ … })`
      : `${file} exports no function or class ${name}`,
  );
}

/** @param name name of the protocol among the exports */
export function openBundle(
  bundle: string,
  name: string,
): ProtocolProgram & Pick<BundledProgram, 'readExports'> {
  const context = createContext(
    { ...SHARED_PARTS.globals },
    { codeGeneration: { strings: false, wasm: false } },
  );
  const seal = new Script(SEAL_SOURCE, { filename: 'seal' }).runInContext(context) as Seal;
  const realm = seal(Symbol, INSTANCEOF_CLASSES);
  const [, encoded = ''] = bundle.split(SOURCE_MAP_PREFIX);
  const map = JSON.parse(Buffer.from(encoded, 'base64').toString()) as SourceMap['payload'];
  const filename = `${map.sources.at(-1)}${BUNDLE_ENDING}`;
  const evaluate = new Script(bundle, { filename }).runInContext(context) as Bundle;
  const sourceMap = new SourceMap(map);
  const locateError = (error: unknown): string => findPlace(error, sourceMap);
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

/** Evaluates the file of a protocol, which may throw an error meanwhile. @throws UserError */
function evaluateExports(
  readExports: () => unknown,
  file: string,
  locateError: (error: unknown) => string,
): unknown {
  try {
    return readExports();
  } catch (error) {
    const { message = String(error) } = (error ?? {}) as Partial<Error>;
    const place = locateError(error);
    throw badInput(`${place === '' ? file : place}: ${message}`);
  }
}

/**
 * The innermost position of a stack in the files of the protocol. Positions above it belong to the simulator,
 * which may have thrown the error.
 */
function findPlace(error: unknown, sourceMap: SourceMap): string {
  const { stack = '' } = (error ?? {}) as Partial<Error>;
  for (const [, line, column] of `${stack}`.matchAll(/\.protocol-bundle:(\d+):(\d+)/g)) {
    // Source maps count lines and columns from 0, stacks from 1.
    const entry = sourceMap.findEntry(Number(line) - 1, Number(column) - 1);
    if ('originalSource' in entry)
      return `${relative('', fileURLToPath(entry.originalSource))}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
  }
  return '';
}
