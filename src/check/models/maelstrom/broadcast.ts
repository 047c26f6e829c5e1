import { must } from '../../../base/lib/assert.ts';
import { canonicalJson } from '../../../base/lib/json.ts';
import type { ClientOperation } from '../../operation.ts';
import { holds, undecided } from '../../verdict.ts';
import { expectInput, expectList } from '../expect-value.ts';
import type { ModelOptions, ModelVerdict, ObjectHistory, ObjectModel } from '../object-model.ts';
import { setFull } from '../set.ts';
import { returnPosition } from '../timeline.ts';
import { createBrokenVerdict, createVacuousVerdict, judgeEach, locateOperation } from '../verdicts.ts';

export const NO_FINAL_READ = 'no final read succeeded';

/**
 * The model of Maelstrom's `broadcast` and `g-set` workloads. Reads must not contain duplicates or elements
 * that had not been sent, and every element that was acknowledged or read must appear in every final read. This
 * is stricter than Maelstrom's own checker, `set-full`, which looks only at the last read.
 */
export const broadcast = {
  name: 'broadcast',
  claim: 'every final read has every element that was acknowledged or read, once, and no other',
  verbs: ['add', 'read'],
  autoDetect: (operations) =>
    endsWithFinalReads(operations) &&
    operations.some(({ output, f }) => f === 'read' && Array.isArray(output)),
  judge: (histories, options) => judgeEach(histories, (operations) => judgeFinalSets(operations, options)),
} as const satisfies ObjectModel;

/** Not every history of this workload marks its final reads. */
export const gSet = {
  name: 'g-set',
  claim: setFull.claim,
  verbs: setFull.verbs,
  judge: (histories, options) =>
    histories.some(hasFinalReads) ? broadcast.judge(histories, options) : setFull.judge(histories),
} as const satisfies ObjectModel;

function hasFinalReads(operations: ObjectHistory): boolean {
  return operations.some(({ final }) => final === true);
}

/** A read that is marked as final may lack an add that had not ended when it began. Maelstrom has no such reads. */
export function endsWithFinalReads(operations: ObjectHistory): boolean {
  const start = operations.reduce(
    (first, { final, call }) => (final ? Math.min(first, call) : first),
    Infinity,
  );
  const precedesThem = (add: ClientOperation) =>
    (add.outcome === 'ok' ? returnPosition(add) : add.call) < start;
  return (
    start < Infinity && operations.every((operation) => operation.f === 'read' || precedesThem(operation))
  );
}

function judgeFinalSets(operations: ObjectHistory, options: ModelOptions): ModelVerdict {
  const adds = operations.filter(({ f }) => f === 'add');
  // The first add of each element.
  const addByElement = new Map(adds.toReversed().map((add) => [canonicalJson(expectInput(add)), add]));
  // Elements that are definitely in the set, each with the operation that proves it.
  const provenBy = new Map(
    adds.filter(({ outcome }) => outcome === 'ok').map((add) => [canonicalJson(expectInput(add)), add]),
  );
  const finalReads = new Map<ClientOperation, ReadonlySet<string>>();
  for (const read of operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok')) {
    const { who, when } = locateOperation(read, options);
    const elements = new Set<string>();
    for (const element of expectList(read, read.output ?? []).map((value) => canonicalJson(value))) {
      if (elements.has(element))
        return createBrokenVerdict('duplicated', `${who} has ${element} twice at ${when}`, [
          addByElement.get(element),
          read,
        ]);
      if ((addByElement.get(element)?.call ?? Infinity) > returnPosition(read))
        return createBrokenVerdict('unexpected', `${who} has ${element} at ${when}, which nobody had sent`, [
          read,
        ]);
      elements.add(element);
      if (!provenBy.has(element)) provenBy.set(element, read);
    }
    if (read.final) finalReads.set(read, elements);
  }
  if (finalReads.size === 0) return undecided(NO_FINAL_READ);
  if (provenBy.size === 0) return createVacuousVerdict(operations, 'no element was acknowledged or read');
  const listReadsWithout = (element: string) =>
    [...finalReads].filter(([, elements]) => !elements.has(element)).map(([read]) => read);
  const lostElements = [...provenBy.keys()].filter((element) => listReadsWithout(element).length > 0);
  const [element] = lostElements;
  if (element === undefined) return holds;
  const reads = listReadsWithout(element);
  const add = must(addByElement.get(element), 'add of an element');
  const { who, when } = locateOperation(add, options);
  const readers = [...new Set(reads.map((read) => locateOperation(read, options).who))].join(', ');
  const total =
    lostElements.length === 1 ? '' : `; ${lostElements.length} of ${provenBy.size} elements are lost`;
  const why = `${element}, sent to ${who} at ${when}, is missing from the final reads of ${readers}${total}`;
  return createBrokenVerdict('lost', why, [add, provenBy.get(element), reads[0]]);
}
