import test from 'ava';
import { runInMacrotask } from '../../../../src/base/os/run-in-macrotask.ts';
import { measureBaseline } from '../../../../src/tester/services/baseline/measure-baseline.ts';
import { loadCluster } from '../hosting/small-cluster.ts';
import { formatHooked, formatStore } from './hooked-store.ts';

/** The first request starts repairs, each of which starts so many more, down to this depth. */
async function listNotes(t, fanOut: number, depth: number): Promise<string[]> {
  const hook = `const level = key.startsWith('/repair/') ? Number(key.slice(8)) : globalThis.hasBegun ? Infinity : 0;
    globalThis.hasBegun = true;
    for (let count = 0; level < ${depth} && count < ${fanOut}; count += 1)
      require('node:http').get('http://' + (me === 'db1' ? 'db2' : 'db1') + '/repair/' + (level + 1), { agent: false }, (reply) => reply.resume())`;
  const { build } = loadCluster(t, formatHooked({ rest: 'baseline: false' }), {
    'store.js': formatStore(hook),
  });
  const notes: string[] = [];
  await runInMacrotask(() => measureBaseline(build(1), { norm: true }, (describe) => notes.push(describe())));
  return notes;
}

test('a baseline warns of requests between servers that multiply', async (t) => {
  t.regex(
    (await listNotes(t, 5, 3))[0],
    /the servers have 33 connections to each other \(last request: GET \/repair…\)/,
  );
});

test('many connections in a row get no warning', async (t) => {
  t.deepEqual(await listNotes(t, 1, 84), []);
});
