import test from 'ava';
import { type Key, key } from '../../../../src/base/model/ids.ts';
import { BrokenPromises } from '../../../../src/store/node/durability/relearning-promises.ts';

const KEYS = Array.from({ length: 10_000 }, (_, index) => key(`k${index}`)).sort();

function createSearch(brokenKeys: readonly Key[]) {
  const broken = new Set(brokenKeys);
  const view = { self: 1, ring: {}, replicas: [1], getReplicas: () => view.replicas };
  const store = { keysWithPromise: (start: string) => KEYS.filter((name) => name >= start) };
  let lookups = 0;
  const search = new BrokenPromises(view, store, (name) => {
    lookups += 1;
    return broken.has(name);
  });
  /** Fixes what the search finds until it ends. Returns the most lookups of a step. */
  const fixAll = (): number => {
    for (let most = 0; ;) {
      lookups = 0;
      const found = search.findNext();
      most = Math.max(most, lookups);
      if (found === undefined) return most;
      for (const name of found) broken.delete(name);
    }
  };
  return { search, broken, view, fixAll };
}

test('the search ends only when all keys are fixed, and no step looks at all', (t) => {
  for (const brokenKeys of [[], KEYS.slice(-1), KEYS]) {
    const { broken, fixAll } = createSearch(brokenKeys);
    t.true(fixAll() < 3_000);
    t.is(broken.size, 0);
  }
});

test('keys that break behind the cursor are found, however many', (t) => {
  const { search, broken, fixAll } = createSearch([]);
  fixAll();
  for (const name of KEYS.toReversed()) {
    broken.add(name);
    search.onAppended(name);
  }
  t.true(fixAll() < 3_000);
  t.is(broken.size, 0);
});

test('keys that a new ring gives to this replica are found', (t) => {
  const { broken, view, fixAll } = createSearch(KEYS.slice(0, 1));
  view.replicas = [2];
  fixAll();
  t.is(broken.size, 1);
  Object.assign(view, { ring: {}, replicas: [1] });
  fixAll();
  t.is(broken.size, 0);
});
