import test from 'ava';
import { key, type NodeId, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import { tick } from '../../../../src/base/model/time.ts';
import { mergeFlights } from '../../../../src/cluster/cli/incident/merge-flights.ts';
import type { FlightEvent, NodeRecording } from '../../../../src/cluster/server/flight/read-events.ts';
import type { TraceEvent } from '../../../../src/sim/trace/event.ts';
import { DEFAULT_SEAT } from '../../../../src/store/node/core/membership/seat.ts';
import { LAN } from '../../../../src/store/node/profiles.ts';

const [ONE, TWO] = [nodeId(1), nodeId(2)];
/** The time of tick 0, in microseconds. */
const FROM = 5_000_000;
/** A time on the clock of a node, which these tests do not check. */
const NOW = tick(7);

function flight(node: NodeId, events: readonly FlightEvent[], startedAt = 1): NodeRecording {
  const founders = [{ id: ONE, seat: DEFAULT_SEAT }];
  return { node, settings: LAN, founders, startedAt, endedAt: 9_000_000, initialState: [], events };
}

const send = (at: number, number: number): FlightEvent => ({
  at: FROM + at,
  event: { kind: 'sent', tick: NOW, node: ONE, to: TWO, message: { kind: 'epoch', number } },
});
const receive = (at: number, number: number): FlightEvent => ({
  at: FROM + at,
  event: { kind: 'received', tick: NOW, node: TWO, from: ONE, message: { kind: 'epoch', number } },
});
const request = (node: NodeId, at: number, number: number): FlightEvent => ({
  at: FROM + at,
  event: {
    kind: 'requested',
    tick: NOW,
    node,
    request: requestId(number),
    operation: { kind: 'read', key: key(`of n${node}`) },
    expected: null,
  },
});
const reply = (node: NodeId, at: number, number: number): FlightEvent => ({
  at: FROM + at,
  event: {
    kind: 'replied',
    tick: NOW,
    node,
    request: requestId(number),
    outcome: { kind: 'failed', reason: 'unavailable' },
  },
});
const nameOf = (event: TraceEvent) =>
  `${event.tick} ${event.kind}${'node' in event ? ` n${event.node}` : ''}`;
const SET_UP = ['0 host-created n1', '0 host-started n1', '0 host-created n2', '0 host-started n2'];

test('a message is received after it was sent, even if the clock of the receiver is behind', (t) => {
  const events = mergeFlights(
    [flight(ONE, [send(4_000, 1)]), flight(TWO, [receive(2_500, 1), receive(9_000, 2)])],
    [],
    FROM,
  );
  t.deepEqual(events.map(nameOf), [...SET_UP, '4 sent n1', '4 received n2', '9 received n2']);
  const [sent, received] = events.slice(4);
  t.true(sent?.kind === 'sent' && received?.kind === 'received' && sent.message === received.message);
});

test('a process that ended and was started again is down in between', (t) => {
  const flights = [flight(ONE, []), flight(TWO, []), flight(TWO, [], FROM + 30_000)];
  const fault = { node_id: 2, kind: 'ended', since: FROM / 1_000 + 10, until: FROM / 1_000 + 50 } as const;
  t.deepEqual(mergeFlights(flights, [fault], FROM).map(nameOf), [
    ...SET_UP,
    '10 host-crashed n2',
    '29 host-started n2',
  ]);
});

test('a node that was replaced does not start again', (t) => {
  const fault = { node_id: 2, kind: 'ended', since: FROM / 1_000 + 10, until: FROM / 1_000 + 50 } as const;
  const events = mergeFlights([flight(ONE, []), flight(TWO, [])], [fault], FROM);
  t.deepEqual(events.map(nameOf), [...SET_UP, '10 host-crashed n2']);
});

test('a pause that continues has no end, and a pause before the incident is omitted', (t) => {
  const paused = { node_id: 1, kind: 'paused', since: FROM / 1_000 + 10, until: null } as const;
  const earlier = { node_id: 2, kind: 'paused', since: 10, until: 20 } as const;
  const events = mergeFlights([flight(ONE, []), flight(TWO, [])], [paused, earlier], FROM);
  t.deepEqual(events.map(nameOf), [...SET_UP, '10 host-paused n1']);
});

test('requests keep their replies, even if nodes use the same request numbers', (t) => {
  const flights = [
    flight(ONE, [request(ONE, 1_000, 1), reply(ONE, 4_000, 1)]),
    flight(TWO, [request(TWO, 2_000, 1), reply(TWO, 3_000, 1)]),
  ];
  const found = mergeFlights(flights, [], FROM).flatMap((event) =>
    event.kind === 'requested' || event.kind === 'replied'
      ? [`n${event.node} ${event.kind} ${event.request}`]
      : [],
  );
  t.deepEqual(found, ['n1 requested 1', 'n2 requested 2', 'n2 replied 2', 'n1 replied 1']);
});
