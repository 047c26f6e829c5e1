import { posix } from 'node:path';
import type ts from 'typescript';
import { importsOf } from './layers.ts';

/**
 * Groups of files that import each other, directly or by way of others, types included: one list for each circle.
 * Biome finds the circles between single files.
 */
export function circlesAmong(
  sources: readonly ts.SourceFile[],
  groupOf: (file: string) => string,
): readonly (readonly string[])[] {
  const arrows = new Map<string, Set<string>>();
  for (const source of sources) {
    const from = groupOf(source.fileName);
    const targets = arrows.get(from) ?? new Set();
    for (const { to } of importsOf(source))
      if (to.startsWith('.')) targets.add(groupOf(posix.join(posix.dirname(source.fileName), to)));
    targets.delete(from);
    arrows.set(from, targets);
  }
  const circles: string[][] = [];
  const done = new Set<string>();
  const visit = (file: string, path: readonly string[]): void => {
    const start = path.indexOf(file);
    if (start >= 0) circles.push([...path.slice(start), file]);
    if (start >= 0 || done.has(file)) return;
    for (const next of arrows.get(file) ?? []) visit(next, [...path, file]);
    done.add(file);
  };
  for (const file of arrows.keys()) visit(file, []);
  return circles;
}
