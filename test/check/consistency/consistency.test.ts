import test from 'ava';
import type { ConsistencyModel } from '../../../src/base/model/guarantees.ts';
import { findConsistencyByKey, findSmallestK } from '../../../src/check/consistency/consistency-by-key.ts';
import { checkConvergent } from '../../../src/check/consistency/convergent.ts';
import { buildKeyHistory, type KeyHistory } from '../../../src/check/consistency/key-history.ts';
import { checkSession } from '../../../src/check/consistency/session.ts';
import type { History } from '../../../src/check/history/history.ts';
import { partitionByKey } from '../../../src/check/history/partition.ts';
import { defaultBudget } from '../../../src/check/linearizable/round-robin.ts';
import { readHistory } from '../history/history-reader.ts';
import { formatRegisterHistory } from '../register-history.ts';
import { createRandom, createRandomHistory } from '../small-history.ts';

const ALL_MODELS: readonly ConsistencyModel[] = [
  'linearizable',
  'regular',
  'k-atomic',
  'monotonic reads and read your writes',
  'monotonic reads',
  'read your writes',
  'convergent',
];
const SESSION_MODELS: readonly ConsistencyModel[] = [
  'monotonic reads and read your writes',
  'monotonic reads',
  'read your writes',
];

interface Row {
  readonly claim: string;
  readonly lines: readonly string[];
  readonly held: readonly ConsistencyModel[];
  readonly k?: number;
}

const rows: readonly Row[] = [
  { claim: 'one copy holds everything', lines: ['a w1 ok', 'b r ok 1', 'c r ok 1'], held: ALL_MODELS, k: 1 },
  {
    claim: 'new, then old, to two readers during one write is regular and not linearizable',
    lines: ['a w1', 'b r ok 1', 'c r ok 0', 'a ok', 'b r ok 1', 'c r ok 1'],
    held: ['regular', 'k-atomic', ...SESSION_MODELS, 'convergent'],
    k: 2,
  },
  {
    claim: 'the same to one reader is regular without monotonic reads',
    lines: ['a w1', 'b r ok 1', 'b r ok 0', 'a ok', 'b r ok 1', 'c r ok 1'],
    held: ['regular', 'k-atomic', 'read your writes', 'convergent'],
    k: 2,
  },
  {
    claim: 'a stale read after the write is 2-atomic and not regular',
    lines: ['a w1 ok', 'b r ok 0', 'b r ok 1', 'c r ok 1'],
    held: ['k-atomic', ...SESSION_MODELS, 'convergent'],
    k: 2,
  },
  {
    claim: 'a read two writes old is 3-atomic',
    lines: ['a w1 ok', 'a w2 ok', 'b r ok 0', 'b r ok 2', 'c r ok 2'],
    held: ['k-atomic', ...SESSION_MODELS, 'convergent'],
    k: 3,
  },
  {
    claim: 'a read three writes old is beyond the bound',
    lines: ['a w1 ok', 'a w2 ok', 'a w3 ok', 'b r ok 0', 'b r ok 3', 'c r ok 3'],
    held: [...SESSION_MODELS, 'convergent'],
  },
  {
    claim: 'a writer that does not see its own write has monotonic reads only',
    lines: ['a w1 ok', 'a w2 ok', 'a w3 ok', 'a r ok 0', 'a r ok 3', 'b r ok 3'],
    held: ['monotonic reads', 'convergent'],
  },
  {
    claim: 'a reader that goes back has read your writes only',
    lines: ['a w1 ok', 'a w2 ok', 'a w3 ok', 'b r ok 3', 'b r ok 0', 'a r ok 3', 'b r ok 3'],
    held: ['read your writes', 'convergent'],
  },
  {
    claim: 'readers that never agree do not converge',
    lines: ['a w1 ok', 'a w2 ok', 'a w3 ok', 'b r ok 0', 'c r ok 3'],
    held: SESSION_MODELS,
  },
  { claim: 'a value from nowhere leaves nothing', lines: ['a w1 ok', 'b r ok 7', 'c r ok 1'], held: [] },
];
for (const { claim, lines, held, k } of rows) {
  test(`${claim}: only the expected models hold`, (t) => {
    const consistency = findConsistencyByKey(readHistory(formatRegisterHistory(...lines)), { initial: 0 })[0];
    t.deepEqual(consistency?.satisfied, held);
    t.is(consistency?.strongest, held[0] ?? 'none');
    t.deepEqual(consistency?.atomicity, k === undefined ? { kind: 'above', max: 3 } : { kind: 'atomic', k });
  });
}

test('two readers that see two writes in opposite orders violate monotonic reads, with a witness of six operations', (t) => {
  const lines = formatRegisterHistory(
    'a w1',
    'b w2',
    'c r ok 1',
    'd r ok 2',
    'c r ok 2',
    'd r ok 1',
    'a ok',
    'b ok',
  );
  const of = onlyKey(readHistory(lines));
  if (of === undefined) return t.fail('no register');
  const verdict = checkSession(of, { monotonicReads: true, readYourWrites: false, writesAppear: 'once' });
  if (verdict.kind !== 'broken') return t.fail(verdict.kind);
  t.is(verdict.witness.operations.length, 6);
});

