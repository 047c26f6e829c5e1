import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { readCalls } from '../../../src/check/calls/call-history.ts';
import { TraceIndex } from '../../../src/check/trace/trace-index.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { checkFencedLock } from '../../../src/store/checks/fenced-lock.ts';

/** A call that succeeds, except for `refused`, which is a write. A lease lasts 100 ticks. */
type Call = readonly [type: string, token: number, from: number, to: number, previous?: number];

function judge(...calls: readonly Call[]): string {
  const events = calls.flatMap(([type, token, from, to, previous], call): RareEvent[] => {
    const ids = { node: nodeId(1), client: call, call };
    const request = {
      type: type === 'refused' ? 'write' : type,
      lock: 'door',
      ...(type === 'acquire' ? { ttl: 100 } : { token }),
    };
    return [
      { kind: 'called', tick: tick(from), ...ids, text: JSON.stringify(request) },
      {
        kind: 'returned',
        tick: tick(to),
        ...ids,
        text: JSON.stringify(
          type === 'refused' ? { type: 'error', code: 22 } : { type: `${type}_ok`, token, previous },
        ),
      },
    ];
  });
  const trace = new TraceIndex();
  for (const event of events.sort((a, b) => a.tick - b.tick)) trace.add(event);
  const { verdict } = checkFencedLock(trace, readCalls(trace, String));
  return verdict.kind === 'broken' ? verdict.witness.kind : verdict.kind;
}

const FIRST: Call = ['acquire', 5, 0, 10];
const STALE: Call = ['refused', 5, 500, 510];

test('a lock may change hands after a release or a whole lease, and replies may overtake each other', (t) => {
  const write: Call = ['write', 6, 400, 410];
  t.is(judge(FIRST, ['release', 5, 20, 50], ['acquire', 6, 15, 30], write, STALE), 'holds');
  t.is(judge(FIRST, ['write', 5, 90, 120], ['acquire', 6, 15, 100], STALE), 'holds');
  t.is(judge(['acquire', 5, 0, 300], ['acquire', 6, 150, 160], write, STALE), 'holds');
});

test('a lock that never changes hands, or fences no write, shows nothing', (t) => {
  t.is(judge(FIRST, ['acquire', 6, 200, 210]), 'undecided');
  t.is(judge(FIRST, ['write', 5, 20, 30]), 'undecided');
});

test('a lock shows nothing unless a stale token was tried', (t) => {
  const calls: Call[] = [FIRST, ['acquire', 6, 200, 210], ['write', 6, 220, 230]];
  t.is(judge(...calls), 'undecided');
  t.is(judge(...calls, ['refused', 5, 205, 240]), 'undecided');
  t.is(judge(...calls, STALE), 'holds');
});

test('each kind of violation is found', (t) => {
  t.is(judge(FIRST, ['acquire', 5, 200, 210]), 'a token granted twice');
  t.is(judge(FIRST, ['acquire', 4, 200, 210]), 'a falling token');
  t.is(judge(FIRST, ['acquire', 6, 200, 210], ['write', 5, 220, 230]), 'a stale token accepted');
  t.is(judge(FIRST, ['release', 5, 20, 30], ['renew', 5, 40, 50]), 'a stale token accepted');
  t.is(judge(FIRST, ['write', 5, 20, 230, 6]), 'a stale token accepted');
  t.is(judge(FIRST, ['acquire', 6, 20, 99]), 'a lock taken over early');
  t.is(judge(FIRST, ['renew', 5, 50, 60], ['acquire', 6, 20, 149]), 'a lock taken over early');
});
