import test from 'ava';
import type { Json } from '../../../src/base/lib/json.ts';
import type { ClientOperation } from '../../../src/check/operation.ts';
import { compareVerdicts } from './compare-verdicts.ts';
import { hasOrder } from './every-order.ts';
import { smallSet } from './small-objects.ts';

function found({ output }: ClientOperation): readonly Json[] {
  return Array.isArray(output) ? output : [];
}

function hasTwice(read: ClientOperation): boolean {
  return new Set(found(read)).size < found(read).length;
}

function ended({ return: end = Number.POSITIVE_INFINITY }: ClientOperation): number {
  return end;
}

function readsIn(operations: readonly ClientOperation[]): readonly ClientOperation[] {
  return operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
}

test("the last read of a set gets the verdict of Jepsen's rule", (t) => {
  compareVerdicts(t, 'set', smallSet, (operations) => {
    const lastRead = readsIn(operations)
      .toSorted((a, b) => ended(a) - ended(b))
      .at(-1);
    if (lastRead === undefined) return 'vacuous';
    const attempts = operations.filter(({ f }) => f === 'add');
    const lost = attempts.some(
      ({ outcome, input = null }) => outcome === 'ok' && !found(lastRead).includes(input),
    );
    return !lost && found(lastRead).every((element) => attempts.some(({ input }) => input === element));
  });
});

test("each element of a set gets the verdict of Jepsen's rule", (t) => {
  compareVerdicts(t, 'set-full', smallSet, (operations) => {
    const reads = readsIn(operations);
    const adds = operations.filter(({ f }) => f === 'add');
    const isUnexpected = reads.some((read) =>
      found(read).some((element) => !adds.some(({ input, call }) => input === element && call < ended(read))),
    );
    if (isUnexpected || reads.some(hasTwice)) return false;
    let isAnyKept = false;
    for (const element of new Set(adds.map(({ input = null }) => input))) {
      const elementAdds = adds.filter(({ input }) => input === element);
      const laterReads = reads.filter((read) => ended(read) > (elementAdds[0]?.call ?? 0));
      const present = laterReads.filter((read) => found(read).includes(element));
      const lastPresent = Math.max(-1, ...present.map(({ call }) => call));
      const lastAbsent = Math.max(
        -1,
        ...laterReads.filter((read) => !present.includes(read)).map(({ call }) => call),
      );
      const provenAt = Math.min(
        ...present.map(ended),
        ...elementAdds.filter(({ outcome }) => outcome === 'ok').map(ended),
      );
      if (lastPresent < lastAbsent && provenAt < lastAbsent) return false;
      isAnyKept ||= lastPresent > lastAbsent;
    }
    return isAnyKept || 'vacuous';
  });
});

test('the verdict on a linearizable set agrees with trying every order', (t) => {
  compareVerdicts(t, 'linearizable-set', smallSet, (operations) =>
    hasOrder<readonly Json[]>(operations, {
      initial: [],
      after(elements, operation) {
        const { f, input = null, outcome } = operation;
        if (f === 'add') return [elements.includes(input) ? elements : [...elements, input]];
        const listed = found(operation);
        const isSame =
          elements.length === listed.length && elements.every((element) => listed.includes(element));
        return outcome === 'unknown' || isSame ? [elements] : [];
      },
    }),
  );
});