test('the witness of a cycle leaves out reads that only follow from it', (t) => {
  const numbers = Array.from({ length: 100 }, (_, i) => i + 1);
  const writes = numbers.map((value) => `a w${value} ok`);
  const reads = numbers.slice(2).map((value) => `b r ok ${value}`);
  const of = onlyKey(readHistory(formatRegisterHistory(...writes, ...reads, 'c r ok 2', 'c r ok 1')));
  if (of === undefined) return t.fail('no register');
  const verdict = checkSession(of, { monotonicReads: true, readYourWrites: false, writesAppear: 'once' });
  if (verdict.kind !== 'broken') return t.fail(verdict.kind);
  t.is(verdict.witness.operations.length, 4);
});

test('a session guarantee respects the real-time order of writes', (t) => {
  const lines = formatRegisterHistory('a w1 ok', 'b w2 ok', 'c r ok 2', 'c r ok 1');
  const of = onlyKey(readHistory(lines));
  if (of === undefined) return t.fail('no register');
  t.is(checkSession(of, { monotonicReads: true, readYourWrites: true, writesAppear: 'once' }).kind, 'broken');
});

test('the value of a repeated write may appear twice only before it is acknowledged', (t) => {
  const promise = { monotonicReads: true, readYourWrites: true } as const;
  const beforeAcknowledgement = onlyKey(
    readHistory(formatRegisterHistory('a w1', 'b w2', 'c r ok 1', 'b ok', 'c r ok 2', 'a ok', 'c r ok 1')),
  );
  const afterAcknowledgement = onlyKey(
    readHistory(formatRegisterHistory('a w1 ok', 'b w2 ok', 'c r ok 1', 'c r ok 2', 'c r ok 1')),
  );
  if (beforeAcknowledgement === undefined || afterAcknowledgement === undefined) return t.fail('no register');
  t.is(checkSession(beforeAcknowledgement, { ...promise, writesAppear: 'once' }).kind, 'broken');
  t.is(checkSession(beforeAcknowledgement, { ...promise, writesAppear: 'until-acknowledged' }).kind, 'holds');
  t.is(checkSession(afterAcknowledgement, { ...promise, writesAppear: 'until-acknowledged' }).kind, 'broken');
});

test('convergence is undecided without reads at the end', (t) => {
  const of = onlyKey(readHistory(formatRegisterHistory('b r ok 0', 'a w1 ok')));
  if (of === undefined) return t.fail('no register');
  t.is(checkConvergent(of).kind, 'undecided');
});

test('a write without a result may take effect between the last reads, but not be undone', (t) => {
  for (const [lines, kind] of [
    [['a w1 ok', 'b w2', 'c r ok 1', 'd r ok 2'], 'undecided'],
    [['a w1 ok', 'b w2', 'c r ok 2', 'd r ok 1'], 'broken'],
    [['a w1 ok', 'b w2 ok', 'c r ok 1', 'd r ok 2'], 'broken'],
    [['a w1 ok', 'b w2', 'c r ok 2', 'd r ok 2'], 'holds'],
  ] as const) {
    const history = onlyKey(readHistory(formatRegisterHistory(...lines)));
    t.is(history === undefined ? 'no register' : checkConvergent(history).kind, kind, lines.join(', '));
  }
});

test('a key is not checked if a value is written twice or it has other operations', (t) => {
  t.is(findConsistencyByKey(readHistory(formatRegisterHistory('a w1 ok', 'a w1 ok')))[0], undefined);
  t.is(
    findConsistencyByKey(readHistory('{"type":"invoke","process":0,"operation":"cas","value":[0,1]}'))[0],
    undefined,
  );
});

test('each of 2 000 random linearizable histories also satisfies all weaker models', (t) => {
  let linearizable = 0;
  for (let seed = 0; seed < 2_000; seed++) {
    const history = createRandomHistory(createRandom(seed), 'unique register');
    const of = onlyKey(history);
    if (of === undefined) return t.fail(`seed ${seed}: no register`);
    const held: readonly ConsistencyModel[] =
      findConsistencyByKey(history, { initial: 0 })[0]?.satisfied ?? [];
    const atomic = findSmallestK(of, 1, 1, defaultBudget).kind === 'atomic';
    if (atomic !== held.includes('linearizable')) return t.fail(`seed ${seed}: ${held.join(', ')}`);
    if (!atomic) continue;
    linearizable++;
    const missing = ALL_MODELS.slice(0, 6).filter((model) => !held.includes(model));
    if (missing.length > 0) return t.fail(`seed ${seed}: not ${missing.join(', ')}`);
  }
  t.true(linearizable > 300, `${linearizable}`);
});

function onlyKey(history: History): KeyHistory | undefined {
  return buildKeyHistory(history, partitionByKey(history), 0, 0);
}
