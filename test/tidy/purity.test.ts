import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import test from 'ava';
import ts from 'typescript';
import { offences } from './offence.ts';
import { PURITY_RULES } from './purity.ts';
import { repositoryRoot } from './repository.ts';
import { parse, sourceOf } from './sources.ts';

/** The projects of the code that must behave alike on every machine and in a browser. */
const PURE_PROJECTS = ['tsconfig.sim.json', 'tsconfig.pure.json'];

function readProject(name: string) {
  const folder = join(repositoryRoot, 'src');
  return ts.parseJsonConfigFileContent(
    ts.readConfigFile(join(folder, name), ts.sys.readFile).config,
    ts.sys,
    folder,
  );
}

for (const name of PURE_PROJECTS) {
  test(`the files of ${name} depend on no randomness, locale, promise or inexact arithmetic`, (t) => {
    const { fileNames, options } = readProject(name);
    t.deepEqual(options.types, []);
    t.true(fileNames.length > 100);
    t.deepEqual(
      fileNames.flatMap((file) => offences(sourceOf(relative(repositoryRoot, file)), PURITY_RULES)),
      [],
    );
  });
}

test('the compiler and the linter treat the same files as pure', (t) => {
  const { overrides } = JSON.parse(readFileSync(join(repositoryRoot, '.biome.json'), 'utf8'));
  const projects = PURE_PROJECTS.map((name) => readProject(name).raw);
  const toPattern = (path: string) => (path.endsWith('.ts') ? `src/${path}` : `src/${path}/**`);
  t.deepEqual(overrides[0].includes, [
    ...projects.flatMap(({ include }) => include.map(toPattern)),
    ...projects.flatMap(({ exclude }) => exclude.map((path: string) => `!${toPattern(path)}`)),
  ]);
});

const planted: readonly (readonly [text: string, fault: string])[] = [
  ['const f = async () => 1;', 'is async'],
  ['async function f() {}', 'is async'],
  ['await step();', 'awaits'],
  ['for await (const x of xs) step(x);', 'awaits'],
  ["const room = import('./node.ts');", 'imports at run time'],
  ['const here = import.meta.url;', 'uses import.meta'],
  ['const chance = Math.random();', 'uses Math.random'],
  ['const bits = Math.log2(8);', 'uses Math.log2'],
  ['const side = Math.sqrt(2);', 'uses Math.sqrt'],
  ["const side = Math['pow'](2, 3);", 'uses Math as a value'],
  ['const { pow } = Math;', 'uses Math as a value'],
  ['const eight = 2 ** 3;', 'uses **'],
  ['total **= 2;', 'uses **'],
  ['a.localeCompare(b);', 'uses localeCompare'],
  ["a['localeCompare'](b);", 'uses localeCompare'],
  ['const { localeCompare: order } = a;', 'uses localeCompare'],
  ['const text = (1e6).toLocaleString();', 'uses toLocaleString'],
];

for (const [text, fault] of planted) {
  test(`a planted impurity is found: ${text}`, (t) => {
    t.deepEqual(offences(parse('src/store/node/planted.ts', text), PURITY_RULES), [
      `src/store/node/planted.ts:1 ${fault}`,
    ]);
  });
}

test('exact arithmetic and members of the same name are left in peace', (t) => {
  const text = `
    const low = Math.min(Math.imul(a, b) >>> 0, Math.trunc(c / d));
    const input = { Math: 1 };
    // Math.random() and 2 ** 3 in a comment, 'Math' in a string
    const word = 'Math';
  `;
  t.deepEqual(offences(parse('src/store/node/innocent.ts', text), PURITY_RULES), []);
});
