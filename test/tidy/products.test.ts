import { posix } from 'node:path';
import test from 'ava';
import type ts from 'typescript';
import { findProduct } from '../products.ts';
import { findSuite } from '../suites.ts';
import { readTimes, TIMES_FILE } from '../times.ts';
import { importsOf } from './layers.ts';
import { parse, sourceOf, sourcesUnder } from './sources.ts';

/** These may import every product, except for the files that `make test` runs. */
const SPANNING = [
  // They measure the whole program.
  'test/bench/',
  // The manual has the tables and the pictures of all products.
  'test/docs/',
  'test/browser/screenshots.ts',
  // The package ships all products.
  'test/package/',
];

const isSpanning = (path: string): boolean => SPANNING.some((start) => path.startsWith(start));

const COSTS = readTimes(TIMES_FILE);
const isQuickTest = (path: string): boolean =>
  path.endsWith('.test.ts') && findSuite(path, COSTS).name === 'computing';

function listImports(source: ts.SourceFile): readonly string[] {
  return importsOf(source)
    .filter(({ to }) => to.startsWith('.'))
    .map(({ to }) => posix.join(posix.dirname(source.fileName), to));
}

function listOffences(source: ts.SourceFile): readonly string[] {
  const { fileName } = source;
  if (isSpanning(fileName) && !isQuickTest(fileName)) return [];
  const paths = new Set(listImports(source));
  // Any other file that it imports is checked itself.
  for (const path of paths)
    if (isSpanning(path)) for (const next of listImports(sourceOf(path))) paths.add(next);
  return [...paths]
    .filter((path) => ![undefined, findProduct(fileName)].includes(findProduct(path)))
    .map((path) => `${fileName} may not load ${path}`);
}

test('only the tests of a product import its code or its tests', (t) => {
  t.deepEqual(sourcesUnder('test').flatMap(listOffences), []);
});

for (const [file, to, verdict] of [
  ['test/store/a.test.ts', '../../src/tester/load.ts', 'may not'],
  ['test/needs.ts', './course/project.ts', 'may not'],
  ['test/cluster/a.test.ts', '../../src/tester/load.ts', 'may not'],
  ['test/store/a.test.ts', '../bench/corpus.ts', 'may not'],
  ['test/docs/a.test.ts', '../../src/tester/load.ts', 'may not'],
  ['test/tester/a.test.ts', '../../src/tester/load.ts', 'may'],
  ['test/tester/a.test.ts', '../store/a.ts', 'may'],
  ['test/bench/a.ts', '../../src/tester/load.ts', 'may'],
] as const)
  test(`${file} ${verdict} import ${to}`, (t) => {
    t.is(listOffences(parse(file, `import '${to}';`)).length === 0 ? 'may' : 'may not', verdict);
  });
