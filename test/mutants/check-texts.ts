import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ExecutionContext } from 'ava';
import { repositoryRoot } from '../tidy/repository.ts';
import { applyMutant, type Mutant } from './mutant.ts';

export function checkTexts(
  t: ExecutionContext,
  mutants: readonly Pick<Mutant, 'name' | 'file' | 'find' | 'replace'>[],
): void {
  for (const mutant of mutants) {
    const source = readFileSync(join(repositoryRoot, mutant.file), 'utf8');
    const changed = applyMutant(mutant, source);
    t.not(changed, undefined, `${mutant.name}: ${mutant.find}`);
    t.not(changed, source, mutant.name);
  }
}
