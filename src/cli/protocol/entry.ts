/** Chooses what the bundler starts from: the file of a protocol, or a test file that declares one among its tests. */
import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { dirname } from 'node:path';
import type * as Esbuild from 'esbuild';

/** Modules that test files import, besides those of Node. */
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

/** Globals that test runners define. */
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

/** How the file of a protocol is passed to the bundler. */
export interface ProtocolEntry {
  readonly input: Pick<Esbuild.BuildOptions, 'entryPoints' | 'stdin'>;
  /** Modules that are looked up when the file is evaluated, besides those that nodes have. */
  readonly external: readonly string[];
  /** Code at the start of the bundle. */
  readonly prelude: string;
  /** The function that replaces `require`. */
  readonly require: 'scope.require' | 'scope.require.orPlaceholder';
}

/**
 * Determines how to bundle the file of a protocol. A file that exports the protocol is used unchanged. A file that only
 * declares it is a test file: then an export is added, and its tests do nothing when nodes load it.
 * @param name name of the protocol
 */
export function findEntry(path: string, name: string): ProtocolEntry {
  const text = name === 'default' ? undefined : readFileSync(path, 'utf8');
  if (text === undefined || mayExport(text, name))
    return { input: { entryPoints: [path] }, external: [], prelude: '', require: 'scope.require' };
  return {
    input: {
      stdin: {
        contents: `${text}\nexport { ${name} };\n`,
        resolveDir: dirname(path),
        sourcefile: path,
        // Parsed as TypeScript, which drops the export if nothing with this name is declared. Then the protocol
        // does not exist.
        loader: /x$/.test(path) ? 'tsx' : 'ts',
      },
    },
    external: [...builtinModules, 'node:*', ...TEST_RUNNERS],
    prelude: TEST_GLOBALS.map((global) => `const ${global} = scope.require.orPlaceholder('${global}');`).join(
      ' ',
    ),
    require: 'scope.require.orPlaceholder',
  };
}

/** Whether a text contains `export class Replica`, `export { Replica }`, `exports.Replica` or similar. */
export function mayExport(text: string, name: string): boolean {
  return [...text.matchAll(/\bexport\s*\{[^}]*|\bexport\b[^;{=(]*|\bexports\b[^;]*/g)].some(([part]) =>
    part.includes(name),
  );
}
