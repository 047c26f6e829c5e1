import test from 'ava';
import { nodeId } from '../../../src/base/model/ids.ts';
import { tick } from '../../../src/base/model/time.ts';
import { composeLines } from '../../../src/runner/explain/line.ts';
import {
  draftServedRequestLines,
  findServedRequests,
  summarizeServedRequests,
} from '../../../src/runner/explain/served-requests.ts';
import type { RareEvent, TraceEvent } from '../../../src/sim/trace/event.ts';

const SERVER = { tick: tick(5), node: nodeId(1) };
const FAILURE: RareEvent = {
  ...SERVER,
  kind: 'noted',
  note: { kind: 'claim-failed', claim: 'sold once', place: 'shop.js:1:1' },
};

function segment(fromClient: boolean, seq: number, line: string) {
  return {
    kind: 'guest',
    text: JSON.stringify({ id: 'c', fromClient, kind: 'data', seq, ack: 1, data: `${line}\r\n\r\n` }),
  } as const;
}

function request(client: number, path: string, seq = 1): TraceEvent {
  return {
    ...SERVER,
    kind: 'received',
    from: nodeId(client),
    message: segment(true, seq, `POST ${path} HTTP/1.1`),
  };
}

function response(client: number, status: string, seq = 1): TraceEvent {
  return { ...SERVER, kind: 'sent', to: nodeId(client), message: segment(false, seq, `HTTP/1.1 ${status}`) };
}

const describe = (events: readonly TraceEvent[]) =>
  summarizeServedRequests(findServedRequests(events, [FAILURE]));

test('a failed assertion is explained by the requests that overlapped, and not by earlier or later ones', (t) => {
  const events = [
    request(4, '/earlier'),
    response(4, '200 OK'),
    request(2, '/buy'),
    request(3, '/buy'),
    response(2, '200 OK'),
    FAILURE,
    request(5, '/later'),
    response(3, '201 Created'),
  ];
  t.is(
    describe(events),
    'it was serving POST /buy of n2 (200 OK) and POST /buy of n3 (201 Created) at the same time',
  );
  t.deepEqual(
    composeLines(draftServedRequestLines(findServedRequests(events, [FAILURE]))).map(({ text }) => text),
    [
      'n1 receives POST /buy from n2',
      'n1 receives POST /buy from n3, and has not yet answered POST /buy of n2',
      'n1 answers POST /buy of n2: 200 OK',
      'n1 answers POST /buy of n3: 201 Created',
    ],
  );
});

test('a repeated segment is no second request, and an interim response no answer', (t) => {
  const events = [request(2, '/buy'), request(2, '/buy'), response(2, '100 Continue'), FAILURE];
  t.is(describe(events), 'it was serving POST /buy of n2 (no response)');
});

test('an assertion outside of any request names none', (t) => {
  t.is(describe([request(2, '/buy'), response(2, '200 OK'), FAILURE]), '');
});
