import type { Json } from '../../lib/json.ts';
import { canonicalJson } from '../../lib/json.ts';
import { count } from '../../lib/words.ts';
import type { TraceWitness } from '../trace/witness.ts';
import type { CallRecord } from './call-history.ts';
import { createCallWitness, formatTime } from './call-history.ts';

/** The message fields that carry set elements, which differ between workloads. */
export interface SetFields {
  /** The field of an add request that holds the element. */
  readonly requestField: 'message' | 'element';
  /** The field of a read reply that holds the list of elements. */
  readonly replyField: 'messages' | 'value';
}

interface FinalRead {
  readonly call: CallRecord;
  readonly elements: ReadonlySet<string>;
}

/**
 * Checks Maelstrom's `broadcast` and `g-set` workloads. Reads must not contain duplicates or elements that
 * were never sent, and every element that was acknowledged or read must appear in every node's final read.
 * This is stricter than Maelstrom's own checker, `set-full`, which looks only at the last read.
 */
export function findSetAnomaly(
  calls: readonly CallRecord[],
  { requestField, replyField }: SetFields,
): TraceWitness | undefined {
  const adds = new Map<string, CallRecord>();
  for (const call of calls) {
    const element = call.request[requestField];
    if (element !== undefined) adds.set(canonicalJson(element), call);
  }
  // Elements that are definitely in the set, each with the call that proves it.
  const provenBy = new Map<string, CallRecord>();
  for (const [element, add] of adds) if (add.outcome === 'ok') provenBy.set(element, add);
  const finalReads: FinalRead[] = [];
  for (const call of calls) {
    const list = call.request['type'] === 'read' ? call.reply?.[replyField] : undefined;
    if (list === undefined) continue;
    const elements = new Set<string>();
    // The cast is safe: `findMalformedReply` has already checked that this field is a list.
    for (const value of list as readonly Json[]) {
      const element = canonicalJson(value);
      if (elements.has(element)) {
        const why = `${call.node} has ${element} twice at ${formatTime(call)}`;
        return createCallWitness('duplicated', why, [adds.get(element), call]);
      }
      elements.add(element);
      if (!adds.has(element)) {
        const why = `${call.node} has ${element} at ${formatTime(call)}, which nobody had sent`;
        return createCallWitness('unexpected', why, [call]);
      }
      if (!provenBy.has(element)) provenBy.set(element, call);
    }
    if (call.isFinal) finalReads.push({ call, elements });
  }
  return findLostElement(finalReads, provenBy, adds);
}

/** Finds an element that was in the set but is missing from some node's final read. */
function findLostElement(
  finalReads: readonly FinalRead[],
  provenBy: ReadonlyMap<string, CallRecord>,
  adds: ReadonlyMap<string, CallRecord>,
): TraceWitness | undefined {
  const lostElements = [...provenBy.keys()]
    .map((element) => ({
      element,
      readsMissingElement: finalReads
        .filter(({ elements }) => !elements.has(element))
        .map(({ call }) => call),
    }))
    .filter(({ readsMissingElement }) => readsMissingElement.length > 0);
  const [example] = lostElements;
  const [read] = example?.readsMissingElement ?? [];
  if (example === undefined || read === undefined) return undefined;
  const { element, readsMissingElement } = example;
  const add = adds.get(element);
  const nodes = [...new Set(readsMissingElement.map(({ node }) => node))].join(', ');
  const otherElements =
    lostElements.length === 1
      ? ''
      : `; ${count(lostElements.length, 'element')} of ${provenBy.size} are lost so`;
  const why = `${element}, sent to ${add?.node} at ${add === undefined ? '?' : formatTime(add)}, is missing at ${nodes} in the end${otherElements}`;
  const proof = provenBy.get(element);
  // The add of an acknowledged element is its own proof, so list it only once.
  return createCallWitness('lost', why, proof === add ? [add, read] : [add, proof, read]);
}
