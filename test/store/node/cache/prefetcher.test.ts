import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { Prefetcher } from '../../../../src/store/node/cache/prefetcher.ts';
import { DRILL } from '../../../../src/store/node/profiles.ts';
import type { Settings } from '../../../../src/store/node/settings.ts';

function prefetcher(cachePrefetch: Settings['cachePrefetch'], prefetchDepth = 2): Prefetcher {
  return new Prefetcher({ ...DRILL, cacheCoherence: 'ttl', cachePrefetch, prefetchDepth });
}
const copy = (requestedAt: number, expiresAt: number, isUnreadPrefetch = false) => ({
  record: undefined,
  requestedAt: tick(requestedAt),
  expiresAt: tick(expiresAt),
  isUnreadPrefetch,
});

test('sequential: a miss fetches the next keys by number, with leading zeros', (t) => {
  const sequential = prefetcher('sequential');
  t.deepEqual(sequential.keysToFetch(key('k9'), undefined, tick(1)), ['k10', 'k11']);
  t.deepEqual(sequential.keysToFetch(key('page-009'), undefined, tick(1)), ['page-010', 'page-011']);
  t.deepEqual(sequential.keysToFetch(key('name'), undefined, tick(1)), []);
});

test('sequential: only the first read of a prefetched copy fetches more keys', (t) => {
  const sequential = prefetcher('sequential');
  t.deepEqual(sequential.keysToFetch(key('k1'), copy(0, 9, true), tick(1)), ['k2', 'k3']);
  t.deepEqual(sequential.keysToFetch(key('k1'), copy(0, 9), tick(1)), []);
});

test('refresh-ahead: a copy that is read in the last quarter of its lifetime is renewed', (t) => {
  const refresh = prefetcher('refresh-ahead');
  t.deepEqual(refresh.keysToFetch(key('k1'), copy(0, 100), tick(75)), []);
  t.deepEqual(refresh.keysToFetch(key('k1'), copy(0, 100), tick(76)), ['k1']);
});

test('successors: the keys that followed the last time are fetched', (t) => {
  const successors = prefetcher('successors');
  for (const name of ['a', 'b', 'c']) successors.keysToFetch(key(name), undefined, tick(1));
  t.deepEqual(successors.keysToFetch(key('a'), undefined, tick(2)), ['b', 'c']);
  successors.keysToFetch(key('d'), undefined, tick(3));
  t.deepEqual(successors.keysToFetch(key('a'), undefined, tick(4)), ['d']);
});
