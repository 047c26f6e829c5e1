/**
 * Chooses the esbuild entry point for a custom protocol: a module that exports it, or a test file that only
 * declares it. In the generated code, `scope` holds the simulated globals of the node that loads the bundle.
 */
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { dirname } from 'node:path';
import type * as Esbuild from 'esbuild';

/** Test runner modules that a test file may import. They are replaced with placeholders. */
const TEST_RUNNERS = [
  '@jest/globals',
  '@playwright/test',
  'ava',
  'bun:test',
  'mocha',
  'tap',
  'uvu',
  'vitest',
];

/** Globals defined by test runners. They are replaced with placeholders. */
const TEST_GLOBALS = [
  'after',
  'afterAll',
  'afterEach',
  'before',
  'beforeAll',
  'beforeEach',
  'context',
  'describe',
  'expect',
  'it',
  'jest',
  'specify',
  'suite',
  'test',
  'vi',
  'xdescribe',
  'xit',
];

/** The bundler settings that depend on the kind of entry file. */
export interface ProtocolEntry {
  readonly input: Pick<Esbuild.BuildOptions, 'entryPoints' | 'stdin'>;
  /** Modules to leave unbundled, in addition to those that the simulator provides. */
  readonly external: readonly string[];
  /** Code to insert at the start of the bundle. */
  readonly prelude: string;
  /** Stands in for `require`. `orPlaceholder` returns an inert stub for a module that nodes cannot use. */
  readonly require: 'scope.require' | 'scope.require.orPlaceholder';
}

/**
 * Determines how to bundle a protocol's file. A file that exports the protocol is used as is. Otherwise it is
 * assumed to be a test file: an export is appended, and the test runner is stubbed out so that its tests are
 * no-ops.
 * @param name the protocol's export name
 */
export function createEntrySettings(path: string, name: string): ProtocolEntry {
  // A default export cannot be appended, so that file is always used as is.
  const source = name === 'default' ? undefined : readFileSync(path, 'utf8');
  if (source === undefined || seemsToExport(source, name))
    return { input: { entryPoints: [path] }, external: [], prelude: '', require: 'scope.require' };
  const isJsx = path.endsWith('x');
  return {
    input: {
      stdin: {
        contents: `${source}\nexport { ${name} };\n`,
        resolveDir: dirname(path),
        sourcefile: path,
        // The TypeScript loader drops the export if the name is not declared, so that this is later reported
        // as a missing protocol, not as a build error.
        loader: isJsx ? 'tsx' : 'ts',
      },
    },
    external: [...builtinModules, 'node:*', ...TEST_RUNNERS],
    prelude: TEST_GLOBALS.map((global) => `const ${global} = scope.require.orPlaceholder('${global}');`).join(
      ' ',
    ),
    require: 'scope.require.orPlaceholder',
  };
}

/** Heuristic: whether `source` has something like `export class X`, `export { X }` or `exports.X`. */
export function seemsToExport(source: string, name: string): boolean {
  return [...source.matchAll(/\bexport\s*\{[^}]*|\bexport\b[^;{=(]*|\bexports\b[^;]*/g)].some(([part]) =>
    part.includes(name),
  );
}
