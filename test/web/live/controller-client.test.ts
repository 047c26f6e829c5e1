import test from 'ava';
import { formatValueBody } from '../../../src/web/live/controller-client.ts';

test('valid JSON is sent exactly as entered, and anything else as a text, like a number that would change', (t) => {
  for (const json of ['12', '[1.0, "a"]', '{"a":null}', '"text"'])
    t.is(formatValueBody(json), `{"value":${json}}`);
  for (const text of ['', 'hello', '1}, {"b":2', '01', '"', '1.10', '9007199254740993', '1e400'])
    t.deepEqual(JSON.parse(formatValueBody(text)), { value: text });
});
