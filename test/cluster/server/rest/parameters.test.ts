import test from 'ava';
import { parseRepeatedHeader, QueryParameters } from '../../../../src/cluster/server/rest/parameters.ts';
import { parseRemovalMode } from '../../../../src/cluster/server/rest/ring-changes.ts';

const parse = (query: string): QueryParameters => new QueryParameters(query, ['key', 'expires', 'prefix']);

test('a switch is true or 1, or false or 0, in any case', (t) => {
  const spellings = { true: true, True: true, 1: true, false: false, False: false, 0: false };
  for (const [text, isOn] of Object.entries(spellings)) {
    t.is(parse(`key=a&expires=${text}`).includesExpiry, isOn);
    t.is(parseRepeatedHeader({ 'idempotency-repeated': text }), isOn);
    t.is(parseRemovalMode(`dead=true&force=${text}`), isOn ? 'forced' : 'dead');
  }
});

test('a parameter may be repeated only with the same value', (t) => {
  t.is(parse('prefix=a&prefix=%61').prefix, 'a');
  t.throws(() => parse('prefix=a&prefix=').prefix, { message: "prefix is both 'a' and '': send only one" });
});

test('a bare percent sign and the escape of U+FFFD are text, but invalid UTF-8 is refused', (t) => {
  const parameters = parse('prefix=50%+%ef%bf%bd&key=%EF%BF%BD%E9');
  t.is(parameters.prefix, '50% \ufffd');
  t.throws(() => parameters.keys, { message: /^key is not percent-encoded UTF-8/ });
});

test('the words null and None are no cursors, although they are base64url', (t) => {
  for (const word of ['null', 'None'])
    t.throws(() => new QueryParameters(`cursor=${word}`, ['cursor']).cursorKey, {
      message: /^cursor is invalid/,
    });
});
