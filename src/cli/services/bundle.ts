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

/** The files of one service as a script, and where each of its lines comes from. */
export interface BundledService {
  readonly script: string;
  /** A source map as JSON. */
  readonly map: string;
  /** Path of its main file; undefined for a server that comes with this program. */
  readonly path?: string;
  /** The folder of its project, where a user would start it. */
  readonly folder?: string;
  /** Folders `node_modules` outside of the project that hold some of its packages. */
  readonly packages?: readonly string[];
}

/** The `#!` line of an executable script, which would be a syntax error inside a function. */
const HASHBANG = /^#!.*/;
/** Placeholders that the bundler writes for `import.meta.url`, `import.meta.dirname` and `import.meta.filename`. */
const IMPORT_META_PLACEHOLDER = /\bimportMeta(Url|Dirname|Filename)\b/g;
/**
 * The function by which the bundler applies the experimental decorators of TypeScript. It stands before the comment that
 * names the first file; a later one belongs to a package that was compiled in the same way.
 */
const DECORATOR_HELPER = 'var __decorateClass =';
const NODE_MODULES_SEGMENT = `${sep}node_modules${sep}`;
/**
 * The line with which the bundler begins each CommonJS file of a package, such as
 * `  "node_modules/ms/index.js"(exports, module) {`. The name in it is the path of the file.
 */
const COMMONJS_MODULE_HEAD = /^( {2}"([^"\n]+)"\((?:exports\d*|\.\.\.args)?(?:, module\d*)?\) \{)$/gm;

/**
 * Bundles a service with everything that it imports, from its own files and from packages.
 * @param testcase path of the scenario file
 * @param file the main file of the service, relative to the folder of the scenario
 * @throws UserError with the first error in its code
 */
export function bundleService(testcase: string, file: string): BundledService {
  const path = resolve(dirname(testcase), file);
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
        map: createSourceMap(dirname(resolve(testcase)), findOutput('.map')),
        path,
        folder,
        packages: findPackageFolders(folder, sources),
      };
    } catch (error) {
      const { errors = [] } = error as Partial<Esbuild.BuildFailure>;
      const uninstalled = errors.flatMap(({ text }) => findMissingPackage(text) ?? []);
      // A missing package is no error until the program requires it, so bundle again without these packages.
      if (uninstalled.length > 0 && uninstalled.length === errors.length && missingPackages.length === 0)
        return build(format, uninstalled);
      if (format === 'cjs' && errors.some(({ text }) => text.startsWith('Top-level await')))
        return build('esm', missingPackages);
      throw toUserError(error, errors, path);
    }
  };
  return build('cjs', []);
}

/**
 * Makes the paths of a source map relative to the folder of the scenario: they appear in the trace, which
 * must be the same wherever that folder is.
 */
function createSourceMap(folder: string, text: string): string {
  const map = JSON.parse(text) as { readonly sources: readonly string[] };
  const sources = map.sources.map((source) => relative(folder, resolve(source)).split(sep).join('/'));
  return JSON.stringify({ ...map, sources });
}

/**
 * Finds the folder with `package.json` above a folder, as npm does, but never that of a package. Without any,
 * returns the folder itself.
 */
function findProjectFolder(serviceFolder: string): string {
  // The part before `node_modules` is outside of all packages.
  const [start = serviceFolder] = serviceFolder.split(NODE_MODULES_SEGMENT);
  const findUpwards = (folder: string): string | undefined => {
    if (existsSync(join(folder, 'package.json'))) return folder;
    return dirname(folder) === folder ? undefined : findUpwards(dirname(folder));
  };
  return findUpwards(start) ?? start;
}

/** All files of a bundle, by their absolute paths. */
function listSourceFiles(map: string): readonly string[] {
  const { sources } = JSON.parse(map) as { readonly sources: readonly string[] };
  return sources.map((source) => resolve(source));
}

/** The outermost folders `node_modules` that hold some of these files, without those in the folder of the project. */
function findPackageFolders(projectFolder: string, sources: readonly string[]): readonly string[] {
  const packageFolders = sources.flatMap((path) => {
    const index = path.indexOf(NODE_MODULES_SEGMENT);
    // Up to the separator at the end of the segment.
    return index === -1 ? [] : [path.slice(0, index + NODE_MODULES_SEGMENT.length - 1)];
  });
  return [...new Set(packageFolders)].filter((folder) => !folder.startsWith(`${projectFolder}${sep}`));
}

/**
 * The package that an error of the bundler reports as not installed; undefined for other errors, such as a
 * missing file of the user.
 */
function findMissingPackage(text: string): string | undefined {
  const [, name = '.'] = /^Could not resolve "([^"]+)"/.exec(text) ?? [];
  return /^[./]/.test(name) || builtinModules.includes(name) ? undefined : name;
}

function toUserError(error: unknown, [firstMessage]: readonly Esbuild.Message[], path: string): unknown {
  if (firstMessage === undefined) return error;
  const { location, text } = firstMessage;
  // The bundler counts columns from 0.
  const place = location === null ? path : `${location.file}:${location.line}:${location.column + 1}`;
  return badInput(`${place}: ${text}`);
}

/**
 * Replaces the placeholders for `import.meta` by the paths of their modules. The bundler begins each module
 * with a comment that holds its path.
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
 * Defines `__filename` and `__dirname` in each file, since packages use them to find the files beside their
 * own.
 */
function insertFileNames(script: string, mainFile: string): string {
  const withFileNames = script.replace(COMMONJS_MODULE_HEAD, (line, head: string, name: string) => {
    const file = resolve(name);
    // A name with a backslash is escaped, and does not resolve to the file.
    return name.includes('\\')
      ? line
      : `${head} const __filename = ${JSON.stringify(file)}, __dirname = ${JSON.stringify(dirname(file))};`;
  });
  const file = JSON.stringify(mainFile);
  const folder = JSON.stringify(dirname(mainFile));
  return `const __filename = ${file}, __dirname = ${folder};${withFileNames}`;
}
