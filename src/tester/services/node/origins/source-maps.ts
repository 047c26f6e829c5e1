/**
 * Maps positions in a real Node to the application's sources. It leaves Node's own support for source maps as it
 * is, since that would change the stacks that the program prints.
 */
import { readFileSync } from 'node:fs';
import Module, { findSourceMap, SourceMap } from 'node:module';
import { relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { isInProject, isTelling } from '../../native/origins/choose-frames.ts';
import type { TrackedProgram } from './origin-tracker.ts';

const MAP_COMMENT = '//# sourceMappingURL=';

export function createLocator(): TrackedProgram['locate'] {
  const folder = process.cwd();
  const compiledMapUrls = watchCompiler();
  const maps = new Map<string, FoundMap | undefined>();
  return (file, line, column) => {
    const path = file.startsWith('file:') ? fileURLToPath(file) : file;
    if (!path.startsWith('/') || !isTelling(path)) return undefined;
    // A package seldom comes with the sources that its maps name.
    if (!isInProject(path)) return `${relative(folder, path)}:${line}`;
    if (!maps.has(path)) maps.set(path, loadMap(file, path, compiledMapUrls.get(path)));
    const found = maps.get(path);
    if (found === undefined) return `${relative(folder, path)}:${line}`;
    // Stacks count from 1, source maps from 0. A line that a compiler has added has no entry of its own.
    const entry = found.map.findEntry(line - 1, column - 1);
    if (!('originalSource' in entry) || !entry.originalSource || entry.generatedLine !== line - 1)
      return undefined;
    const source = resolveSource(entry.originalSource, found.url, folder);
    return `${source}:${entry.originalLine + 1}`;
  };
}

interface FoundMap {
  readonly map: SourceMap;
  /** What its sources are relative to. */
  readonly url: URL;
}

/** Collects the maps of code that is compiled in memory, as by ts-node. */
function watchCompiler(): ReadonlyMap<string, string> {
  const urls = new Map<string, string>();
  const prototype = Module.prototype as object as { _compile(code: string, path: string): unknown };
  // Only a compiler assigns `_compile` of a module. A wrapper around Node's own would show in every stack.
  const { _compile: compile } = prototype;
  const compileAndRecord = function (this: unknown, ...args: [string, string]): unknown {
    const url = findMapUrl(args[0]);
    if (url !== undefined) urls.set(args[1], url);
    return Reflect.apply(compile, this, args);
  };
  Object.defineProperty(prototype, '_compile', {
    configurable: true,
    get(this: { readonly filename?: string }) {
      return /\.[cm]?js$/.test(this.filename ?? '') ? compile : compileAndRecord;
    },
    set(this: object, value: unknown) {
      Object.defineProperty(this, '_compile', {
        value,
        writable: true,
        configurable: true,
        enumerable: true,
      });
    },
  });
  return urls;
}

function findMapUrl(code: string): string | undefined {
  const start = code.lastIndexOf(MAP_COMMENT);
  return start === -1 ? undefined : /^\S+/.exec(code.slice(start + MAP_COMMENT.length))?.[0];
}

function loadMap(file: string, path: string, compiledMapUrl: string | undefined): FoundMap | undefined {
  const fileUrl = pathToFileURL(path);
  try {
    const known = findSourceMap(file);
    if (known) return { map: known, url: fileUrl };
    const mapUrl = compiledMapUrl ?? findMapUrl(readFileSync(path, 'utf8'));
    if (mapUrl === undefined) return undefined;
    const isInline = mapUrl.startsWith('data:');
    const url = isInline ? fileUrl : new URL(mapUrl, fileUrl);
    const text = isInline ? Buffer.from(mapUrl.slice(mapUrl.indexOf(',') + 1), 'base64') : readFileSync(url);
    return { map: new SourceMap(JSON.parse(`${text}`)), url };
  } catch {
    // Without a usable map, the position in the file that runs is still of use.
    return undefined;
  }
}

function resolveSource(source: string, mapUrl: URL, folder: string): string {
  // As in `webpack://shop/./src/main.ts`.
  if (/^(?!file:)[\w-]+:/.test(source)) return source.replace(/^[\w-]+:(?:\/\/[^/]*\/)?(?:\.\/)?/, '');
  return relative(folder, decodeURI(new URL(source.replaceAll('%', '%25'), mapUrl).pathname));
}
