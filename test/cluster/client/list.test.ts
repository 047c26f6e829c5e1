import test from 'ava';
import { deleteKeys } from '../../../src/cluster/client/list.ts';

/** Deletes a prefix at a node that gives these responses, one for each page. */
function deleteWith(...responses: (readonly [status: number, body: unknown])[]) {
  const sendDelete = async () => {
    const [status, body] = responses.shift() ?? [500, undefined];
    return { status, body, etag: undefined, version: undefined, expires: undefined, address: 'a' };
  };
  return deleteKeys(sendDelete, { prefix: 'p', level: undefined });
}

test('a refusal after keys were deleted has the outcome unknown, whatever its body', async (t) => {
  for (const body of [
    { detail: 'not ready' },
    { outcome: 'failed' },
    { deleted: 0, outcome: 'failed' },
    'busy',
  ])
    t.like(await deleteWith([200, { deleted: 256, cursor: 'c' }], [503, body]), {
      status: 503,
      body: { deleted: 256, outcome: 'unknown' },
    });
});

test('a refusal of the first page stays as it is', async (t) => {
  const body = { deleted: 0, outcome: 'failed' };
  t.deepEqual((await deleteWith([503, body])).body, body);
});
