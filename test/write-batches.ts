/**
 * Usage: write-batches.js FOLDER CHOICE…, where a choice is a suite, `real` or a path. Writes the files that ava runs
 * for a target of make, one for each worker. ava starts them in the order of their names.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { assert } from '../src/base/lib/assert.ts';
import { REAL_SUITES, SUITES, type Suite } from './suites.ts';

const [folder = '', ...words] = process.argv.slice(2);
const choices = words.flatMap((word) => (word === 'real' ? REAL_SUITES : word));
const allFiles = readdirSync('test', { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.test.ts'))
  .map((name) => `test/${name}`)
  .sort();

for (const path of SUITES.flatMap(({ folders }) => folders))
  assert(existsSync(join('test', path)), `test/${path} of test/suites.ts exists`);
for (const choice of choices.filter((one) => !allFiles.some((file) => isChosen(file, one)))) {
  console.error(`no test in ${choice}; the suites are ${SUITES.map(({ name }) => name).join(', ')}`);
  process.exit(1);
}

rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
// The path is relative, since the emulated Arm machine has the checkout elsewhere.
const timesFile = JSON.stringify(join(folder, 'times'));
for (const [index, files] of orderBatches().entries()) {
  const [first = ''] = files;
  const [name, code] =
    files.length > 1
      ? ['', `await batch.declareBatch(${JSON.stringify(files)}, ${timesFile});`]
      : [
          first.replace(/^test|\.test\.ts$/g, '').replaceAll('/', '-'),
          `import '${locate(first)}';\nbatch.timeFile('${first}', ${timesFile});`,
        ];
  writeFileSync(
    join(folder, `${String(index).padStart(3, '0')}${name}.js`),
    `import * as batch from '${locate('test/batch.ts')}';\n${code}\n`,
  );
}

function findSuite(file: string): Suite | undefined {
  return (
    SUITES.find(({ name }) => file.endsWith(`.${name}.test.ts`)) ??
    SUITES.find(({ folders }) => folders.some((path) => file.startsWith(join('test', path, '/'))))
  );
}

function isChosen(file: string, choice: string): boolean {
  return findSuite(file)?.name === choice || `${file}/`.startsWith(join(relative('.', choice), '/'));
}

function orderBatches(): readonly (readonly string[])[] {
  return [false, true]
    .map((waits) => SUITES.filter(({ mostlyWaits = false }) => mostlyWaits === waits).flatMap(listBatches))
    .flatMap((batches) => batches.map((files, index) => ({ files, place: index / batches.length })))
    .sort((a, b) => a.place - b.place)
    .map(({ files }) => files);
}

function listBatches(suite: Suite): readonly (readonly string[])[] {
  const files = allFiles.filter(
    (file) => findSuite(file) === suite && choices.some((choice) => isChosen(file, choice)),
  );
  // What a hook sets up, usually a cluster, would stay up for the whole batch. The launcher would show others' programs.
  const alone = files.filter((file) => /test\.before\(|getLauncher\(/.test(readFileSync(file, 'utf8')));
  const shared = files.filter((file) => !alone.includes(file));
  const count = Math.ceil(shared.length / suite.batchSize);
  return [
    ...alone.map((file) => [file]),
    ...Array.from({ length: count }, (_, index) =>
      shared.filter((_, position) => Math.floor((position * count) / shared.length) === index),
    ),
  ];
}

function locate(file: string): string {
  return relative(folder, join('dist', file.replace(/\.ts$/, '.js')));
}
