import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { repositoryRoot } from '../tidy/repository.ts';

const FRAMEWORK = join(repositoryRoot, 'test/course/framework');

export interface SolutionPlan {
  /** C++ statements that run in each tick of each node. They begin in line 3 of Mistake.cpp. */
  readonly mistake?: string;
  /** Adds MP2Node, with this result of `chooseStorage`. */
  readonly storage?: number;
  readonly without?: readonly string[];
}

/** Solutions differ only in a file without headers, so that they share all other objects in the cache. */
export function writeSolution(
  folder: string,
  { mistake = '', storage, without = [] }: SolutionPlan = {},
): void {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(FRAMEWORK))
    if (!without.includes(name) && (storage !== undefined || !name.startsWith('MP2')))
      writeFileSync(join(folder, name), readFileSync(join(FRAMEWORK, name), 'utf8').replaceAll('\n', '\r\n'));
  writeFileSync(
    join(folder, 'Mistake.cpp'),
    `int chooseStorage() { return ${storage ?? 0}; }\nvoid makeMistake(int node, int tick) {\n${mistake}\n}\n`,
  );
}

/** Writes a solution that earns all points, except under the seeds from 101 on. Returns its folder. */
export function writeCompleteSolution(folder: string): string {
  writeSolution(folder, { without: ['Application.cpp'] });
  cpSync(join(FRAMEWORK, '../complete-store'), folder, { recursive: true });
  return folder;
}
