/** Finds functions in the text of Python modules. */
import { dirname, join, resolve } from 'node:path';
import type { CodeUnit } from '../../../../runner/search/pool/code-facts.ts';
import type { OwnSource } from './own-sources.ts';

const DEFINITION = /^(\s*)(?:async\s+)?def\s+([^\s([]+)/;
const IMPORT = /^\s*(?:from\s+\.*([\w.]*)\s+)?import\s+([^#]+)/;

/** Modules, classes and lambdas have no `def`. The first line of a function is that of its first decorator. */
export function findDefinition(
  { file, lines }: OwnSource,
  firstLine: number,
  name = '',
): Omit<CodeUnit, 'hasRun'> | undefined {
  for (let line = firstLine; line > 0 && line <= lines.length; line += 1) {
    const [, indent, found] = DEFINITION.exec(lines[line - 1] ?? '') ?? [];
    if (indent === undefined) continue;
    if (found !== name) break;
    const rest = lines.slice(line).filter((text) => /^\s*[^\s#)]/.test(text));
    return {
      file,
      line,
      name,
      size: 1 + [...rest, 'end'].findIndex((text) => text.search(/\S/) <= indent.length),
    };
  }
  return undefined;
}

/**
 * Lists the functions of the modules that a loaded one would import on demand. Other files of the project may be
 * clients or tools, and do not count.
 * @param getSource takes an absolute path on this machine
 */
export function listUnloadedFunctions(
  loadedFiles: ReadonlySet<string>,
  getSource: (path: string) => OwnSource | undefined,
): readonly CodeUnit[] {
  const files = new Set(loadedFiles);
  const units: CodeUnit[] = [];
  for (const file of files) {
    const source = getSource(resolve(file));
    if (source === undefined) continue;
    const isLoaded = loadedFiles.has(file);
    for (const [index, line] of source.lines.entries()) {
      if (isLoaded && !/^\s/.test(line)) continue;
      for (const module of listImported(line)) {
        const found = findModule(dirname(resolve(file)), module, getSource);
        if (found) files.add(found.file);
      }
      const name = isLoaded ? undefined : DEFINITION.exec(line)?.[2];
      const definition = name && findDefinition(source, index + 1, name);
      if (definition) units.push({ ...definition, hasRun: false });
    }
  }
  return units;
}

/** A name after `from … import` may be a module too. */
function listImported(line: string): readonly string[] {
  const [, parent = '', names = ''] = IMPORT.exec(line) ?? [];
  const children = names.split(',').flatMap((item) => item.match(/[\w.]+/) ?? []);
  return [...(parent ? [parent] : []), ...children.map((name) => join(parent, name))];
}

/** The search path is unknown, but it usually has a folder above the importing file. */
function findModule(
  folder: string,
  module: string,
  getSource: (path: string) => OwnSource | undefined,
): OwnSource | undefined {
  const path = join(folder, module.replaceAll('.', '/'));
  const found = getSource(`${path}.py`) ?? getSource(join(path, '__init__.py'));
  return found ?? (folder === dirname(folder) ? undefined : findModule(dirname(folder), module, getSource));
}
