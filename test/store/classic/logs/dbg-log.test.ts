import test from 'ava';
import { type Key, nodeId, requestId } from '../../../../src/base/model/ids.ts';
import type { Operation, OperationKind } from '../../../../src/base/model/operation.ts';
import { tick } from '../../../../src/base/model/time.ts';
import type { RareEvent } from '../../../../src/sim/trace/event.ts';
import { DbgLog } from '../../../../src/store/classic/logs/dbg-log.ts';
import type { Note } from '../../../../src/store/node/note.ts';
import { readLog } from './read-whole-log.ts';

const k = 'k' as Key;

function writeLog(events: readonly RareEvent[]): string {
  let text = '';
  const log = new DbgLog((chunk) => {
    text += chunk;
  });
  for (const event of events) log.add(event);
  log.end();
  return text;
}

function writeLines(...events: readonly RareEvent[]): readonly string[] {
  return writeLog(events).split('\n').slice(1, -1);
}

function noted(note: Note, at = 101): RareEvent {
  return { kind: 'noted', tick: tick(at), node: nodeId(3), note };
}

function requested(operation: Operation, expected: string | null): RareEvent {
  return { kind: 'requested', tick: tick(150), node: nodeId(3), request: requestId(7), operation, expected };
}

function result(
  kind: 'operation-judged' | 'operation-decided',
  verb: OperationKind,
  success: boolean,
  value: string | null,
): RareEvent {
  return noted({ kind, request: requestId(7), verb, success, key: k, value });
}

test('the first line is 131', (t) => {
  t.is(writeLog([]), '131\n');
});

test('a new host logs APP and APP MP2, each on a line that begins with a blank', (t) => {
  t.is(
    writeLog([{ kind: 'host-created', tick: tick(0), node: nodeId(12) }]),
    '131\n 12.0.0.0:0 [0] APP\n 12.0.0.0:0 [0] APP MP2\n',
  );
});

const member = nodeId(2);
const STATES: readonly (readonly [RareEvent, string])[] = [
  [noted({ kind: 'group-started' }, 0), ' 3.0.0.0:0 [0] Starting up group...'],
  [noted({ kind: 'join-requested', introducer: nodeId(1) }, 0), ' 3.0.0.0:0 [0] Trying to join...'],
  [noted({ kind: 'member-joined', member }, 1), ' 3.0.0.0:0 [1] Node 2.0.0.0:0 joined at time 1'],
  [noted({ kind: 'member-removed', member }, 121), ' 3.0.0.0:0 [121] Node 2.0.0.0:0 removed at time 121'],
  [{ kind: 'host-crashed', tick: tick(100), node: nodeId(3) }, ' 3.0.0.0:0 [100] Node failed at time=100'],
];

for (const [event, line] of STATES) {
  test(`an event is logged as “${line}”`, (t) => {
    t.deepEqual(writeLines(event), [line]);
  });
}

const OPERATIONS: readonly (readonly [Operation, string | null, string])[] = [
  [{ kind: 'create', key: k, value: 'v' }, 'v', 'CREATE OPERATION KEY: k VALUE: v at time: 150'],
  [{ kind: 'read', key: k }, 'v', 'READ OPERATION KEY: k VALUE: v at time: 150'],
  [{ kind: 'update', key: k, value: 'v' }, 'v', 'UPDATE OPERATION KEY: k VALUE: v at time: 150'],
  [{ kind: 'delete', key: k }, 'v', 'DELETE OPERATION KEY: k VALUE: v at time: 150'],
  [{ kind: 'read', key: 'invalidKey' as Key }, null, 'READ OPERATION KEY: invalidKey at time: 150'],
  [{ kind: 'delete', key: 'invalidKey' as Key }, null, 'DELETE OPERATION KEY: invalidKey at time: 150'],
  [
    { kind: 'update', key: 'invalidKey' as Key, value: 'invalidValue' },
    'invalidValue',
    'UPDATE OPERATION KEY: invalidKey VALUE: invalidValue at time: 150',
  ],
];

