/**
 * Precompiles the standard headers that the course's `stdincludes.h` names, which take most of the time of a build.
 * A source gets them only if it begins by including them all itself, so that they change nothing about its meaning.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createDraftFolder, publish, toCachePath } from './build-cache.ts';
import { askCompiler, findCompiler } from './compiler.ts';

export const STANDARD_HEADERS: readonly string[] = [
  ...'stdio.h math.h string.h stdlib.h assert.h time.h stdarg.h unistd.h fcntl.h execinfo.h signal.h'.split(
    ' ',
  ),
  ...'iostream vector map string algorithm queue fstream'.split(' '),
];

const COMMENT = /\/\*.*?\*\/|\/\/(?:\\\r?\n|[^\n])*/gs;
const INCLUDE_GUARD = /^\s*#\s*ifndef\s+(\w+_H_*)\s+#\s*define\s+\1\s/;
/** Macros of the course, which the standard headers do not look at. */
const HARMLESS_LINE =
  /^(#\s*pragma once|#\s*define (RING_SIZE|FAILURE|SUCCESS|MAX_NODES|MAX_TIME|ENBUFFSIZE)\s.*)?$/;

/** @param read returns a file of the solution, or an empty text */
export function beginsWithStandardHeaders(source: string, read: (name: string) => string): boolean {
  const missing = new Set(STANDARD_HEADERS);
  const seen = new Set<string>();
  // Follows the first header of the solution that each file includes.
  for (let file: string | undefined = source; file !== undefined && !seen.has(file);) {
    seen.add(file);
    const lines: readonly string[] = read(file)
      .replaceAll(COMMENT, ' ')
      .replace(INCLUDE_GUARD, '')
      .split('\n');
    file = undefined;
    for (const line of lines.map((text) => text.trim())) {
      const [, standard, own] = /^#\s*include\s*(?:<(.+)>|"([^/]+)")$/.exec(line) ?? [];
      if (standard !== undefined && missing.delete(standard) && missing.size === 0) return true;
      if (standard !== undefined || HARMLESS_LINE.test(line)) continue;
      file = own;
      break;
    }
  }
  return false;
}

/** Returns a header for `-include`. Both g++ and clang take the file with `.gch` appended in its place. */
export function precompileStandardHeaders(flags: readonly string[]): string {
  const { command, version } = findCompiler();
  const text = STANDARD_HEADERS.map((name) => `#include <${name}>\n`).join('');
  const header = toCachePath([...command, version, ...flags, text], '.h');
  if (existsSync(`${header}.gch`)) return header;
  using draft = createDraftFolder();
  writeFileSync(join(draft.path, 'text'), text);
  publish(join(draft.path, 'text'), header);
  const { status } = askCompiler(...flags, '-xc++-header', header, '-o', join(draft.path, 'compiled'));
  if (status === 0) publish(join(draft.path, 'compiled'), `${header}.gch`);
  return header;
}
