import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { readCalls } from '../../../src/check/calls/call-history.ts';
import { TraceIndex } from '../../../src/check/trace/trace-index.ts';
import { checkBankTotal } from '../../../src/store/checks/bank-total.ts';

/** Judges a transfer between two accounts of 10, and then a backup with these balances. */
function judge(a: number, b: number): string {
  const trace = new TraceIndex();
  for (const [call, type] of ['transfer', 'backup'].entries()) {
    const ids = { node: nodeId(1), client: 1, call, tick: tick(call) };
    const reply = { type: `${type}_ok`, ...(type === 'backup' && { value: { a, b } }) };
    trace.add({ kind: 'called', ...ids, text: JSON.stringify({ type }) });
    trace.add({ kind: 'returned', ...ids, text: JSON.stringify(reply) });
  }
  return checkBankTotal(readCalls(trace, String), 20).verdict.kind;
}

test('a backup must have the total, and shows nothing unless it holds a transfer', (t) => {
  t.deepEqual([judge(7, 13), judge(7, 10), judge(10, 10)], ['holds', 'broken', 'undecided']);
});
