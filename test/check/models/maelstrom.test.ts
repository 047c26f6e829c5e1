import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import { guessModel } from '../../../src/check/judge-model.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareArbitrary, type Oracle } from './compare-verdicts.ts';
import { smallSet } from './small-objects.ts';
import type { SmallObject } from './small-operations.ts';

type Arbitrary = Pick<SmallObject, 'chooseRequest' | 'chooseWrongResult'>;

const isOk = ({ outcome }: ClientOperation): boolean => outcome === 'ok';

test('each echo must return its request', (t) => {
  const echoes: Arbitrary = {
    chooseRequest: (draw) => ({ f: 'echo', input: draw(3) }),
    chooseWrongResult: (draw, { input = null }) => ({
      type: 'echo_ok',
      echo: draw(4) === 0 ? draw(3) : input,
    }),
  };
  compareArbitrary(
    t,
    'echo',
    () => echoes,
    (operations) =>
      operations.filter(isOk).every(({ input, output }) => (output as { echo: Json }).echo === input),
  );
});

test('no two identifiers may be equal', (t) => {
  const ids: Arbitrary = {
    chooseRequest: () => ({ f: 'generate' }),
    chooseWrongResult: (draw) => [draw(3), draw(3)],
  };
  compareArbitrary(
    t,
    'unique-ids',
    () => ids,
    (operations) => {
      const given = operations.filter(isOk).map(({ output }) => String(output));
      return new Set(given).size === given.length;
    },
  );
});

/** Marks most reads as final. */
function withFinalReads({ chooseRequest, chooseWrongResult }: Arbitrary): Arbitrary {
  return {
    chooseRequest(draw, serial) {
      const request = chooseRequest(draw, serial);
      return request.f === 'read' && draw(4) > 0 ? { ...request, final: true } : request;
    },
    chooseWrongResult,
  };
}

const hasAllInTheEnd: Oracle = (operations) => {
  const reads = operations.filter((read) => read.f === 'read' && isOk(read));
  const lists = reads.map(({ output }) => output as readonly Json[]);
  const adds = operations.filter(({ f }) => f === 'add');
  const wereSent = reads.every((read) =>
    (read.output as readonly Json[]).every((element) =>
      adds.some(({ input, call }) => input === element && call < (read.return ?? 0)),
    ),
  );
  if (!wereSent || lists.some((list) => new Set(list).size < list.length)) return false;
  const known = [...lists.flat(), ...adds.filter(isOk).map(({ input = null }) => input)];
  const finals = reads.filter(({ final }) => final).map(({ output }) => output as readonly Json[]);
  if (finals.length === 0 || known.length === 0) return 'vacuous';
  return finals.every((list) => known.every((element) => list.includes(element)));
};

test('every final read of a broadcast must have every element', (t) => {
  compareArbitrary(t, 'broadcast', () => withFinalReads(smallSet()), hasAllInTheEnd);
});

test('g-set follows the same rule where reads are marked as final', (t) => {
  const createSet = (): Arbitrary => {
    const { chooseRequest, chooseWrongResult } = smallSet();
    return {
      chooseRequest: (draw, serial) => ({ ...chooseRequest(draw, serial), final: true }),
      chooseWrongResult,
    };
  };
  compareArbitrary(t, 'g-set', createSet, hasAllInTheEnd);
});

for (const model of ['pn-counter', 'g-counter'] as const)
  test(`every final read must be the sum of the adds that happened: ${model}`, (t) => {
    const counter = withFinalReads({
      chooseRequest: (draw) => (draw(3) === 0 ? { f: 'read' } : { f: 'add', input: draw(4) - 1 }),
      chooseWrongResult: (draw, { f }) => (f === 'read' ? draw(3) : undefined),
    });
    const oracle: Oracle = (operations) => {
      const adds = operations.filter(({ f, outcome }) => f === 'add' && outcome !== 'failed');
      const sums = adds.reduce(
        (before, add) => [...before.map((sum) => sum + Number(add.input)), ...(isOk(add) ? [] : before)],
        [0],
      );
      const finals = operations.filter((read) => read.final && isOk(read));
      if (!finals.every(({ output }) => sums.includes(Number(output)))) return false;
      return (finals.length > 0 && adds.length > 0) || 'vacuous';
    };
    compareArbitrary(t, model, () => counter, oracle, {}, 5);
  });

