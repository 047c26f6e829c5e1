/** Bundles a custom protocol with esbuild, so that each simulated node can evaluate a copy of its own. */
import { existsSync } from 'node:fs';
import { dirname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Esbuild from 'esbuild';
import { createGlobals } from '../../hosted/globals/create-globals.ts';
import { EventLoop } from '../../hosted/globals/event-loop.ts';
import { createScope, parseProtocolName } from '../../hosted/protocol/create-program.ts';
import { must } from '../../lib/assert.ts';
import { loadEsbuild } from '../esbuild.ts';
import { homeFolder } from '../home.ts';
import { suggestFile } from '../testcase/find.ts';
import { badInput } from '../user-error.ts';
import { findEntry } from './entry.ts';
import { SHARED_PARTS, suggestAlternative } from './node-modules.ts';

/** Separates the code of a bundle from its source map. */
export const SOURCE_MAP_PREFIX = '//# sourceMappingURL=data:application/json;base64,';

/**
 * The start of esbuild's helpers for async generators, such as `var __asyncGenerator = `. They are replaced by helpers with the
 * simulated `Promise`. Source: esbuild, internal/runtime.
 */
const ASYNC_GENERATOR_HELPERS =
  /^var (__(asyncGenerator|yieldStar)\d*) = (?=\(__this, __arguments, generator\) =>|\(value\) =>)/gm;

/** The globals and modules that the simulator provides instead of Node, by name. */
function listSimulatedNames(): { readonly names: readonly string[]; readonly modules: readonly string[] } {
  const virtual = createGlobals(new EventLoop(), globalThis);
  return {
    names: Object.keys(createScope(virtual, {})),
    modules: Object.keys({ ...SHARED_PARTS.modules, ...virtual.modules }).flatMap((name) => [
      name,
      `node:${name}`,
    ]),
  };
}

/**
 * Bundles the protocol of a scenario with all its imports as one script. It can be written in JavaScript or
 * TypeScript, whose types are not checked.
 * @param testcase the file of the scenario
 * @param protocol as in the scenario: a path relative to its folder
 * @throws UserError with the first error in the code
 */
export function bundleProtocol(testcase: string, protocol: string): string {
  const { file, name } = parseProtocolName(protocol);
  const path = resolve(dirname(testcase), file);
  if (!existsSync(path)) {
    const relativePath = relative('', path);
    throw badInput(
      `${relativePath}: no such file${suggestFile(relativePath)}; allowed: the file of a protocol`,
    );
  }
  const entry = findEntry(path, name);
  const { buildSync } = loadEsbuild(homeFolder(), "a protocol of one's own needs");
  const { names, modules } = listSimulatedNames();
  try {
    const { outputFiles } = buildSync({
      ...entry.input,
      absWorkingDir: process.cwd(),
      bundle: true,
      write: false,
      logLevel: 'silent',
      format: 'cjs',
      // Packages use their version for browsers, which needs no files and sockets either.
      platform: 'browser',
      external: [...modules, ...entry.external],
      target: 'node20',
      // Async functions are compiled to generators, so that they use the simulated `Promise`.
      supported: {
        'async-await': false,
        'async-generator': false,
        'for-await': false,
        'dynamic-import': false,
      },
      // The script is an expression: a function that evaluates the files again on each call.
      banner: { js: `((scope) => { 'use strict'; ${entry.prelude} ((${names.join(', ')}) => {` },
      footer: {
        js: `})(${names.map((name) => (name === 'require' ? entry.require : `scope.${name}`)).join(', ')}); })`,
      },
      sourcemap: 'external',
      outfile: 'protocol.js',
    });
    const findOutput = (ending: string): string =>
      must(
        outputFiles?.find((output) => output.path.endsWith(ending)),
        `a bundle that ends with ${ending}`,
      ).text;
    return appendSourceMap(replaceHelpers(findOutput('.js')), findOutput('.map'));
  } catch (error) {
    const [firstError] = (error as Partial<Esbuild.BuildFailure>).errors ?? [];
    if (firstError === undefined) throw error;
    const { location, text } = firstError;
    const place = location === null ? path : `${location.file}:${location.line}:${location.column + 1}`;
    throw badInput(`${place}: ${addAlternative(text)}`);
  }
}

/** Replaces helpers of the bundler within their lines, which keep their numbers for the source map. */
function replaceHelpers(script: string): string {
  return script.replace(
    ASYNC_GENERATOR_HELPERS,
    'var $1 = (...words) => scope.helpers.$2(__await, ...words), $1Replaced = ',
  );
}

/** Names the files by absolute paths, since debuggers look for breakpoints there. */
function appendSourceMap(script: string, map: string): string {
  const { sources, ...rest } = JSON.parse(map) as { readonly sources: readonly string[] };
  const absolute = { ...rest, sources: sources.map((source) => pathToFileURL(source).href) };
  return `${script}${SOURCE_MAP_PREFIX}${Buffer.from(JSON.stringify(absolute)).toString('base64')}\n`;
}

/** Adds an alternative to the bundler's error about a module of Node. */
function addAlternative(text: string): string {
  const [, name = ''] = /^Could not resolve "(.+)"$/.exec(text) ?? [];
  const alternative = suggestAlternative(name);
  return alternative === undefined ? text : `${name} is not for nodes: ${alternative}`;
}
