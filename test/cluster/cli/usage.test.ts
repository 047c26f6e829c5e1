import test from 'ava';
import { temporaryFolder } from '../../cli/application.ts';
import { follow } from '../../cli/follow.ts';

test('help as the value of a key is not a request for help', async (t) => {
  // The flag is invalid, so that no cluster is needed.
  const put = (value: string) => follow(['store', 'put', 'k', value, '--ttl', 'x'], temporaryFolder(t));
  const result = await put('help');
  t.is(result.status, 64);
  t.deepEqual(result, await put('other'));
});
