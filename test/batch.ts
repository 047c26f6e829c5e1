/**
 * Runs many test files in one worker of ava. A worker for each file would load and warm up the simulator anew, which
 * takes longer than most tests do. `write-batches.ts` writes the files that call `declareBatch`.
 */

import { createRequire, Module } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import type { ImplementationFn, TestFn } from 'ava';
import { assert, must } from '../src/base/lib/assert.ts';
import { LESS_INLINING } from './less-inlining.ts';
import { repositoryRoot } from './tidy/repository.ts';

type Body = ImplementationFn<[]>;

setFlagsFromString(LESS_INLINING);

const require = createRequire(import.meta.url);

/**
 * Declares the tests of all files, to run one after another. Their hooks run after the whole batch.
 * @param files paths of the sources, such as `test/base/lib/lru.test.ts`
 */
export async function declareBatch(files: readonly string[]): Promise<void> {
  const test: TestFn = require('ava');
  const { serial, skip } = test;
  const tests: (() => void)[] = [];
  const hooks: (() => void)[] = [];
  let prefix = '';
  const collect = (declare: (title: string, body: Body) => void) => (title: string, body: Body) => {
    const fullTitle = `${prefix} › ${title}`;
    tests.push(() => declare(fullTitle, body));
  };
  const collectHook =
    (declare: (body: Body) => void) =>
    (...args: [body: Body]) =>
      hooks.push(() => declare(...args));

  // ava wants all tests declared within one tick, and each title once. So the files get a stand-in that collects them.
  const standIn = Object.assign(collect(serial), {
    serial: collect(serial),
    skip: collect(skip),
    after: { always: collectHook(test.after.always) },
  });
  for (const [id, module] of Object.entries(require.cache))
    if (module?.exports === test)
      require.cache[id] = Object.assign(new Module(id), { exports: standIn, loaded: true });

  for (const file of files) {
    const path = must(/^test\/(.+)\.test\.ts$/.exec(file) ?? undefined, 'a test file', file);
    const countBefore = tests.length;
    prefix = must(path[1], 'a name').replaceAll('/', ' › ');
    await import(pathToFileURL(join(repositoryRoot, 'dist', file.replace(/\.ts$/, '.js'))).href);
    assert(tests.length > countBefore, `${file} declares a test`);
  }
  for (const declare of [...hooks, ...tests]) declare();
}
