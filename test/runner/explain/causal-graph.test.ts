import test from 'ava';
import type { Key, NodeId, RequestId } from '../../../src/base/model/ids.ts';
import type { Tick } from '../../../src/base/model/time.ts';
import { CausalGraph } from '../../../src/runner/explain/causal-graph.ts';
import { createFocus } from '../../../src/runner/explain/focus.ts';
import { findWitnessIndexes, selectRelevantEvents } from '../../../src/runner/explain/slice.ts';
import type { RareEvent, TraceEvent } from '../../../src/sim/trace/event.ts';
import type { Message } from '../../../src/store/node/message.ts';

const K = 'k' as Key;
const [N1, N2, N3] = [1, 2, 3].map((id) => id as NodeId) as [NodeId, NodeId, NodeId];
const at = (tick: number) => tick as Tick;
const ask = (request: number, key = K): Message => ({ kind: 'fetch', request: request as RequestId, key });
const asked = (tick: number, node: NodeId, request: number, key = K): TraceEvent => ({
  ...{ kind: 'requested', tick: at(tick), node, request: request as RequestId },
  ...{ operation: { kind: 'read', key }, expected: null },
});
const replied = (tick: number, node: NodeId, request: number): RareEvent => ({
  ...{ kind: 'replied', tick: at(tick), node, request: request as RequestId },
  outcome: { kind: 'ok', value: 'v' },
});

const question = ask(1);
const answer: Message = { kind: 'fetched', request: 1 as RequestId, record: undefined };
const lost = ask(1);
const late = ask(1);
const other = ask(9, 'other' as Key);
const end = replied(6, N1, 1);

/** A read through n1 with a reply of n2, a lost and a late request to n3, and a read of another key. */
const EVENTS: readonly TraceEvent[] = [
  asked(1, N1, 1),
  { kind: 'sent', tick: at(1), node: N1, to: N2, message: question },
  { kind: 'sent', tick: at(1), node: N1, to: N3, message: lost },
  { kind: 'dropped', tick: at(1), node: N1, to: N3, message: lost, reason: 'loss' },
  { kind: 'sent', tick: at(1), node: N1, to: N3, message: late },
  asked(2, N2, 9, 'other' as Key),
  { kind: 'sent', tick: at(2), node: N2, to: N3, message: other },
  { kind: 'received', tick: at(3), node: N2, from: N1, message: question },
  { kind: 'sent', tick: at(3), node: N2, to: N1, message: answer },
  { kind: 'received', tick: at(5), node: N1, from: N2, message: answer },
  end,
  { kind: 'received', tick: at(9), node: N3, from: N1, message: late },
  { kind: 'host-crashed', tick: at(9), node: N3 },
];

test('the causes of a delivery are its sending and the previous event of the receiver', (t) => {
  const graph = new CausalGraph(EVENTS);
  t.deepEqual(graph.findCauses(7), [6, 1]);
  t.deepEqual(graph.findCauses(9), [4, 8]);
  t.deepEqual(graph.findDeliveriesAndDrops(2), [3]);
  t.true(graph.findCauses(11).includes(4));
});

test('a lost packet is no cause of later events', (t) => {
  const past = new CausalGraph(EVENTS).findPast([10]);
  t.is(past[3], 0);
  t.is(past[2], 1);
});

test('the slice has the causes of the reply and the ends of their packets, but no events of other keys', (t) => {
  const graph = new CausalGraph(EVENTS);
  const focus = createFocus({ kind: 'planted', events: [EVENTS[0] as RareEvent, end] });
  t.deepEqual(
    selectRelevantEvents(graph, findWitnessIndexes(graph, [end]), focus),
    [0, 1, 2, 3, 4, 7, 8, 9, 10, 11],
  );
});

test('the slice of the first event has no later events', (t) => {
  const graph = new CausalGraph(EVENTS);
  const focus = createFocus({ kind: 'planted', events: [EVENTS[0] as RareEvent] });
  t.deepEqual(selectRelevantEvents(graph, [0], focus), [0]);
});