test('a model of final reads is guessed only if all adds have ended before them', (t) => {
  const guess = (output: Json, addEnd: number) =>
    guessModel([
      { f: 'add', input: 1, process: 0, outcome: 'ok', call: 0, return: addEnd, line: 1 },
      { f: 'read', output, final: true, process: 1, outcome: 'ok', call: 2, return: 3, line: 2 },
      { f: 'read', output, final: true, process: 1, outcome: 'ok', call: 4, return: 5, line: 3 },
    ]);
  t.deepEqual([guess([], 1), guess(0, 1)], ['broadcast', 'pn-counter']);
  t.deepEqual([guess([], 6), guess(0, 6)], ['set-full', 'counter']);
});

type Entry = readonly [offset: number, message: number];

/** One log. Offsets are mostly those of the order of the sends, and a poll returns a few neighbors. */
function arbitraryLog(): Arbitrary {
  const messages: number[] = [];
  return {
    chooseRequest(draw, serial) {
      if (draw(8) === 0) return { f: 'assign', input: ['k'] };
      if (draw(2) === 0) return { f: 'poll', input: [['poll']] };
      messages.push(serial);
      return { f: 'send', input: [['send', 'k', serial]] };
    },
    chooseWrongResult(draw, { f, input }) {
      const toEntry = (message: number): Entry => [
        draw(16) === 0 ? draw(3) : messages.indexOf(message),
        message,
      ];
      if (f === 'send') return [['send', 'k', toEntry(Number((input as Json[][])[0]?.[2]))]];
      const start = draw(2) * draw(3);
      const found = messages.slice(start, start + draw(4)).filter(() => draw(8) > 0);
      return f === 'poll' ? [['poll', { k: found.map(toEntry) }]] : undefined;
    },
  };
}

function listEntries({ f, output }: ClientOperation): readonly Entry[] {
  const [step = []] = (output ?? []) as readonly (readonly unknown[])[];
  return f === 'poll' ? ((step[1] as { k: Entry[] } | undefined)?.k ?? []) : (step.slice(2) as Entry[]);
}

const isOneLog: Oracle = (operations) => {
  const all = operations.flatMap(listEntries);
  const polls = operations.filter(({ f }) => f === 'poll');
  const polled = polls.flatMap(listEntries);
  const isOneToOne = all.every(([offset, message]) =>
    all.every((other) => (other[0] === offset) === (other[1] === message)),
  );
  const wasSent = (message: number, poll: ClientOperation): boolean =>
    operations.some(
      ({ f, input, outcome, call }) =>
        f === 'send' &&
        (input as Json[][])[0]?.[2] === message &&
        outcome !== 'failed' &&
        call < (poll.return ?? 0),
    );
  // What each consumer got between two assignments or polls without a result.
  const streams = new Map<unknown, number[]>();
  for (const operation of operations) {
    const { f, process } = operation;
    if (f === 'assign' || (f === 'poll' && !isOk(operation)))
      streams.set({}, streams.get(process) ?? []).delete(process);
    else if (f === 'poll')
      streams.set(process, [
        ...(streams.get(process) ?? []),
        ...listEntries(operation).map(([offset]) => offset),
      ]);
  }
  const hasNoGap = (stream: readonly number[]): boolean =>
    stream.slice(1).every((offset, index) => {
      const before = stream[index] ?? 0;
      return before < offset && !all.some(([other]) => before < other && other < offset);
    });
  const isLost = ([offset]: Entry): boolean =>
    polled.some(([other]) => other > offset) && !polled.some(([other]) => other === offset);
  const wereSent = polls.every((poll) => listEntries(poll).every(([, message]) => wasSent(message, poll)));
  if (!isOneToOne || !wereSent || ![...streams.values()].every(hasNoGap) || all.some(isLost)) return false;
  return polled.length > 0 || 'vacuous';
};

test('the verdict on a log follows its rules', (t) => {
  compareArbitrary(t, 'kafka', arbitraryLog, isOneLog);
});
