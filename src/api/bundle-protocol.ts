import { readFileSync } from 'node:fs';
import type Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import { basename } from 'node:path';
import { fileURLToPath } from 'node:url';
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

const bundlesByDefinition = new WeakMap<object, BundledProtocol | undefined>();

/**
 * Finds the file that defines a protocol function or class, and bundles it, so that each simulated node can
 * load its own copy. Returns `undefined` if the protocol is synchronous and not exported, or if the file
 * cannot be loaded in a simulated node. The caller then runs the function in the test's process.
 */
export function findAndBundleProtocol(
  definition: ProtocolFunction | ProtocolClass,
): BundledProtocol | undefined {
  if (!bundlesByDefinition.has(definition))
    bundlesByDefinition.set(definition, bundleDefiningFile(definition));
  return bundlesByDefinition.get(definition);
}

function bundleDefiningFile(definition: ProtocolFunction | ProtocolClass): BundledProtocol | undefined {
  // Exports are matched by the function's name, so an anonymous function cannot be found.
  const file = definition.name === '' ? undefined : findDefiningFile(definition);
  if (file === undefined) return undefined;
  try {
    const sourceCode = readFileSync(file, 'utf8');
    // A synchronous protocol that is not exported can run in the test's process. An async protocol needs
    // simulated promises, so it has to be bundled even if it is not exported.
    if (!seemsToExport(sourceCode, definition.name))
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

/** Heuristic: whether the source of a protocol contains `async`, `await`, `.then(` or `.sleep(`. */
function looksAsync(definition: object): boolean {
  return /\basync\b|\bawait\b|\.then\(|\.sleep\(/.test(`${definition}`);
}

function countDeclarations(sourceCode: string, name: string): number {
  return [...sourceCode.matchAll(/\b(?:class|function|const|let|var)\s+([\w$]+)/g)].filter(
    ([, declaredName]) => declaredName === name,
  ).length;
}

/**
 * Returns the path of the file that defines a function, by reading V8's internal `[[FunctionLocation]]`
 * property through the inspector. An in-process session answers synchronously.
 */
function findDefiningFile(definition: object): string | undefined {
  const { console: inspectorConsole, Session } = createRequire(import.meta.url)(
    'node:inspector',
  ) as typeof Inspector;
  const session = new Session();
  const urlsByScriptId = new Map<string, string>();
  let objectId = '';
  let scriptId = '';
  session.connect();
  session.on('Runtime.consoleAPICalled', ({ params }) => {
    objectId = params.args[0]?.objectId ?? '';
  });
  session.on('Debugger.scriptParsed', ({ params }) => urlsByScriptId.set(params.scriptId, params.url));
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
  const url = urlsByScriptId.get(scriptId);
  return url?.startsWith('file:') ? fileURLToPath(url) : url;
}
