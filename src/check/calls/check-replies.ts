/** Checks the Maelstrom workloads that need only replies: their format, echoes, and unique IDs. */
import { canonicalJson, type Json } from '../../base/lib/json.ts';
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

/** Checks the `echo` workload: each reply must repeat the payload of its request. */
export function findWrongEcho(calls: readonly CallRecord[]): TraceWitness | undefined {
  const wrongCall = calls.find(
    ({ request, reply }) =>
      reply !== undefined && canonicalJson(request['echo'] ?? null) !== canonicalJson(reply['echo'] ?? null),
  );
  if (wrongCall === undefined) return undefined;
  const sentText = JSON.stringify(wrongCall.request['echo']);
  const replyText = JSON.stringify(wrongCall.reply?.['echo']);
  const why = `${wrongCall.nodeName} was sent ${sentText} at ${formatCallTick(wrongCall)}, and replied ${replyText}`;
  return createCallWitness('wrong echo', why, [wrongCall]);
}

/** Checks the `unique-ids` workload: no two requests may get the same ID. */
export function findRepeatedId(calls: readonly CallRecord[]): TraceWitness | undefined {
  const callsById = new Map<string, CallRecord>();
  for (const call of calls) {
    if (call.reply === undefined) continue;
    const id = canonicalJson(call.reply['id'] ?? null);
    const previousCall = callsById.get(id);
    if (previousCall === undefined) callsById.set(id, call);
    else {
      const why = `${id} was given twice: by ${previousCall.nodeName} at ${formatCallTick(previousCall)}, and by ${call.nodeName} at ${formatCallTick(call)}`;
      return createCallWitness('repeated id', why, [previousCall, call]);
    }
  }
  return undefined;
}
