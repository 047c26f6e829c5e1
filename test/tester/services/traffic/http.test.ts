import test from 'ava';
import { AcceptedKeys } from '../../../../src/runner/search/accepted/accepted-keys.ts';
import { isNamed } from '../../../../src/tester/race/operations.ts';
import { describeRequest } from '../../../../src/tester/services/traffic/http.ts';

test('the digits of an escape do not make a segment an ID', (t) =>
  t.is(
    describeRequest('POST', '/d%C3%A9p%C3%B4t/%31/order%2012345/%zz%ff', []).shape,
    'POST /d%C3%A9p%C3%B4t/?/?/%zz%ff',
  ));

test('a route with escapes still answers to its name in 0.4.0', (t) => {
  const route = 'POST /d%C3%A9bit';
  t.true(new AcceptedKeys(['race POST /? wallets']).has(`race ${route} wallets`));
  t.true(isNamed({ route, name: route }, 'POST /?'));
});
