import test from 'ava';
import type { Access } from '../../../src/check/recovery/accesses.ts';
import { disagree, readBack } from '../../../src/check/recovery/read-back.ts';
import type { TraceIndex } from '../../../src/check/trace/trace-index.ts';

/** Each access is `kind value start end [outcome] [host]`, where `-` is no value. Passes begin at 100 and 200. */
function judge(...lines: readonly string[]) {
  const accesses = lines.map((line) => {
    const [kind, text = '', start, end, outcome = 'ok', node = '1'] = line.split(' ');
    const call = { position: Number(start), event: { node: Number(node) } };
    return {
      kind,
      key: 'k',
      value: text === '-' ? null : text,
      elements: text.split(','),
      outcome,
      call,
      end: { position: Number(end) },
    };
  });
  const [key] = readBack(
    accesses as unknown as Access[],
    { readPasses: [{ position: 100 }, { position: 200 }] } as TraceIndex,
  );
  return [
    ...(key?.lost.map(({ value }) => `lost ${value}`) ?? []),
    ...(disagree(key?.reads ?? []) ? ['diverged'] : []),
    ...(key?.isInDoubt ? ['in doubt'] : []),
  ].join();
}

for (const [title, expected, ...history] of [
  ['a missing value is lost', 'lost a', 'put a 1 2', 'read - 101 102'],
  ['an older value is a loss', 'lost b', 'put a 1 2', 'put b 3 4', 'read a 101 102'],
  ['either of two concurrent writes may stay', '', 'put a 1 4', 'put b 2 3', 'read a 101 102'],
  ['a write of unknown fate may come late', '', 'put a 1 2 unknown', 'put b 3 4', 'read a 101 102'],
  [
    'a write of unknown fate excuses no empty key',
    'lost a',
    'put a 1 2',
    'put b 3 4 unknown',
    'read - 101 102',
  ],
  ['a failed write replaces nothing', 'lost a', 'put a 1 2', 'put b 3 4 failed', 'read b 101 102'],
  ['a deleted value must not return', 'lost null', 'put a 1 2', 'put - 3 4', 'read a 101 102'],
  ['only the last pass counts', '', 'put a 1 2', 'read - 101 102 ok 2', 'read a 201 202'],
  ['a value that vanishes between passes is lost', 'lost a', 'put a 1 2', 'read a 101 102', 'read - 201 202'],
  ['a value on one host is not lost', 'diverged', 'put a 1 2', 'read a 101 102', 'read - 103 104 ok 2'],
  ['a refusal is no value', '', 'put a 1 2', 'read a 101 102', 'read - 103 104 failed 2'],
  [
    'a list must have each element',
    'lost 2',
    'add 1 1 2',
    'add 2 3 4',
    'add 3 5 6 unknown',
    'read 1 101 102',
  ],
  ['a dequeued element is not lost', '', 'add 1 1 2', 'take 1 3 4', 'read - 101 102'],
  [
    'a dequeue of unknown fate excuses one element',
    'lost 2',
    'add 1 1 2',
    'add 2 3 4',
    'take - 5 6 unknown',
    'read - 101 102',
  ],
  ['a failed dequeue excuses nothing', 'lost 1', 'add 1 1 2', 'take 1 3 4 failed', 'read - 101 102'],
  ['an empty dequeue excuses nothing', 'lost 1', 'add 1 1 2', 'take - 3 4', 'read - 101 102'],
  [
    'a final dequeue of unknown fate leaves a doubt',
    'in doubt',
    'add 1 1 2',
    'take - 101 102 unknown',
    'read - 103 104',
  ],
  ['it leaves none if nothing is missing', '', 'add 1 1 2', 'take - 101 102 unknown', 'read 1 103 104'],
  ['it takes nothing from an empty queue', 'lost 1', 'add 1 1 2', 'read - 101 102', 'take - 103 104 unknown'],
  ['an element that was seen can be lost', 'lost 1', 'add 1 1 2', 'read 1 3 4', 'read - 101 102'],
  ['an element on one host is not lost', 'diverged', 'add 1 1 2', 'read - 101 102', 'read 1 103 104 ok 2'],
  ['a dequeue is no final read', '', 'add 1 1 2', 'add 2 3 4', 'take 1 101 102'],
] as const)
  test(title, (t) => void t.is(judge(...history), expected));
