import test from 'ava';
import type { SingleModel } from '../../../src/check/consistency/check-model.ts';
import { checkModel, SINGLE_MODELS } from '../../../src/check/consistency/check-model.ts';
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
