import { readFileSync } from 'node:fs';
import type Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
import { attempt } from '../base/lib/attempt.ts';
import { bundleProtocol } from '../systems/protocol/load/bundle.ts';
import { seemsToExport } from '../systems/protocol/load/entry.ts';
import { loadProgram, openBundle } from '../systems/protocol/load/load.ts';
import type { ProtocolClass, ProtocolFunction } from './scenario.ts';

/** A custom protocol that was traced back to its source file, so that it can be loaded in another process. */
export interface BundledProtocol {
  readonly file: string;
  /** The name under which the bundle exports it. */
  readonly name: string;
  /** The file bundled with all of its imports, as JavaScript source. */
  readonly bundle: string;
}

const require = createRequire(import.meta.url);
const bundlesByDefinition = new WeakMap<object, BundledProtocol | undefined>();

/**
 * Finds the file that defines a protocol function or class, and bundles it, so that each simulated node can
 * load its own copy. Returns `undefined` if the protocol is synchronous and not exported, or if the file
 * cannot be loaded in a simulated node. The caller then runs the function in the test's process.
 */
export function findAndBundleProtocol(
  definition: ProtocolFunction | ProtocolClass,
): BundledProtocol | undefined {
  return bundlesByDefinition.getOrInsertComputed(definition, () => bundleDefiningFile(definition));
}

function bundleDefiningFile(definition: ProtocolFunction | ProtocolClass): BundledProtocol | undefined {
  const { file, loaded } = inspectDefinition(definition);
  if (file === undefined) return undefined;
  try {
    const sourceCode = readFileSync(file, 'utf8');
    const isExported = definition.name !== '' && seemsToExport(sourceCode, definition.name);
    // What a factory has made has no name of its own, and another file may export it.
    const made = findExport(
      definition,
      loaded.filter((other) => !isExported || other === file),
    );
    if (made !== undefined) {
      const bundle = bundleProtocol(made.file, basename(made.file));
      // Throws if the file cannot be loaded in a node.
      openBundle(bundle, 'default').readExports();
      return { ...made, bundle };
    }
    if (definition.name === '') return undefined;
    // A synchronous protocol that is not exported can run in the test's process. An async protocol needs
    // simulated promises, so it has to be bundled even if it is not exported.
    if (!isExported)
      return looksAsync(definition) ? bundleDeclaration(file, sourceCode, definition.name) : undefined;
    const bundle = bundleProtocol(file, basename(file));
    // Evaluates the module to list its exports. No protocol is started, so the name `default` is unused.
    const exports = Object.entries(openBundle(bundle, 'default').readExports() as object);
    const name = exports.find(
      ([, exported]) => typeof exported === 'function' && exported.name === definition.name,
    )?.[0];
    return name === undefined ? undefined : { file, name, bundle };
  } catch {
    // The file cannot be loaded on its own, for example because it needs its test runner. Fall back to
    // calling the function directly, which reports its own error if that fails too.
    return undefined;
  }
}

/** Finds an export by identity. Only modules that Node has loaded are asked, so that no code of the user runs twice. */
function findExport(
  definition: object,
  files: readonly string[],
): Omit<BundledProtocol, 'bundle'> | undefined {
  for (const file of files) {
    // A module that is still being evaluated, as the test's own may be, cannot be required.
    const name = attempt(() => {
      const exports = require(file);
      return exports === definition
        ? 'default'
        : Object.keys(exports).find((key) => exports[key] === definition);
    });
    if (name !== undefined) return { file, name };
  }
  return undefined;
}

/** Bundles a protocol that a test file declares at its top level but does not export, without the tests. */
function bundleDeclaration(file: string, sourceCode: string, name: string): BundledProtocol | undefined {
  // With several declarations of that name, the one at the top level may not be the function that was passed.
  if (countDeclarations(sourceCode, name) !== 1) return undefined;
  const protocol = `${basename(file)}#${name}`;
  const bundle = bundleProtocol(file, protocol);
  // Trial load. Throws if the file uses something unavailable to nodes, or the declaration is not top-level.
  loadProgram(bundle, protocol);
  return { file, name, bundle };
}

/** Heuristic: whether the source of a protocol waits for a promise or sets a timer. */
function looksAsync(definition: object): boolean {
  return /\basync\b|\bawait\b|\.then\(|\.sleep\(|\bset(?:Timeout|Interval)\(/.test(`${definition}`);
}

function countDeclarations(sourceCode: string, name: string): number {
  return [...sourceCode.matchAll(/\b(?:class|function|const|let|var)\s+([\w$]+)/g)].filter(
    ([, declaredName]) => declaredName === name,
  ).length;
}

/**
 * Returns the path of the file that defines a function, by reading V8's internal `[[FunctionLocation]]`
 * property through the inspector. An in-process session answers synchronously. `loaded` has the files of the user
 * whose exports `require` returns without running them again.
 */
function inspectDefinition(definition: object): {
  readonly file: string | undefined;
  readonly loaded: readonly string[];
} {
  const { console: inspectorConsole, Session } = require('node:inspector') as typeof Inspector;
  const session = new Session();
  const files = new Map<string, string>();
  const loaded = Object.keys(require.cache);
  let objectId = '';
  let scriptId = '';
  session.connect();
  session.on('Runtime.consoleAPICalled', ({ params }) => {
    objectId = params.args[0]?.objectId ?? '';
  });
  session.on('Debugger.scriptParsed', ({ params: { scriptId, url, isModule } }) => {
    const file = (url.startsWith('file:') && attempt(() => fileURLToPath(url))) || url;
    files.set(scriptId, file);
    // A loader such as tsx hooks `require`, and would compile and run a second copy.
    if (isModule && url.startsWith('file:') && !/[?#]/.test(url) && !('.ts' in require.extensions))
      loaded.push(file);
  });
  session.post('Runtime.enable');
  // Logging yields a remote object ID for the function. Only debuggers see the message.
  inspectorConsole.debug(definition);
  session.post('Runtime.getProperties', { objectId, ownProperties: true }, (_, description) => {
    const location = description?.internalProperties?.find(({ name }) => name === '[[FunctionLocation]]');
    scriptId = (location?.value?.value as { readonly scriptId?: string } | undefined)?.scriptId ?? '';
  });
  // Enabling the debugger emits `scriptParsed` for every loaded script.
  session.post('Debugger.enable');
  session.disconnect();
  return { file: files.get(scriptId), loaded: loaded.filter((file) => !file.includes('node_modules')) };
}
