import test from 'ava';
import fc from 'fast-check';
import { isDeeperThan, stringifyDeep } from '../../../src/base/lib/json.ts';

const measureDepth = (value: unknown): number =>
  typeof value === 'object' && value !== null
    ? 1 + Math.max(0, ...Object.values(value).map(measureDepth))
    : 0;

test('a value that overflows JSON.stringify is serialized as a shallow one would be', (t) => {
  const values = fc.sample(fc.jsonValue(), { seed: 1, numRuns: 200 });
  const json = `${'{"0":'.repeat(8_000)}${JSON.stringify(values)}${'}'.repeat(8_000)}`;
  t.true(stringifyDeep({ absent: undefined, deep: JSON.parse(json) }) === `{"deep":${json}}`);
});

test('the depth of JSON does not count brackets in strings', (t) => {
  for (const value of [
    ['\\', '"[[', { '{': '\\"[' }],
    ...fc.sample(fc.jsonValue(), { seed: 1, numRuns: 200 }),
  ]) {
    const [json, depth] = [JSON.stringify([value]), measureDepth([value])];
    t.deepEqual([isDeeperThan(json, depth - 1), isDeeperThan(json, depth)], [true, false], json);
  }
});
