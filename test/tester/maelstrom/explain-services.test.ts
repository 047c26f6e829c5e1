import test from 'ava';
import { must } from '../../../src/base/lib/assert.ts';
import { chooseRowToExplain } from '../../../src/runner/explain/recording.ts';
import { explainFailure } from '../../../src/runner/explain/story.ts';
import { replyTo, runScripted, type ScriptedNode } from './scripted-runner.ts';

/** A counter that acknowledges additions without storing them in lin-kv. */
const forgetful: ScriptedNode = (_, send) => {
  const pendingReads = new Map<unknown, readonly [string, Record<string, unknown>]>();
  return {
    receive: (src, body) => {
      if (body['type'] === 'add') return send(src, replyTo(body, {}));
      if (body['type'] === 'read') {
        pendingReads.set(pendingReads.size, [src, body]);
        return send('lin-kv', { type: 'read', key: 'sum', msg_id: pendingReads.size - 1 });
      }
      const [client, request] = must(pendingReads.get(body['in_reply_to']), 'a request');
      return send(client, replyTo(request, { value: 0 }));
    },
  };
};

test('an explanation has the requests to services of Maelstrom, and earlier crashes', (t) => {
  const run = runScripted(forgetful, {
    cluster: { nodes: 2 },
    maelstrom: { workload: 'g-counter', ticks: 1000, rate: 20 },
    faults: [{ at: 500, crash: 'n2', until: 600 }],
    expect: { 'g-counter': 'holds' },
  });
  const row = must(chooseRowToExplain(run.judged), 'a broken row');
  const { lines } = explainFailure(run, row, must(row.witness, 'a witness'));
  const named = lines.map(({ text }) => text);
  const replied =
    'lin-kv replies to n0: {"type":"read","key":"sum"} → {"type":"error","code":20,"text":"key does not exist"}';
  t.true(named.includes(replied), named.join('\n'));
  t.true(named.includes('n0 crashes'), named.join('\n'));
  t.true(named.includes('n0 starts'), named.join('\n'));
});
