import { existsSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Esbuild from 'esbuild';
import { must } from '../../lib/assert.ts';
import { loadEsbuild } from '../esbuild.ts';
import { homeFolder } from '../home.ts';
import { badInput } from '../user-error.ts';
import { wrapInAsyncFunction } from './async-script.ts';
import { refuseDecoratorMetadata } from './decorator-metadata.ts';

/** A service (an ordinary Node program to be simulated) bundled into one script. */
export interface BundledService {
  readonly script: string;
  /** A source map as JSON. */
  readonly map: string;
  /** Path of the entry file. `undefined` for a built-in server. */
  readonly path?: string;
  /** The project root, where a user would start the service. */
  readonly folder?: string;
  /** `node_modules` folders outside the project that supply some of its packages. */
  readonly packages?: readonly string[];
}

/** The `#!` line of an executable script, which would be a syntax error inside a function. */
const HASHBANG = /^#!.*/;
/** Placeholders that esbuild substitutes for `import.meta.url`, `.dirname` and `.filename`. */
const IMPORT_META_PLACEHOLDER = /\bimportMeta(Url|Dirname|Filename)\b/g;
/**
 * esbuild's helper for TypeScript's experimental decorators. It only counts before the first module comment;
 * a later occurrence belongs to a package that was itself built with esbuild.
 */
const DECORATOR_HELPER = 'var __decorateClass =';
const NODE_MODULES_SEGMENT = `${sep}node_modules${sep}`;
/**
 * Matches the line that opens each CommonJS module in a bundle, such as `
 * "node_modules/ms/index.js"(exports, module) {`. Group 2 is the module's path.
 */
const COMMONJS_MODULE_HEAD = /^( {2}"([^"\n]+)"\((?:exports\d*|\.\.\.args)?(?:, module\d*)?\) \{)$/gm;

/**
 * Bundles a service with all of its imports, including packages.
 * @param scenarioFile path of the scenario file
 * @param file the service's entry file, relative to the scenario's folder
 * @throws UserError with the first build error
 */
export function bundleService(scenarioFile: string, file: string): BundledService {
  const path = resolve(dirname(scenarioFile), file);
  const folder = findProjectFolder(dirname(path));
  const { buildSync } = loadEsbuild(homeFolder(), 'services need');
  const build = (format: 'cjs' | 'esm', missingPackages: readonly string[]): BundledService => {
    try {
      const { outputFiles } = buildSync({
        entryPoints: [path],
        absWorkingDir: process.cwd(),
        bundle: true,
        write: false,
        logLevel: 'silent',
        format,
        platform: 'node',
        target: 'node20',
        external: ['orrery-sim', ...missingPackages],
        supported: { 'dynamic-import': false },
        define: {
          'import.meta.url': 'importMetaUrl',
          'import.meta.dirname': 'importMetaDirname',
          'import.meta.filename': 'importMetaFilename',
        },
        loader: { '.node': 'empty' },
        sourcemap: 'external',
        sourcesContent: false,
        outfile: 'service.js',
      });
      const findOutput = (ending: string) =>
        must(
          outputFiles?.find((output) => output.path.endsWith(ending)),
          'a bundle',
        ).text;
      const sources = listSourceFiles(findOutput('.map'));
      const [helpers = ''] = findOutput('.js').split(/^\/\/ /m, 1);
      if (helpers.includes(DECORATOR_HELPER)) refuseDecoratorMetadata(path);
      const code = insertModulePaths(findOutput('.js').replace(HASHBANG, ''), new Set(sources));
      return {
        script: insertFileNames(format === 'esm' ? wrapInAsyncFunction(code) : code, path),
        map: createSourceMap(dirname(resolve(scenarioFile)), findOutput('.map')),
        path,
        folder,
        packages: findPackageFolders(folder, sources),
      };
    } catch (error) {
      const { errors = [] } = error as Partial<Esbuild.BuildFailure>;
      const unresolvedPackages = errors.flatMap(({ text }) => findMissingPackage(text) ?? []);
      // A missing package may be optional, so retry with it external. It only fails if the service requires
      // it.
      if (
        unresolvedPackages.length > 0 &&
        unresolvedPackages.length === errors.length &&
        missingPackages.length === 0
      )
        return build(format, unresolvedPackages);
      if (format === 'cjs' && errors.some(({ text }) => text.startsWith('Top-level await')))
        return build('esm', missingPackages);
      throw toUserError(error, errors, path);
    }
  };
  return build('cjs', []);
}

