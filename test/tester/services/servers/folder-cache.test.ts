import { randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { FolderCache } from '../../../../src/tester/services/servers/folder-cache.ts';

const [A, B, C] = ['a'.repeat(64), 'b'.repeat(64), 'c'.repeat(64)];

/** The source holds 10 kB that do not compress. */
function setUp(t: ExecutionContext, maxBytes?: number) {
  const root = mkdtempSync(join(tmpdir(), 'orrery-cache-'));
  t.teardown(() => rmSync(root, { recursive: true }));
  const [folder, source] = [join(root, 'cache'), join(root, 'source')];
  mkdirSync(join(source, 'data'), { recursive: true, mode: 0o700 });
  writeFileSync(join(source, 'data/page'), randomBytes(10_000));
  return { cache: new FolderCache(folder, maxBytes), folder, source, target: join(root, 'target') };
}

test('a folder comes back with its contents and modes, under its key only', (t) => {
  const { cache, source, target } = setUp(t);
  cache.store(A, source);
  t.false(cache.restore(B, target));
  t.true(cache.restore(A, target));
  t.deepEqual(readFileSync(join(target, 'data/page')), readFileSync(join(source, 'data/page')));
  t.is(statSync(join(target, 'data')).mode & 0o777, 0o700);
});

test('a damaged archive is a miss, and the next store replaces it', (t) => {
  const { cache, folder, source, target } = setUp(t);
  const archive = join(folder, `${A}.tgz`);
  const flipByte = (): void => {
    const bytes = readFileSync(archive);
    bytes[5000] = bytes.readUInt8(5000) ^ 1;
    writeFileSync(archive, bytes);
  };
  for (const damage of [flipByte, () => truncateSync(archive, 5000), () => truncateSync(archive, 0)]) {
    cache.store(A, source);
    damage();
    t.false(cache.restore(A, target));
    t.false(existsSync(target));
  }
  cache.store(A, source);
  t.true(cache.restore(A, target));
});

test('beyond its limit the cache drops what was used longest ago, and no file of others', (t) => {
  const { cache, folder, source, target } = setUp(t, 25_000);
  for (const [index, key] of [A, B].entries()) {
    cache.store(key, source);
    utimesSync(join(folder, `${key}.tgz`), index + 1, index + 1);
  }
  writeFileSync(join(folder, 'notes'), randomBytes(30_000));
  t.true(cache.restore(A, target));
  cache.store(C, source);
  t.deepEqual(readdirSync(folder).sort(), [`${A}.tgz`, `${C}.tgz`, 'notes']);
});

test('a cache that cannot be written to is always a miss', (t) => {
  const { source, target } = setUp(t);
  const cache = new FolderCache(join(source, 'data/page/cache'));
  cache.store(A, source);
  t.false(cache.restore(A, target));
});
