import test from 'ava';
import type { NodeId } from '../../../src/base/model/ids.ts';
import type { Tick } from '../../../src/base/model/time.ts';
import { listHttpRequests } from '../../../src/runner/recording/list-http-requests.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';

function said(tick: number, node: number, text: string): RareEvent {
  return { kind: 'noted', tick: tick as Tick, node: node as NodeId, note: { kind: 'said', text } };
}

test('each HTTP request ends with its own response, even if others are equal', (t) => {
  const events = [
    said(1, 2, 'asks shop1: GET /a'),
    said(2, 3, 'asks shop1: GET /a'),
    said(3, 2, 'asks shop1: GET /a'),
    said(4, 3, 'asked shop1: GET /a → ECONNRESET'),
    said(5, 2, 'asked shop1: GET /a → 200'),
    said(6, 2, 'has asked enough'),
  ];
  const bars = listHttpRequests(events, (event) => events.indexOf(event));
  t.deepEqual(
    bars.map(({ text, from, to, requestEvent, endEvent, result, end }) => [
      text,
      from,
      to,
      requestEvent,
      endEvent,
      result,
      end,
    ]),
    [
      ['n2 to shop1: GET /a', 1, 5, 0, 4, '200', 'ok'],
      ['n3 to shop1: GET /a', 2, 4, 1, 3, 'ECONNRESET', 'failed'],
      ['n2 to shop1: GET /a', 3, Number.POSITIVE_INFINITY, 2, -1, 'no response', 'open'],
    ],
  );
});
