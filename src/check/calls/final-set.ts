import { must } from '../../base/lib/assert.ts';
import { canonicalJson, type Json } from '../../base/lib/json.ts';
import type { TraceWitness } from '../trace/witness.ts';
import { type CallRecord, createCallWitness, formatCallTick } from './call-history.ts';

/** The message fields that carry set elements, which differ between workloads. */
export interface SetFields {
  /** The field of an add request that holds the element. */
  readonly requestField: 'message' | 'element';
  /** The field of a read reply that holds the list of elements. */
  readonly replyField: 'messages' | 'value';
}

/** A read that is sent after all faults have healed, when every node must have the whole set. */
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
  const addByElement = new Map<string, CallRecord>();
  for (const call of calls) {
    const element = call.request[requestField];
    if (element !== undefined) addByElement.set(canonicalJson(element), call);
  }
  // Elements that are definitely in the set, each with the call that proves it.
  const provenBy = new Map<string, CallRecord>();
  for (const [element, add] of addByElement) if (add.outcome === 'ok') provenBy.set(element, add);
  const finalReads: FinalRead[] = [];
  for (const call of calls) {
    const list = call.request['type'] === 'read' ? call.reply?.[replyField] : undefined;
    if (list === undefined) continue;
    const elements = new Set<string>();
    // The cast is safe: `findMalformedReply` has already checked that this field is a list.
    for (const value of list as readonly Json[]) {
      const element = canonicalJson(value);
      if (elements.has(element)) {
        const why = `${call.nodeName} has ${element} twice at ${formatCallTick(call)}`;
        return createCallWitness('duplicated', why, [addByElement.get(element), call]);
      }
      elements.add(element);
      if (!addByElement.has(element)) {
        const why = `${call.nodeName} has ${element} at ${formatCallTick(call)}, which nobody had sent`;
        return createCallWitness('unexpected', why, [call]);
      }
      if (!provenBy.has(element)) provenBy.set(element, call);
    }
    if (call.isFinal) finalReads.push({ call, elements });
  }
  return findLostElement(finalReads, provenBy, addByElement);
}

/** Finds an element that was in the set but is missing from some node's final read. */
function findLostElement(
  finalReads: readonly FinalRead[],
  provenBy: ReadonlyMap<string, CallRecord>,
  addByElement: ReadonlyMap<string, CallRecord>,
): TraceWitness | undefined {
  const listReadsWithout = (element: string) => finalReads.filter(({ elements }) => !elements.has(element));
  const lostElements = [...provenBy.keys()].filter((element) => listReadsWithout(element).length > 0);
  const [element] = lostElements;
  if (element === undefined) return undefined;
  const reads = listReadsWithout(element).map(({ call }) => call);
  const [read] = reads;
  const add = must(addByElement.get(element), 'add of an element');
  const nodes = [...new Set(reads.map(({ nodeName }) => nodeName))].join(', ');
  const total =
    lostElements.length === 1 ? '' : `; ${lostElements.length} of ${provenBy.size} elements are lost`;
  const why = `${element}, sent to ${add.nodeName} at ${formatCallTick(add)}, is missing from the final reads of ${nodes}${total}`;
  const proof = provenBy.get(element);
  // The add of an acknowledged element is its own proof, so list it only once.
  return createCallWitness('lost', why, proof === add ? [add, read] : [add, proof, read]);
}
