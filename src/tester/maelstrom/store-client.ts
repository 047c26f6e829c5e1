/** Translates the operations of Orrery's own workloads to Maelstrom's `lin-kv` messages, and replies back. */
import type { RequestId } from '../../base/model/ids.ts';
import { DEFINITE_ERRORS } from '../../base/model/maelstrom-errors.ts';
import {
  type Operation,
  type OperationResult,
  UNAVAILABLE,
  writtenValue,
} from '../../base/model/operation.ts';
import type { MessageBody } from './maelstrom-protocol.ts';
import { ERROR_CODE } from './services/service.ts';

/** The client name that Orrery's own workloads use in Maelstrom messages. */
export const STORE_CLIENT = 'c0';
/** Request n is sent with `msg_id` n + 2, because `msg_id` 1 is used for `init`. */
const MESSAGE_ID_OFFSET = 2;

/** Converts an operation to a `lin-kv` request. Returns undefined if `lin-kv` has no equivalent. */
export function createRequestBody(request: RequestId, operation: Operation): MessageBody | undefined {
  const { kind, key } = operation;
  const msg_id = request + MESSAGE_ID_OFFSET;
  if (kind === 'read') return { type: 'read', key, msg_id };
  if (kind === 'put') return { type: 'write', key, value: operation.value, msg_id };
  // Null stands for an absent key, which `lin-kv` can neither expect nor write.
  if (kind === 'cas' && operation.expected !== null && operation.value !== null)
    return { type: 'cas', key, from: operation.expected, to: operation.value, msg_id };
  return undefined;
}

/** Returns the ID of the request that a reply answers. */
export function getRequestId(body: MessageBody): RequestId {
  return (Number(body['in_reply_to']) - MESSAGE_ID_OFFSET) as RequestId;
}

/** Converts a program's reply to an operation result. */
export function parseResult(operation: Operation, { type, code, value }: MessageBody): OperationResult {
  const isRead = operation.kind === 'read';
  if (type !== 'error') return { kind: 'ok', value: isRead ? formatValue(value) : writtenValue(operation) };
  if (code === ERROR_CODE.keyDoesNotExist)
    return isRead ? { kind: 'ok', value: null } : { kind: 'failed', reason: 'not-found' };
  if (code === ERROR_CODE.preconditionFailed) return { kind: 'failed', reason: 'mismatch' };
  if (DEFINITE_ERRORS.has(code)) return UNAVAILABLE;
  // After any other error, the operation may still take effect, just as after a timeout.
  return { kind: 'unknown', reason: 'timeout' };
}

function formatValue(value: MessageBody[string] | undefined): string | null {
  if (value === undefined || value === null) return null;
  return typeof value === 'string' ? value : JSON.stringify(value);
}
