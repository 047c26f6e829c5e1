/** Checks that the replies of a Maelstrom program have the form that the protocol demands. */
import { canonicalJson, isList, type Json } from '../../base/lib/json.ts';
import { isObject } from '../json-shapes.ts';
import type { TraceWitness } from '../trace/witness.ts';
import { type CallRecord, createCallWitness, formatCallTick } from './call-history.ts';

/** The required type of a reply field. */
type FieldType = { readonly description: string; readonly matches: (value: Json | undefined) => boolean };

const ANY_VALUE: FieldType = { description: 'any value', matches: (value) => value !== undefined };
const INTEGER: FieldType = { description: 'a whole number', matches: Number.isInteger };
const LIST: FieldType = { description: 'a list', matches: Array.isArray };
const OBJECT: FieldType = { description: 'an object', matches: isObject };

/** The required reply fields for each request type. Source: `defrpc` in maelstrom/workload. */
const REPLY_FIELDS: Readonly<Record<string, Readonly<Record<string, FieldType>>>> = {
  echo: { echo: ANY_VALUE },
  generate: { id: ANY_VALUE },
  send: { offset: INTEGER },
  poll: { msgs: OBJECT },
  list_committed_offsets: { offsets: OBJECT },
  txn: { txn: LIST },
};

/** What a reply to `read` carries: a list in `messages`, or any value, a number or a list in `value`. */
export type ReadReplyShape = 'messages' | 'value' | 'number' | 'list';

const READ_REPLY_FIELDS: Readonly<Record<ReadReplyShape, Readonly<Record<string, FieldType>>>> = {
  messages: { messages: LIST },
  value: { value: ANY_VALUE },
  number: { value: INTEGER },
  list: { value: LIST },
};

/** Returns a witness for the first reply that has the wrong type or lacks a required field. */
export function findMalformedReply(
  calls: readonly CallRecord[],
  readReplyShape: ReadReplyShape = 'value',
): TraceWitness | undefined {
  for (const call of calls) {
    const { request, reply } = call;
    if (reply === undefined) continue;
    const requestType = String(request['type']);
    const expectedType = `${requestType}_ok`;
    const fields =
      requestType === 'read' ? READ_REPLY_FIELDS[readReplyShape] : (REPLY_FIELDS[requestType] ?? {});
    const invalidField = Object.entries(fields).find(([name, { matches }]) => !matches(reply[name]));
    if (reply['type'] === expectedType && invalidField === undefined) continue;
    const [fieldName, fieldType] = invalidField ?? [];
    const expected =
      fieldType === undefined ? expectedType : `${expectedType} with ${fieldName}, ${fieldType.description}`;
    const why = `${call.nodeName} replied to ${JSON.stringify(request)} with ${JSON.stringify(reply)} (${formatCallTick(call)}); expected ${expected}`;
    return createCallWitness('malformed reply', why, [call]);
  }
  return undefined;
}

/** Returns a witness for the first reply to a transaction that does not repeat the steps of its request. */
export function findChangedTransaction(calls: readonly CallRecord[]): TraceWitness | undefined {
  const withoutResults = (steps: Json = null): string =>
    canonicalJson(
      isList(steps)
        ? steps.map((step) => (isList(step) && step[0] === 'r' ? step.slice(0, 2) : step))
        : steps,
    );
  const call = calls.find(
    ({ request, reply }) =>
      reply !== undefined && withoutResults(request['txn']) !== withoutResults(reply['txn']),
  );
  if (call === undefined) return undefined;
  const why = `${call.nodeName} replied to ${JSON.stringify(call.request)} with ${JSON.stringify(call.reply)} (${formatCallTick(call)}); expected the same steps, with the values that were read`;
  return createCallWitness('malformed reply', why, [call]);
}
