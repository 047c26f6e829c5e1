import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { temporaryFolder } from '../cli/application.ts';
import { findSuite, listBatches, listStaleFolders, REAL_SUITES } from '../suites.ts';
import { readTimes, TIMES_FILE, updateTimes } from '../times.ts';
import { filesUnder } from './repository.ts';

test('the suites of CI run each test file once, whether or not the table has it', (t) => {
  const files = filesUnder('test').filter((file) => file.endsWith('.test.ts'));
  for (const costs of [readTimes(TIMES_FILE), new Map()]) {
    const batches = [['tidy'], ['computing'], REAL_SUITES].flatMap((names) =>
      listBatches(
        files.filter((file) => names.includes(findSuite(file, costs).name)),
        costs,
      ),
    );
    t.deepEqual(batches.flat().sort(), files.filter((file) => !file.startsWith('test/tester/arm64/')).sort());
  }
});

test('the quick tests begin with the store and its simulator, however long those of the tester take', (t) => {
  const files = ['test/store/node/core/ring/ring.test.ts', 'test/tester/grade/search/cells.test.ts'];
  const costs = new Map(files.map((file, index) => [file, { cpu: 1, elapsed: 1 + index }]));
  t.deepEqual(listBatches(files, costs), [[files[0]], [files[1]]]);
});

test('a missing folder of a suite is found, unless its whole product is deleted', (t) => {
  const listWithout = (missing: RegExp) => listStaleFolders((path) => !missing.test(path));
  t.deepEqual(listWithout(/^(src|test)\/tester/), []);
  t.deepEqual(listWithout(/^test\/tester\/race/), ['test/tester/race']);
  t.deepEqual(listWithout(/^test\/browser/), ['test/browser']);
});

test('a file that only computes is slow above 0.3 s of CPU time', (t) => {
  const find = (file: string, cpu: number) => findSuite(file, new Map([[file, { cpu, elapsed: 9000 }]])).name;
  t.is(find('test/base/a.test.ts', 300), 'computing');
  t.is(find('test/base/a.test.ts', 301), 'slow');
  t.is(find('test/cli/a.test.ts', 301), 'cli');
});

test('the record of a run replaces the figures of its files, and deleted files leave the table', (t) => {
  const [table, record] = [join(temporaryFolder(t), 'table'), join(temporaryFolder(t), 'record')];
  writeFileSync(table, 'LICENSE\t-\t9\nMakefile\t9\t9\ndeleted\t9\t9\n');
  writeFileSync(record, 'Makefile\t1\t2\nMakefile\t3\t4\n');
  updateTimes(table, [record]);
  t.is(readFileSync(table, 'utf8'), 'file\tCPU ms\telapsed ms\nLICENSE\t-\t9\nMakefile\t4\t6\n');
});
