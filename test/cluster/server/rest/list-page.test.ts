import test from 'ava';
import { key } from '../../../../src/base/model/ids.ts';
import { listPage, type PageRequest } from '../../../../src/cluster/server/rest/list-page.ts';
import { recordAt } from '../../../store/node/replication/records.ts';
import { createQueue } from './scripted-replicas.ts';

const listing = { prefix: '', after: undefined, limit: 10 };
const encode: PageRequest['encode'] = (_, result) =>
  Buffer.from(`=${result.kind === 'ok' ? result.value : 'failed'}`);

/** The scan finds these keys, and disputes all but `agreed` and `changed`. */
async function list(names: string[], request: Partial<PageRequest> = {}) {
  const { queue, runtime, batches } = createQueue();
  runtime.list = ({ tombstones }, onPage) => {
    onPage({ kind: 'ok', keys: names.map(key), next: undefined }, (name) => {
      const isDisputed = tombstones === 'undecided' && name !== 'agreed' && name !== 'changed';
      const readLocal = () => (name === 'changed' ? undefined : recordAt(1, 'local', name));
      return { isDisputed, readLocal: isDisputed ? undefined : readLocal };
    });
    return () => {};
  };
  const page = await listPage(
    queue,
    { destroyed: false },
    { listing, level: undefined, timeoutMs: 60_000, ...request },
  );
  if (typeof page === 'string') return page;
  return {
    page: [...page.entries].map((entry) => entry.join('')).join(),
    next: page.next,
    read: batches.join(),
  };
}

test('a page settles its disputed keys by reads, with or without values, and omits the deleted ones', async (t) => {
  const names = ['agreed', 'deleted', 'live'];
  t.like(await list(names), { page: 'agreed,live', read: 'deleted,live' });
  t.like(await list(names, { encode }), { page: 'agreed=local,live=1', read: 'deleted,live' });
  t.like(await list(names, { encode, level: 'linearizable' }), { page: 'agreed=local,live=1' });
});

test('a page ends before a value that has changed while it waited for another', async (t) => {
  t.like(await list(['a', 'changed', 'live'], { encode }), { page: 'a=1', next: 'a' });
});

test('a page at level one settles nothing', async (t) => {
  t.like(await list(['live'], { encode, level: 'one' }), { page: 'live=local', read: '' });
});

test('a page neither lists nor skips a key that cannot be settled', async (t) => {
  const timeoutMs = undefined;
  t.like(await list(['agreed', 'silent', 'up'], { timeoutMs }), { page: 'agreed', next: 'agreed' });
  t.is(await list(['silent', 'up'], { timeoutMs }), 'failed');
  t.like(await list(['silent', 'up'], { timeoutMs, encode }), { page: 'silent=failed,up=1' });
  t.like(await list(['silent', 'silent2'], { timeoutMs, encode }), { page: 'silent=failed', next: 'silent' });
});

test('the first value of a page is read even if that takes longer than the timeout', async (t) => {
  const { page } = await list(['large'], { timeoutMs: 0, encode });
  t.is(page.length, 'large='.length + 300_000);
});

test('a scan is cancelled when its client leaves', async (t) => {
  t.plan(2);
  const { queue, runtime } = createQueue();
  const [connection, { spareBytes }] = [{ destroyed: false }, queue.readBudget];
  runtime.list = () => {
    connection.destroyed = true;
    return () => t.pass();
  };
  await listPage(queue, connection, { listing, level: undefined, timeoutMs: 60_000 });
  t.is(queue.readBudget.spareBytes, spareBytes);
});

test('a page whose only key turns out to be deleted goes on to the next', async (t) => {
  const { queue, runtime } = createQueue();
  runtime.list = ({ after }, onPage) => {
    const name = key(after === undefined ? 'deleted' : 'live');
    onPage({ kind: 'ok', keys: [name], next: name }, () => ({ isDisputed: true, readLocal: undefined }));
    return () => {};
  };
  const request = { listing: { ...listing, limit: 1 }, level: undefined, timeoutMs: 60_000 };
  const page = await listPage(queue, { destroyed: false }, request);
  t.deepEqual(typeof page === 'string' ? page : [[...page.entries.keys()], page.next], [['live'], 'live']);
});
