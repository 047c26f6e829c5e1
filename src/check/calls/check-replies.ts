/** Checks of Maelstrom programs that need only their replies: the shape of each, echoes, and unique identifiers. */
import type { Json } from '../../lib/json.ts';
import { canonicalText, isList } from '../../lib/json.ts';
import type { TraceWitness } from '../trace/witness.ts';
import type { CallRecord } from './call-history.ts';
import { createCallWitness, formatTime } from './call-history.ts';

/** The type that a field of a reply must have. */
type FieldType = { readonly description: string; readonly matches: (value: Json | undefined) => boolean };

const anything: FieldType = { description: 'any value', matches: (value) => value !== undefined };
const integer: FieldType = { description: 'a whole number', matches: (value) => Number.isInteger(value) };
const list: FieldType = { description: 'a list', matches: (value) => value !== undefined && isList(value) };
const map: FieldType = {
  description: 'an object',
  matches: (value) => typeof value === 'object' && value !== null && !isList(value),
};

/**
 * The fields of a reply besides its type, by the type of the request. Source: `defrpc` in maelstrom/workload.
 */
const REPLY_FIELDS: Readonly<Record<string, Readonly<Record<string, FieldType>>>> = {
  echo: { echo: anything },
  generate: { id: anything },
  send: { offset: integer },
  poll: { msgs: map },
  list_committed_offsets: { offsets: map },
  txn: { txn: list },
};

/** The shape of a reply to `read`, which depends on the workload. */
export type ReadReplyShape = 'messages' | 'value' | 'number' | 'list';

const READ_REPLY_FIELDS: Readonly<Record<ReadReplyShape, Readonly<Record<string, FieldType>>>> = {
  messages: { messages: list },
  value: { value: anything },
  number: { value: integer },
  list: { value: list },
};

/** Finds the first reply that the protocol of Maelstrom does not allow. */
export function findMalformedReply(
  calls: readonly CallRecord[],
  readShape: ReadReplyShape = 'value',
): TraceWitness | undefined {
  for (const call of calls) {
    const { request, reply } = call;
    if (reply === undefined) continue;
    const expectedType = `${String(request['type'])}_ok`;
    const fields =
      expectedType === 'read_ok'
        ? READ_REPLY_FIELDS[readShape]
        : (REPLY_FIELDS[String(request['type'])] ?? {});
    const invalidField = Object.entries(fields).find(([name, { matches }]) => !matches(reply[name]));
    if (reply['type'] === expectedType && invalidField === undefined) continue;
    const [fieldName, fieldType] = invalidField ?? [];
    const expected =
      fieldType === undefined ? expectedType : `${expectedType} with ${fieldName}, ${fieldType.description}`;
    const why = `${call.node} replied to ${JSON.stringify(request)} with ${JSON.stringify(reply)} (${formatTime(call)}); expected ${expected}`;
    return createCallWitness('malformed reply', why, [call]);
  }
  return undefined;
}

/** A reply must have the content of its request. */
export function findWrongEcho(calls: readonly CallRecord[]): TraceWitness | undefined {
  const wrongCall = calls.find(
    ({ request, reply }) =>
      reply !== undefined && canonicalText(request['echo'] ?? null) !== canonicalText(reply['echo'] ?? null),
  );
  if (wrongCall === undefined) return undefined;
  const sent = JSON.stringify(wrongCall.request['echo']);
  const returned = JSON.stringify(wrongCall.reply?.['echo']);
  const why = `${wrongCall.node} was sent ${sent} at ${formatTime(wrongCall)}, and replied ${returned}`;
  return createCallWitness('wrong echo', why, [wrongCall]);
}

/** No two requests may get the same identifier. */
export function findRepeatedId(calls: readonly CallRecord[]): TraceWitness | undefined {
  const callsById = new Map<string, CallRecord>();
  for (const call of calls) {
    if (call.reply === undefined) continue;
    const id = canonicalText(call.reply['id'] ?? null);
    const previousCall = callsById.get(id);
    if (previousCall === undefined) callsById.set(id, call);
    else {
      const why = `${id} was given twice: by ${previousCall.node} at ${formatTime(previousCall)}, and by ${call.node} at ${formatTime(call)}`;
      return createCallWitness('repeated id', why, [previousCall, call]);
    }
  }
  return undefined;
}
