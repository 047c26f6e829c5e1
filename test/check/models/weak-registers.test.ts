import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareArbitrary, type Oracle } from './compare-verdicts.ts';
import type { SmallObject } from './small-operations.ts';

type Operation = ClientOperation;

/** One or two keys, whose values are unique for even seeds and repeat for odd ones. */
function arbitraryRegisters(seed: number): Pick<SmallObject, 'chooseRequest' | 'chooseWrongResult'> {
  const written: Record<string, Json[]> = { x: [null], y: [null] };
  return {
    chooseRequest(draw, serial) {
      const key = seed % 4 < 2 || draw(2) === 0 ? 'x' : 'y';
      const kind = draw(10);
      if (kind < 5) return { f: 'read', key };
      const values = written[key] ?? [];
      const value = seed % 2 === 0 ? serial : ([null, 1, 1, 2, 2][draw(5)] ?? null);
      values.push(value);
      return kind < 9
        ? { f: 'write', key, input: value }
        : { f: 'cas', key, input: [values[draw(values.length)] ?? null, value] };
    },
    chooseWrongResult(draw, { f, key = '' }: Partial<Operation>) {
      const values = written[key] ?? [];
      return f === 'read' ? (values[draw(values.length)] ?? null) : undefined;
    },
  };
}

const isOk = ({ outcome }: Operation): boolean => outcome === 'ok';
const getObserved = ({ f, input, output }: Operation) => (f === 'cas' ? (input as Json[])[0] : output);
const getWritten = ({ f, input }: Operation) => (f === 'cas' ? (input as Json[])[1] : input);
const inSession = (a: Operation, b: Operation): boolean =>
  isOk(a) && a.process === b.process && a.call < b.call;
const inRealTime = (a: Operation, b: Operation): boolean => isOk(a) && (a.return ?? 0) < b.call;

function hasSequence(
  rest: readonly Operation[],
  values: Readonly<Record<string, Json | undefined>>,
): boolean {
  if (!rest.some(isOk)) return true;
  return rest.some((next) => {
    const { f, key = '' } = next;
    if (rest.some((other) => inSession(other, next))) return false;
    if (f !== 'write' && getObserved(next) !== values[key]) return false;
    const others = rest.filter((other) => other !== next);
    return hasSequence(others, f === 'read' ? values : { ...values, [key]: getWritten(next) });
  });
}

test('the verdict on sequential consistency agrees with trying every order', (t) => {
  const oracle: Oracle = (operations) =>
    hasSequence(
      operations.filter(({ outcome }) => outcome !== 'failed'),
      { x: null, y: null },
    );
  compareArbitrary(t, 'sequential', arbitraryRegisters, oracle, {}, 9);
});

/** An order of the writes, and for each read the write that it returned; undefined is the initial value. */
interface Explanation {
  readonly writes: readonly Operation[];
  readonly sources: ReadonlyMap<Operation, Operation | undefined>;
}

function* listOrders(writes: readonly Operation[]): Generator<readonly Operation[]> {
  if (writes.length === 0) yield [];
  for (const first of writes.filter((write) => !writes.some((other) => inRealTime(other, write))))
    for (const rest of listOrders(writes.filter((write) => write !== first))) yield [first, ...rest];
}

function* listSources(
  [read, ...reads]: readonly Operation[],
  writes: readonly Operation[],
): Generator<Explanation['sources']> {
  if (read === undefined) return yield new Map();
  const candidates = writes.filter(
    (write) =>
      write !== read &&
      write.key === read.key &&
      getWritten(write) === getObserved(read) &&
      !inRealTime(read, write),
  );
  for (const source of getObserved(read) === null ? [undefined, ...candidates] : candidates)
    for (const rest of listSources(reads, writes)) yield new Map([...rest, [read, source]]);
}

/** Each guarantee as the writes that a read must not fall behind, and as whether it concerns the history. */
const GUARANTEES = {
  'read-your-writes': {
    listFloors: (read: Operation, { writes }: Explanation) =>
      writes.filter((write) => inSession(write, read)),
    applies: (reads: readonly Operation[], writes: readonly Operation[]) =>
      reads.some((read) => writes.some((write) => write.key === read.key && inSession(write, read))),
  },
  'monotonic-reads': {
    listFloors: (read: Operation, { sources }: Explanation) =>
      [...sources].flatMap(([earlier, source]) => (inSession(earlier, read) ? (source ?? []) : [])),
    applies: (reads: readonly Operation[]) =>
      reads.some((a) => reads.some((b) => a.key === b.key && inSession(a, b))),
  },
  'monotonic-writes': {
    listFloors: (read: Operation, { writes, sources }: Explanation) =>
      [...sources].flatMap(([earlier, seen]) => {
        if (seen === undefined || !inSession(earlier, read)) return [];
        const before = writes.filter((write) => inSession(write, seen));
        return isOk(seen) && before.some((write) => write === sources.get(read)) ? [...before, seen] : before;
      }),
    applies: (reads: readonly Operation[], writes: readonly Operation[]) =>
      [reads, writes].every((list) => new Set(list.map(({ process }) => process)).size < list.length),
  },
} as const;

for (const model of ['read-your-writes', 'monotonic-reads', 'monotonic-writes'] as const)
  test(`the verdict on ${model} agrees with trying every order of the writes`, (t) => {
    const { listFloors, applies } = GUARANTEES[model];
    const isLegal = (explanation: Explanation): boolean => {
      const rank = (write: Operation | undefined) =>
        write === undefined ? -1 : explanation.writes.indexOf(write);
      return [...explanation.sources].every(
        ([read, source]) =>
          (read.f === 'read' || rank(source) < rank(read)) &&
          listFloors(read, explanation).every(
            (floor) => floor.key !== read.key || rank(floor) <= rank(source),
          ),
      );
    };
    const oracle: Oracle = (operations) => {
      const reads = operations.filter((operation) => operation.f !== 'write' && isOk(operation));
      const all = operations.filter(({ f, outcome }) => f !== 'read' && outcome !== 'failed');
      for (const sources of listSources(reads, all))
        for (const writes of listOrders(all))
          if (isLegal({ writes, sources })) return applies(reads, all) || 'vacuous';
      return false;
    };
    compareArbitrary(t, model, arbitraryRegisters, oracle, {}, 8);
  });
