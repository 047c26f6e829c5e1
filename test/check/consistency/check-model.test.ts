import test from 'ava';
import { checkModel, SINGLE_MODELS, type SingleModel } from '../../../src/check/consistency/check-model.ts';
import { findConsistencyByKey } from '../../../src/check/consistency/consistency-by-key.ts';
import type { History } from '../../../src/check/history/history.ts';
import { HistoryBuilder } from '../../../src/check/history/history-builder.ts';
import { readHistory } from '../history/history-reader.ts';
import { formatRegisterHistory } from '../register-history.ts';

const cases: readonly { claim: string; lines: readonly string[]; keeps: readonly SingleModel[] }[] = [
  {
    claim: 'a register',
    lines: ['a w1 ok', 'b r ok 1', 'b r ok 1', 'c r ok 1'],
    keeps: SINGLE_MODELS,
  },
  {
    claim: 'new, then old, while the write is under way',
    lines: ['a w1', 'b r ok 1', 'b r ok 0', 'a ok', 'b r ok 1', 'c r ok 1'],
    keeps: ['regular', 'k-atomic', 'monotonic reads', 'read your writes', 'convergent'],
  },
  {
    claim: 'a reader that goes back after the write was acknowledged',
    lines: ['a w1 ok', 'b r ok 1', 'b r ok 0', 'b r ok 1', 'c r ok 1'],
    keeps: ['k-atomic', 'read your writes', 'convergent'],
  },
  {
    claim: 'a writer that does not see what it wrote',
    lines: ['a w1 ok', 'a r ok 0', 'b r ok 1', 'a r ok 1'],
    keeps: ['k-atomic', 'monotonic reads', 'convergent'],
  },
  {
    claim: 'a value four writes old',
    lines: ['a w1 ok', 'a w2 ok', 'a w3 ok', 'a w4 ok', 'b r ok 1', 'c r ok 1'],
    keeps: ['monotonic reads', 'read your writes', 'convergent'],
  },
  {
    claim: 'readers that never agree',
    lines: ['a w1 ok', 'a w2 ok', 'b r ok 1', 'c r ok 2'],
    keeps: ['k-atomic', 'monotonic reads', 'read your writes'],
  },
];
for (const { claim, lines, keeps } of cases) {
  test(`the models that hold for ${claim}`, (t) => {
    const history = readHistory(formatRegisterHistory(...lines));
    const satisfied = SINGLE_MODELS.filter(
      (model) => checkModel(history, model, { initial: 0 }).kind === 'holds',
    );
    t.deepEqual(satisfied, keeps);
  });
}

test('the witness of a broken model has at least two operations', (t) => {
  const history = readHistory(
    formatRegisterHistory('a w1 ok', 'a w2 ok', 'a w3 ok', 'a w4 ok', 'b r ok 1', 'b r ok 4', 'b r ok 1'),
  );
  for (const model of ['linearizable', 'regular', 'k-atomic', 'monotonic reads'] as const) {
    const verdict = checkModel(history, model, { initial: 0 });
    t.is(verdict.kind, 'broken', model);
    if (verdict.kind === 'broken') t.true(verdict.witness.operations.length >= 2);
  }
});

test('guarantees to a client are checked in the history with one process for each client', (t) => {
  const withoutSessions = readHistory(formatRegisterHistory('a w1 ok', 'b r ok 1', 'c r ok 0'));
  const joined = readHistory(formatRegisterHistory('a w1 ok', 'b r ok 1', 'b r ok 0'));
  t.is(
    checkModel(withoutSessions, 'monotonic reads', { initial: 0 }).kind,
    'undecided',
    'nobody asked twice',
  );
  t.is(checkModel(withoutSessions, 'monotonic reads', { initial: 0, sessions: joined }).kind, 'broken');
});

test('only linearizability is checked for keys that are created', (t) => {
  const history = readHistory('{"type":"invoke","process":1,"operation":"create","key":"x","value":1}');
  for (const model of SINGLE_MODELS)
    t.is(checkModel(history, model).kind, model === 'linearizable' ? 'holds' : 'undecided', model);
});

/** Sequential operations of one client, such as `write x 1, read x 1`. */
function buildSequentialHistory(operations: string): History {
  const builder = new HistoryBuilder();
  for (const [verb, key = '', value = ''] of operations.split(', ').map((text) => text.split(' '))) {
    const operation = verb === 'write' ? 'write' : 'read';
    builder.add({ type: 'invoke', process: 0, operation, key, ...(verb === 'write' ? { value } : {}) });
    builder.add({ type: 'ok', process: 0, operation, key, value });
  }
  return builder.build();
}

test('a read that is four writes old breaks k-atomicity, whatever other keys were written in between', (t) => {
  const history = buildSequentialHistory(
    'write x 1, write x 2, write x 3, write x 4, write y 9, write y 1, read x 1',
  );
  t.is(checkModel(history, 'k-atomic').kind, 'broken');
  t.deepEqual(
    findConsistencyByKey(history).map((key) => key?.atomicity.kind),
    ['above', 'atomic'],
  );
});

test('linearizable keys are called linearizable when their operations are interleaved', (t) => {
  const history = buildSequentialHistory('write x 1, write y 2, read x 1, read y 2');
  t.deepEqual(
    findConsistencyByKey(history).map((key) => key?.strongest),
    ['linearizable', 'linearizable'],
  );
});
