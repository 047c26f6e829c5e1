import { Script } from 'node:vm';
import { ServiceFolder } from '../fs/service-folder.ts';
import { findMentionedGlobals } from '../process/globals.ts';
import { BUNDLE_SUFFIX } from '../process/stack.ts';
import type { ServiceBundle } from '../start-process.ts';
import type { BundledService } from './bundle.ts';

/** The latest script of each service, compiled. A test that runs a scenario again finds V8's optimized code there. */
const compiledScripts = new Map<
  string,
  { readonly script: string; readonly evaluate: ServiceBundle['evaluate'] }
>();

/** Makes a bundled service ready to be started. */
export function loadBundle(key: string, service: BundledService): ServiceBundle {
  const { script, entryPath: program, projectRoot, packageFolders: packages } = service;
  const serviceFolder =
    projectRoot === undefined ? undefined : new ServiceFolder(projectRoot, { entryFile: program, packages });
  const known = compiledScripts.get(key);
  const evaluate = known?.script === script ? known.evaluate : compile(key, script);
  compiledScripts.set(key, { script, evaluate });
  return { evaluate, serviceFolder };
}

/**
 * Matches an assignment to a property of the global object. Other code may then read it as a global variable,
 * which requires a slower `with` statement.
 */
const GLOBAL_ASSIGNMENT = /\bglobal(?:This)?\.[\w$]+ = /;
/** An indirect `eval` as esbuild writes it. It has to be redirected to the simulated `eval`. */
const INDIRECT_EVAL = '(0, eval)(';

/** Wraps a bundle in a function that takes the simulated globals and `require`. */
export function wrapBundle(script: string): string {
  const body = script.replaceAll(INDIRECT_EVAL, '(0, globalThis.eval)(');
  const globalsBinding = GLOBAL_ASSIGNMENT.test(body)
    ? 'with (globals)'
    : `const { ${findMentionedGlobals(body).join(', ')} } = globals;`;
  // The wrapper mimics Node's CommonJS loader, with the service as the main module.
  return `((globals, require) => { const module = { exports: {} }; require.main = module; ${globalsBinding}
return (function (module, exports) { ${body}
}).call(module.exports, module, module.exports); })`;
}

function compile(key: string, script: string): ServiceBundle['evaluate'] {
  return new Script(wrapBundle(script), {
    filename: `${key}${BUNDLE_SUFFIX}`,
    // Do not count the wrapper's first line.
    lineOffset: -1,
  }).runInThisContext() as ServiceBundle['evaluate'];
}
