import test from 'ava';
import { HistoryError } from '../../src/check/history/history-error.ts';
import type { ModelName } from '../../src/check/judge-model.ts';
import {
  createNoModelError,
  getModelClaim,
  guessModel,
  judgeModel,
  modelNames,
} from '../../src/check/judge-model.ts';
import type { ModelOptions } from '../../src/check/models/object-model.ts';
import { parseOperations } from './models/parse-operations.ts';
import { smallCounter } from './models/small-objects.ts';
import { createRandomOperations } from './models/small-operations.ts';

const guesses: readonly (readonly [ModelName | undefined, readonly string[]])[] = [
  ['register', ['a write 1', 'b read = 1']],
  ['register', ['a write {"x":1}', 'b read = {"x":1}']],
  ['cas-register', ['a write 1', 'b cas [1,2]']],
  ['multi-register', ['a write {"x":1,"y":1}', 'b read = {"x":1}']],
  ['multi-register', ['a txn [["write","x",1],["read","y",null]] = [["write","x",1],["read","y",2]]']],
  ['kv', ['a put "x"', 'b append "y"', 'b get = "xy"']],
  ['mutex', ['a acquire', 'a release']],
  ['counter', ['a add 1', 'b read = 1']],
  ['counter', ['a increment']],
  ['set', ['a add 1', 'a add 2', 'b read = [1,2]']],
  ['set-full', ['a add 1', 'b read = [1]', 'a add 2', 'b read = [1,2]']],
  ['fifo-queue', ['a enqueue 1', 'b dequeue = 1']],
  ['total-queue', ['a enqueue 1', 'b drain = [1]']],
  ['bank', ['a read = {"a":1}', 'b transfer {"from":"a","to":"b","amount":1}']],
  ['list-append', ['a txn [["append","x",1],["r","x",null]]']],
  ['rw-register', ['a txn [["w","x",1],["r","y",null]]']],
  ['multi-register', ['a txn [["write","x",1],["read","y",null]]']],
  [undefined, ['a txn [["incr","x",1]]']],
  [undefined, ['a write 1', 'a enqueue 1']],
];
for (const [model, lines] of guesses) {
  test(`the model of ${lines.join(', ')} is guessed: ${model ?? 'none'}`, (t) => {
    t.is(guessModel(parseOperations(lines)), model);
  });
}

test('the error for transactions with unknown steps names them', (t) => {
  const error = createNoModelError(parseOperations(['a txn [["incr","x",1]]']));
  t.regex(error.message, /^history line 1: txn has unsupported steps; expected appends and reads/);
});

test('the error for an unknown verb names it and its line', (t) => {
  const error = createNoModelError(parseOperations(['a write 1', 'a fly']));
  t.regex(error.message, /^history line 3: "fly" is no operation of any model; expected one of read, write/);
});

const refused: readonly (readonly [ModelName, string, RegExp])[] = [
  ['mutex', 'a write 1', /"write" is no operation of mutex; expected one of acquire, release/],
  ['counter', 'a add "x"', /add of "x"; expected a number/],
  ['set', 'a read = 3', /read of 3; expected a list/],
  ['bank', 'a read = 1', /read of 1; expected an object/],
  ['cas-register', 'a cas 1', /cas of 1; expected \[from, to\]/],
  ['fifo-queue', 'a enqueue', /enqueue without a value; expected any JSON value/],
];
for (const [model, line, message] of refused) {
  test(`${model} refuses ${line} with its line`, (t) => {
    const error = t.throws(() => judgeModel(model, parseOperations([line])), { instanceOf: HistoryError });
    t.is(error?.line, 1);
    t.regex(error?.message ?? '', message);
  });
}

test('every key is checked separately', (t) => {
  const operations = parseOperations(['a acquire', 'b acquire']);
  t.is(judgeModel('mutex', operations).kind, 'broken');
  t.is(
    judgeModel(
      'mutex',
      operations.map((operation, index) => ({ ...operation, key: `k${index}` })),
    ).kind,
    'holds',
  );
});

test('an option that a model does not support makes the verdict undecided', (t) => {
  const reasonOf = (model: ModelName, options: ModelOptions): string | undefined => {
    const verdict = judgeModel(model, [], options);
    return verdict.kind === 'undecided' ? verdict.reason : undefined;
  };
  t.is(reasonOf('mutex', { initial: 1 }), 'mutex takes no initial value');
  t.is(reasonOf('counter', { initial: 'x' }), 'counter cannot begin with "x"; expected a number');
  t.is(reasonOf('bank', { absent: 0 }), 'bank takes no value for absent keys');
});

test('a budget that is too small leaves the verdict undecided', (t) => {
  const load = { operations: 400, processes: 20, lies: 0, isSure: true };
  const operations = createRandomOperations(3, smallCounter(5), load);
  const verdict = judgeModel('linearizable-counter', operations, { budget: { steps: 100, words: 1 << 20 } });
  t.deepEqual(verdict, { kind: 'undecided', reason: 'not decided within 100 steps' });
  t.is(judgeModel('linearizable-counter', operations).kind, 'holds');
});

test('every model describes its guarantee', (t) => {
  for (const name of modelNames) t.true(getModelClaim(name).length > 20, name);
});
