import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import test from 'ava';
import { MAX_CHARACTERS } from '../../../src/base/os/read-text.ts';
import { findStores, loadStore } from '../../../src/tester/grade/stores.ts';
import { repositoryRoot } from '../../tidy/repository.ts';
import { createFiles } from '../services/native/files/run-command.ts';
import { formatStoreScenario } from './search/stores.ts';

const STORE = formatStoreScenario({});
const CLASS = { 'ann/orrery.yaml': STORE, 'bob/orrery.yaml': STORE };
const BINARY = '\0\x05\x16\x07\0\x02\0\0';
const HUGE = '- 1\n'.repeat(MAX_CHARACTERS / 4 + 1);
const CLASSIC = readFileSync(join(repositoryRoot, 'testcases/read.conf'), 'utf8');

function find(folder: string, options = {}) {
  const warnings: string[] = [];
  const stores = findStores([folder], (line) => warnings.push(line), options);
  return { names: stores.map(({ name }) => name), warnings: warnings.join('\n') };
}

test('stray files neither stop a class nor count as stores', (t) => {
  const folder = createFiles(t, {
    ...CLASS,
    '__MACOSX/ann/._orrery.yaml': BINARY,
    'ann/._orrery.yaml': BINARY,
    'ann/data.yaml': HUGE,
    'ann/deep.yaml': '['.repeat(5000),
    'ann/read.conf': CLASSIC,
    'bob/redis.conf': 'port 6379',
    'cleo/notes.txt': '',
    'marks.yaml': BINARY,
    'nginx.conf': BINARY,
    'shop/orrery.yaml': 'services: { app: { command: sleep 1 } }\nclients: { user: { command: "true" } }',
  });
  symlinkSync('nowhere', join(folder, 'bob/gone.yaml'));
  symlinkSync('..', join(folder, 'bob/loop.yaml'));
  execFileSync('mkfifo', [join(folder, 'bob/pipe.yaml'), join(folder, 'pipe.conf')]);
  const { names, warnings } = find(folder);
  t.deepEqual(names, ['ann', 'bob']);
  t.regex(warnings, /data.yaml is left out, since it cannot be read/);
  t.regex(warnings, /cleo is left out/);
});

for (const [damage, text, message] of [
  ['is binary', BINARY, /orrery.yaml: not a text/],
  ['is huge', HUGE, /longer than/],
  ['is empty', '', /orrery.yaml:1/],
  ['is cut short', STORE.slice(0, 30), /orrery.yaml:2/],
  ['has no workload', 'services: { db: { file: store.js } }', /needs a workload/],
] as const)
  test(`a scenario that ${damage} stays in its class, and loading it says why`, (t) => {
    const folder = createFiles(t, { ...CLASS, 'bob/orrery.yaml': text });
    t.deepEqual(find(folder).names, ['ann', 'bob']);
    t.throws(() => loadStore(join(folder, 'bob/orrery.yaml')), { message });
  });

test('a broken scenario with a name of its own is recognized by its place', (t) => {
  const folder = createFiles(t, {
    'a.yaml': STORE,
    'b.yaml': STORE,
    'c.yaml': '{',
    'compose.yaml': 'volumes: {}',
  });
  t.deepEqual(find(folder).names, ['a', 'b', 'c']);
});

test('a submission may be a link, even a dangling one', (t) => {
  const folder = createFiles(t, CLASS);
  symlinkSync(createFiles(t, { 'orrery.yaml': STORE }), join(folder, 'cleo'));
  symlinkSync('nowhere', join(folder, 'dan'));
  t.deepEqual(find(folder).names, ['ann', 'bob', 'cleo', 'dan']);
});

test('valid classic testcases come first, with a warning, unless a flag is for stores', (t) => {
  for (const files of [{ 'ann/read.conf': CLASSIC }, { 'read.conf': CLASSIC, 'typo.conf': 'MAX' }]) {
    const folder = createFiles(t, { ...CLASS, ...files });
    t.deepEqual(find(folder).names, []);
    t.regex(find(folder).warnings, /only the \*.conf files are graded/);
    t.deepEqual(find(folder, { prefersStores: true }).names, ['ann', 'bob']);
  }
});