for (const [operation, expected, text] of OPERATIONS) {
  test(`a request is logged as “${text}”`, (t) => {
    t.deepEqual(writeLines(requested(operation, expected)), [` 3.0.0.0:0 [150] ${text}`]);
  });
}

const RESULTS: readonly (readonly [OperationKind, boolean, string | null, string])[] = [
  ['create', true, 'v', 'create success at time 101, transID=7, key=k, value=v'],
  ['create', false, 'v', 'create fail at time 101, transID=7, key=k, value=v'],
  ['read', true, 'v', 'read success at time 101, transID=7, key=k, value=v'],
  ['read', false, null, 'read fail at time 101, transID=7, key=k'],
  // A read that found a value, but could not repair a quorum in time.
  ['read', false, 'v', 'read fail at time 101, transID=7, key=k'],
  ['update', true, 'v', 'update success at time 101, transID=7, key=k, value=v'],
  ['update', false, 'v', 'update fail at time 101, transID=7, key=k, value=v'],
  ['delete', true, null, 'delete success at time 101, transID=7, key=k'],
  ['delete', false, null, 'delete fail at time 101, transID=7, key=k'],
];

for (const [verb, success, value, text] of RESULTS) {
  test(`replica and coordinator log “${text}”${value === 'v' && !success ? ' for a found value' : ''}`, (t) => {
    t.deepEqual(
      writeLines(
        result('operation-judged', verb, success, value),
        result('operation-decided', verb, success, value),
      ),
      [` 3.0.0.0:0 [101] server: ${text}`, ` 3.0.0.0:0 [101] coordinator: ${text}`],
    );
  });
}

test('events that the classic log does not have are left out', (t) => {
  const silent: readonly RareEvent[] = [
    { kind: 'host-started', tick: tick(1), node: nodeId(1) },
    { kind: 'loss-changed', tick: tick(50), loss: { numerator: 1, denominator: 10 } },
    { kind: 'act-skipped', tick: tick(50), act: 'fail nodes', reason: 'nobody left' },
    {
      kind: 'replied',
      tick: tick(50),
      node: nodeId(1),
      request: requestId(0),
      outcome: { kind: 'ok', value: null },
    },
    noted({ kind: 'member-suspected', member }),
    noted({ kind: 'member-cleared', member }),
    noted({ kind: 'records-sent', target: member, records: 3 }),
    noted({ kind: 'record-dropped', key: k }),
  ];
  t.is(writeLog(silent), '131\n');
});

function findLoggedJoins(nodes: number): readonly number[] {
  const events: RareEvent[] = [];
  for (let node = 1; node <= nodes; node += 1)
    events.push({ kind: 'host-created', tick: tick(0), node: nodeId(node) });
  for (const node of [1, 2]) {
    const note: Note = { kind: 'member-joined', member: nodeId(5) };
    events.push({ kind: 'noted', tick: tick(1), node: nodeId(node), note });
  }
  return readLog(writeLog(events))
    .records.filter(({ kind }) => kind === 'joined')
    .map(({ node }) => node);
}

test('with up to 1 000 nodes every node logs joins, with more only the introducer', (t) => {
  t.deepEqual(findLoggedJoins(1000), [1, 2]);
  t.deepEqual(findLoggedJoins(1001), [1]);
});

test('a long log is emitted in chunks of whole lines', (t) => {
  const chunks: string[] = [];
  const log = new DbgLog((chunk) => chunks.push(chunk));
  for (let i = 0; i < 5000; i += 1) log.add(noted({ kind: 'member-removed', member }, i));
  log.end();
  t.true(chunks.length > 2);
  t.true(chunks.every((chunk) => chunk.endsWith('\n')));
  t.is(readLog(chunks.join('')).records.length, 5000);
});