/**
 * Makes a source map's paths relative to the scenario's folder. They appear in the trace, which must not
 * depend on where that folder is.
 */
function createSourceMap(folder: string, text: string): string {
  const map = JSON.parse(text) as { readonly sources: readonly string[] };
  const sources = map.sources.map((source) => relative(folder, resolve(source)).split(sep).join('/'));
  return JSON.stringify({ ...map, sources });
}

/**
 * Finds the nearest folder with a `package.json`, as npm does, ignoring anything inside `node_modules`. Falls
 * back to the folder where the search started.
 */
function findProjectFolder(serviceFolder: string): string {
  const [start = serviceFolder] = serviceFolder.split(NODE_MODULES_SEGMENT);
  const findUpwards = (folder: string): string | undefined => {
    if (existsSync(join(folder, 'package.json'))) return folder;
    return dirname(folder) === folder ? undefined : findUpwards(dirname(folder));
  };
  return findUpwards(start) ?? start;
}

/** Returns the absolute paths of all files in a source map. */
function listSourceFiles(map: string): readonly string[] {
  const { sources } = JSON.parse(map) as { readonly sources: readonly string[] };
  return sources.map((source) => resolve(source));
}

/**
 * Returns the outermost `node_modules` folders that contain any of `sources`, except those inside the
 * project.
 */
function findPackageFolders(projectFolder: string, sources: readonly string[]): readonly string[] {
  const packageFolders = sources.flatMap((path) => {
    const index = path.indexOf(NODE_MODULES_SEGMENT);
    // Drop the trailing separator.
    return index === -1 ? [] : [path.slice(0, index + NODE_MODULES_SEGMENT.length - 1)];
  });
  return [...new Set(packageFolders)].filter((folder) => !folder.startsWith(`${projectFolder}${sep}`));
}

/**
 * If a build error is about a package that is not installed, returns its name. Returns `undefined` for other
 * errors, including a missing local file.
 */
function findMissingPackage(text: string): string | undefined {
  const [, name = '.'] = /^Could not resolve "([^"]+)"/.exec(text) ?? [];
  return /^[./]/.test(name) || builtinModules.includes(name) ? undefined : name;
}

function toUserError(error: unknown, [firstMessage]: readonly Esbuild.Message[], path: string): unknown {
  if (firstMessage === undefined) return error;
  const { location, text } = firstMessage;
  // esbuild's columns are 0-based.
  const position = location === null ? path : `${location.file}:${location.line}:${location.column + 1}`;
  return badInput(`${position}: ${text}`);
}

/**
 * Replaces each `import.meta` placeholder with the path of its module, taken from the comment that esbuild
 * writes at the start of each module.
 */
function insertModulePaths(script: string, sources: ReadonlySet<string>): string {
  let file = '';
  const pathsByProperty: Readonly<Record<string, () => string>> = {
    Url: () => pathToFileURL(file).href,
    Dirname: () => dirname(file),
    Filename: () => file,
  };
  const lines = script.split('\n').map((line) => {
    const path = line.startsWith('// ') ? resolve(line.slice('// '.length)) : '';
    if (sources.has(path)) file = path;
    return line.replace(IMPORT_META_PLACEHOLDER, (_, property: string) =>
      JSON.stringify(pathsByProperty[property]?.()),
    );
  });
  return lines.join('\n');
}

/**
 * Defines `__filename` and `__dirname` in each module, since packages use them to find their own data files.
 */
function insertFileNames(script: string, mainFile: string): string {
  const withFileNames = script.replace(COMMONJS_MODULE_HEAD, (line, head: string, name: string) => {
    const file = resolve(name);
    // A path containing a backslash is escaped in the bundle, and would not resolve correctly.
    return name.includes('\\')
      ? line
      : `${head} const __filename = ${JSON.stringify(file)}, __dirname = ${JSON.stringify(dirname(file))};`;
  });
  const file = JSON.stringify(mainFile);
  const folder = JSON.stringify(dirname(mainFile));
  return `const __filename = ${file}, __dirname = ${folder};${withFileNames}`;
}
