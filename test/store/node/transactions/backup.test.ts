import test from 'ava';
import { openStream } from '../../../../src/base/lib/random.ts';
import { key } from '../../../../src/base/model/ids.ts';
import { PROTECTED } from '../../../../src/store/node/protections.ts';
import { AtomicCoordinator } from '../../../../src/store/node/transactions/coordinator.ts';

const CELL = JSON.stringify({ content: { value: '1', rev: 'r' } });

/** Only a listing under the barrier finds `hidden`, as if transactions kept renaming it. */
async function probe({ deleted = [], hidden = [] }: { deleted?: string[]; hidden?: string[] }) {
  let swapCount = 0;
  const options = {
    settings: { ...PROTECTED, operationTimeoutTicks: 1000 },
    processId: 'p',
    random: openStream(1, 'test'),
  };
  const coordinator = new AtomicCoordinator(options, {
    guess: () => undefined,
    now: () => 0,
    sleep: () => {},
    list: ({ tombstones }, _, onPage) => {
      const names = [...(tombstones === 'all' ? deleted : []), ...(swapCount === 1 ? hidden : [])];
      setImmediate(onPage, { kind: 'ok', keys: names.map(key), next: undefined });
    },
    operate: ({ kind }, _, onResult) => {
      if (kind === 'cas') swapCount += 1;
      setImmediate(onResult, { kind: 'ok', value: CELL });
    },
  });
  const kind = await new Promise((resolve) =>
    coordinator.call('probe-backup', undefined, { timeoutTicks: 4000 }, (result) => resolve(result.kind)),
  );
  return { kind, swapCount };
}

test('a backup is empty without a barrier only if no key was deleted lately', async (t) => {
  t.deepEqual(await probe({}), { kind: 'empty', swapCount: 0 });
  t.deepEqual(await probe({ deleted: ['txn/a'] }), { kind: 'empty', swapCount: 2 });
  t.deepEqual(await probe({ deleted: ['txn/a'], hidden: ['txn/b'] }), { kind: 'not-empty', swapCount: 2 });
});

test('a probe that finds more than one page takes its barrier down', async (t) => {
  t.deepEqual(await probe({ deleted: ['txn/a'], hidden: ['txn/b', 'txn/c'] }), {
    kind: 'not-empty',
    swapCount: 3,
  });
});
