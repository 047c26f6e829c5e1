import test from 'ava';
import type { HistoryEvent } from '../../../src/check/history/event.ts';
import { operationAt } from '../../../src/check/history/history.ts';
import {
  ClientHistory,
  chooseHistoryModel,
  type HistoryModel,
} from '../../../src/runner/run/client-history.ts';
import type { RareEvent } from '../../../src/sim/trace/event.ts';
import { atTick, parseOperation } from '../../check/trace/trace-events.ts';
import { decided, gaveUp, replied, requested, sloppy } from '../../store/checks/operation-events.ts';
import { createScenario } from './drills.ts';

function translate(family: HistoryModel, ...events: readonly RareEvent[]): readonly string[] {
  const history = new ClientHistory(family);
  return events.flatMap((event) => {
    const historyEvents = history.add(event);
    return historyEvents === undefined ? [] : [say(historyEvents)];
  });
}

function say({ type, process, operation, value }: HistoryEvent): string {
  return [type, process, operation, ...(value === undefined ? [] : [JSON.stringify(value)])].join(' ');
}

test('puts of registers are writes in the history', (t) => {
  const events = [
    requested(0, 'put a', 1, 3),
    replied(0, 'ok a'),
    requested(1, 'read', 1, 3),
    replied(1, 'ok a'),
  ];
  t.deepEqual(translate('register', ...events), [
    'invoke 3 write "a"',
    'ok 3 write',
    'invoke 3 read',
    'ok 3 read "a"',
  ]);
});

test('reads of keys that are created and deleted are gets in the history', (t) => {
  const events = [
    requested(0, 'put a', 1, 3),
    replied(0, 'ok a'),
    requested(1, 'read', 1, 3),
    replied(1, 'ok a'),
  ];
  t.deepEqual(translate('kv', ...events), ['invoke 3 put "a"', 'ok 3 put', 'invoke 3 get', 'ok 3 get "a"']);
});

test('a read of a missing key returns null from a register, and no value from a store', (t) => {
  const events = [requested(0, 'read', 1, 3), replied(0, 'failed not-found')];
  t.deepEqual(translate('register', ...events), ['invoke 3 read', 'ok 3 read null']);
  t.deepEqual(translate('kv', ...events), ['invoke 3 get', 'ok 3 get']);
});

test('a read without an available replica is a failed one', (t) => {
  t.deepEqual(translate('kv', requested(0, 'read', 1, 3), replied(0, 'failed unavailable')), [
    'invoke 3 get',
    'fail 3 get',
  ]);
});

test('create, update and delete keep their names, and may fail', (t) => {
  const events = ['create a', 'update b', 'delete'].flatMap((text, i) => [
    requested(i, text, 1, 3),
    replied(i, i === 1 ? 'ok b' : 'failed exists'),
  ]);
  t.deepEqual(translate('kv', ...events), [
    'invoke 3 create "a"',
    'fail 3 create',
    'invoke 3 update "b"',
    'ok 3 update',
    'invoke 3 delete',
    'fail 3 delete',
  ]);
});

test('an acknowledged sloppy write has an unknown result, and is marked', (t) => {
  const history = new ClientHistory('register');
  const events = [...sloppy(requested(0, 'put a', 1, 3)), replied(0, 'ok a'), requested(1, 'read', 1, 3)];
  const historyEvents = events.map((event) => history.add(event));
  t.deepEqual(
    historyEvents.map((event) => event && [say(event), event.sloppy]),
    [
      ['invoke 3 write "a"', undefined],
      ['info 3 write', true],
      ['invoke 3b read', undefined],
    ],
  );
});

test('a client continues as a new process after an unknown result', (t) => {
  const events = [
    requested(0, 'put a', 1, 3),
    replied(0, 'unknown timeout'),
    requested(1, 'put b', 1, 3),
    gaveUp(1, 3),
    requested(2, 'read', 1, 3),
    replied(2, 'ok b'),
  ];
  t.deepEqual(translate('register', ...events), [
    'invoke 3 write "a"',
    'info 3 write',
    'invoke 3b write "b"',
    'info 3b write',
    'invoke 3c read',
    'ok 3c read "b"',
  ]);
});

test('the suffix of a process after z is aa', (t) => {
  const events = Array.from({ length: 27 }, (_, i) => [requested(i, 'put a', 1, 3), gaveUp(i, 3)]).flat();
  const names = translate('register', ...events).map((line) => line.split(' ')[1]);
  t.deepEqual([names[50], names[52]], ['3z', '3aa']);
});

test('a reply is ignored if the client has given up or already has one', (t) => {
  const late = [requested(0, 'put a', 1, 3), gaveUp(0, 3), replied(0, 'ok a')];
  t.deepEqual(translate('register', ...late), ['invoke 3 write "a"', 'info 3 write']);
  const twice = [requested(0, 'put a', 1, 3), replied(0, 'ok a'), replied(0, 'ok a'), replied(7, 'ok a')];
  t.deepEqual(translate('register', ...twice), ['invoke 3 write "a"', 'ok 3 write']);
});

test('each request of the scenario itself is a process', (t) => {
  const events = [requested(0, 'put a'), requested(1, 'read'), replied(1, 'ok a'), replied(0, 'ok a')];
  t.deepEqual(translate('kv', ...events), [
    'invoke r0 put "a"',
    'invoke r1 get',
    'ok r1 get "a"',
    'ok r0 put',
  ]);
});

test('the events of the run behind an operation are found', (t) => {
  const clients = new ClientHistory('register');
  const run = [
    ...atTick(5, requested(0, 'put a', 1, 3)),
    ...atTick(6, decided(0, 'put a', '5@n1')),
    ...atTick(7, replied(0, 'ok a'), requested(1, 'read', 1, 3)),
    ...atTick(9, replied(1, 'ok a')),
  ];
  for (const event of run) clients.add(event);
  const history = clients.history();
  t.is(history.size, 2);
  t.deepEqual(clients.findTraceEvents([operationAt(history, 1)]), [run[3], run[4]]);
  t.deepEqual(clients.findTraceEvents([operationAt(history, 1), operationAt(history, 0)]), [
    run[0],
    run[2],
    run[3],
    run[4],
  ]);
});

test('a session has all processes of one client', (t) => {
  const clients = new ClientHistory('register');
  const run = [
    requested(0, 'put a', 1, 3),
    gaveUp(0, 3),
    requested(1, 'read', 1, 3),
    requested(2, 'read', 1, 33),
    requested(3, 'read'),
  ];
  for (const event of run) clients.add(event);
  const names = (of: ReturnType<typeof clients.history>) =>
    Array.from(of.process, (row) => of.processes[row]);
  t.deepEqual(names(clients.history()), [3, '3b', 33, 'r3']);
  t.deepEqual(names(clients.buildClientSessions()), [3, 3, 33, 'r3']);
});

test('keys are registers if they are only read and put', (t) => {
  t.is(chooseHistoryModel(createScenario()), 'register');
  t.is(chooseHistoryModel(createScenario({ workload: { kind: 'churn' } })), 'kv');
  t.is(chooseHistoryModel({ ...createScenario(), workload: undefined }), 'kv');
  const create = {
    kind: 'request',
    at: 5,
    request: 0,
    operation: parseOperation('create a'),
    expected: 'a',
  } as const;
  t.is(chooseHistoryModel(createScenario({ actions: [create] })), 'kv');
  t.is(
    chooseHistoryModel(createScenario({ actions: [{ ...create, operation: parseOperation('put a') }] })),
    'register',
  );
});
