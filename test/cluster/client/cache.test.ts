import test from 'ava';
import type { Answer } from '../../../src/cluster/client/answer.ts';
import { Cache, type CacheOptions } from '../../../src/cluster/client/cache.ts';
import { canServe } from '../../../src/store/node/cache/cache-settings.ts';

const LONG_MS = 600_000;
const answer = (value: number): Answer => ({
  status: 200,
  etag: `"${value}"`,
  version: `${value}@1.1`,
  address: 'n1',
  body: { found: true, value, node_id: 1 },
  expires: undefined,
});
const change = (value: number) => ({
  key: 'k',
  value,
  isDeleted: false,
  position: undefined,
  etag: `"${value}"`,
  version: `${value}@1.1`,
});
const getValue = ({ body }: Answer) => (body as { readonly value: unknown }).value;

/** A cache whose watch has begun, and functions that read from it through a simulated node. */
function openCache(options: Partial<CacheOptions> = {}) {
  const cache = new Cache({ coherence: 'ttl', ttlMs: LONG_MS, ...options });
  if (options.coherence === 'invalidate' || options.coherence === 'update') cache.trust();
  const read = (value: number, key = 'k') => cache.read(key, 'quorum', async () => answer(value));
  /** Begins a read. The function that it returns sends the reply of the node, and resolves with the result. */
  const beginRead = () => {
    let sendReply: (value: number) => void = () => {};
    const reply = new Promise<Answer>((resolve) => {
      sendReply = (value) => resolve(answer(value));
    });
    const result = cache.read('k', 'quorum', () => reply);
    return (value: number) => {
      sendReply(value);
      return result;
    };
  };
  return { cache, read, begin: beginRead };
}

test('the cache replies without a request exactly when coordinators would reply from a copy', async (t) => {
  for (const coherence of ['ttl', 'validate', 'invalidate', 'update'] as const)
    for (const level of ['one', 'quorum', 'linearizable', 'cas'] as const) {
      const { cache, read } = openCache({ coherence });
      await read(1);
      let asked = false;
      await cache.read('k', level, async (etag) => {
        asked = true;
        t.is(etag, level === 'one' ? undefined : '"1"');
        return answer(1);
      });
      t.is(!asked, coherence !== 'validate' && canServe(coherence, level), `${coherence} ${level}`);
    }
});

test('a value that was read before or during a write of the same client is not returned after it', async (t) => {
  const { cache, read, begin: beginRead } = openCache();
  await read(1);
  const late = [beginRead()];
  await cache.write('k', async () => {
    const during = beginRead();
    late.push(beginRead());
    t.is(getValue(await during(7)), 7);
  });
  for (const say of late) await say(1);
  t.is(getValue(await read(2)), 2);
  await t.throwsAsync(cache.write('k', () => Promise.reject(new Error('late'))));
  t.is(getValue(await read(3)), 3, 'it may have happened');
});

test('of two concurrent reads with different replies neither is cached, and no reader gets an older value', async (t) => {
  const { read, begin: beginRead } = openCache();
  const [one, other] = [beginRead(), beginRead()];
  await one(1);
  t.is(getValue(await read(9)), 1);
  await other(2);
  t.is(getValue(await read(2)), 2);
});

test('a reply is not cached if its key changed during the read', async (t) => {
  const { cache, read, begin: beginRead } = openCache({ coherence: 'invalidate' });
  const say = beginRead();
  cache.applyChange(change(2));
  await say(1);
  t.is(getValue(await read(2)), 2);
});

test('a change older than the cached value is ignored, and a newer one replaces it', async (t) => {
  const { cache, read } = openCache({ coherence: 'update' });
  await read(5);
  cache.applyChange(change(4));
  t.is(getValue(await read(5)), 5);
  cache.applyChange(change(10));
  t.deepEqual(await read(0), { ...answer(10), address: 'n1' });
  cache.applyChange({ ...change(11), isDeleted: true });
  t.is(getValue(await read(12)), 12);
});

test('copies from before a watch began are confirmed by a node', async (t) => {
  const { cache, read } = openCache({ coherence: 'invalidate' });
  await read(1);
  cache.distrust();
  t.is(getValue(await read(2)), 2);
  cache.trust();
  t.is(getValue(await read(3)), 3);
  t.is(getValue(await read(4)), 3);
});

test('the cache keeps its limits and its prefix, and each reader gets an object of its own', async (t) => {
  const { cache, read } = openCache({ entries: 2, prefix: 'k' });
  for (const key of ['k1', 'k2', 'k3', 'other']) await read(1, key);
  t.is(cache.stats.entries, 2);
  t.is(getValue(await read(2, 'other')), 2);
  const told = await read(2, 'k3');
  Object.assign(told.body as object, { value: 'spoilt' });
  t.is(getValue(await read(2, 'k3')), 1);
  t.like(cache.stats, { hits: 2, confirmed: 0, misses: 3 });
});
