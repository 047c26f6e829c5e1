import test from 'ava';
import * as fc from 'fast-check';
import {
  formatJson,
  parseKeepingValues,
  StoredJson,
} from '../../../../src/cluster/server/rest/stored-json.ts';

test('a stored value passes through a response as text, whatever it and its key contain', async (t) => {
  const trap = fc.constantFrom('value', '"value":', '\\', '},');
  const key = fc.oneof(trap, fc.string());
  const value = fc.oneof(fc.jsonValue(), fc.dictionary(trap, fc.oneof(trap, fc.jsonValue())));
  await fc.assert(
    fc.property(key, value, (name, data) => {
      const text = JSON.stringify(data);
      const build = (stored: unknown) => ({
        value: stored,
        keys: [name],
        results: { [name]: { value: stored, found: true } },
        entries: [{ key: name, value: stored }],
      });
      const body = formatJson({ ...build(new StoredJson(text)), cursor: undefined });
      t.is(body, JSON.stringify(build(data)));
      t.deepEqual(parseKeepingValues(body), build(text));
    }),
    { seed: 1 },
  );
});
