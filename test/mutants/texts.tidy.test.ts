import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { readEdits } from '../tester/mutants/guards.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { applyMutant } from './mutant.ts';
import { MUTANTS } from './subjects.ts';

test('the text of each mutant occurs in its file exactly once, and is changed', (t) => {
  for (const mutant of [...MUTANTS, ...readEdits()]) {
    const source = readFileSync(join(repositoryRoot, mutant.file), 'utf8');
    const changed = applyMutant(mutant, source);
    t.not(changed, undefined, `${mutant.name}: ${mutant.find}`);
    t.not(changed, source, mutant.name);
  }
});
