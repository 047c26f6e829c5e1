import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { IS_SOAK } from '../soak.ts';
import { repositoryRoot } from '../tidy/repository.ts';
import { runHunt } from './hunt.ts';
import { HUNTS, MUTANTS } from './subjects.ts';
import { findTypeErrors } from './type-errors.ts';

test('a mutant still type-checks, so that it breaks what it says and does not merely throw', (t) => {
  t.deepEqual(findTypeErrors(MUTANTS), []);
});

test('a replacement that names a missing member, has a wrong type or is no program is noticed', (t) => {
  const mutant = { file: 'src/base/model/version.ts', find: 'return a.writer - b.writer;', breaks: '' };
  const errors = findTypeErrors([
    { ...mutant, name: 'sound', replace: 'return b.writer - a.writer;' },
    { ...mutant, name: 'member', replace: 'return a.author;' },
    { ...mutant, name: 'type', replace: 'return a;' },
  ]).concat(findTypeErrors([{ ...mutant, name: 'syntax', replace: 'return (;' }]));
  t.deepEqual([...new Set(errors.map((error) => error.split(':')[0]))], ['member', 'type', 'syntax']);
});

test('each mutant has a name of its own, touches the core, and there are enough of them', (t) => {
  t.is(new Set(MUTANTS.map(({ name }) => name)).size, MUTANTS.length);
  t.true(MUTANTS.every(({ file }) => file.startsWith('src/store/node/')));
  t.true(MUTANTS.length >= 30);
});

test('reported.md lists exactly these mutants, with their hunts', (t) => {
  const page = readFileSync(join(repositoryRoot, 'test/mutants/reported.md'), 'utf8');
  const rows = page.split('\n').flatMap((line) => {
    const [, name, , hunt = ''] = /^\| `(.+?)` \| (.+?) \| (.+?) \|/.exec(line) ?? [];
    return name === undefined ? [] : [[name, hunt] as const];
  });
  t.deepEqual(rows.map(([name]) => name).sort(), MUTANTS.map(({ name }) => name).sort());
  for (const [name, said] of rows) {
    const reason = MUTANTS.find((mutant) => mutant.name === name)?.escapes;
    t.true(reason === said || HUNTS.some((hunt) => hunt.name === said), `${name}: ${said}`);
  }
});

test('no check of any hunt fails on the unchanged core', (t) => {
  for (const seed of IS_SOAK ? [1, 2] : [1]) for (const hunt of HUNTS) t.deepEqual(runHunt(hunt, seed), []);
});
