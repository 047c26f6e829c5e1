import type { RequestId } from '../../core/ids.ts';
import type { Operation, OperationResult } from '../../core/operation.ts';
import { UNAVAILABLE, writtenValue } from '../../core/operation.ts';
import type { MessageBody } from './maelstrom-protocol.ts';

/** Errors after which an operation certainly did not happen, and never will. Source: resources/errors.edn of Maelstrom. */
const DEFINITE_ERRORS: ReadonlySet<unknown> = new Set([1, 10, 11, 12, 14, 20, 21, 22, 30]);

/** The name under which programs know the clients of Orrery's own workloads. */
export const STORE_CLIENT = 'c0';
/** Message 1 of that client is `init`. */
const FIRST_REQUEST_MESSAGE = 2;

/** Converts an operation to a request of the workload `lin-kv`; undefined if that has none for it. */
export function createRequestBody(request: RequestId, operation: Operation): MessageBody | undefined {
  const { kind, key } = operation;
  const msg_id = request + FIRST_REQUEST_MESSAGE;
  if (kind === 'read') return { type: 'read', key, msg_id };
  if (kind === 'put') return { type: 'write', key, value: operation.value, msg_id };
  if (kind === 'cas' && operation.expected !== null && operation.value !== null)
    return { type: 'cas', key, from: operation.expected, to: operation.value, msg_id };
  return undefined;
}

/** The request to which a reply belongs. */
export function getRequestNumber(body: MessageBody): RequestId {
  return (Number(body['in_reply_to']) - FIRST_REQUEST_MESSAGE) as RequestId;
}

/** Converts a program's reply. Maelstrom's error 20 is `key-does-not-exist`, and 22 is `precondition-failed`. */
export function parseResult(operation: Operation, { type, code, value }: MessageBody): OperationResult {
  const isRead = operation.kind === 'read';
  if (type !== 'error') return { kind: 'ok', value: isRead ? formatValue(value) : writtenValue(operation) };
  if (code === 20) return isRead ? { kind: 'ok', value: null } : { kind: 'failed', reason: 'not-found' };
  if (code === 22) return { kind: 'failed', reason: 'mismatch' };
  if (DEFINITE_ERRORS.has(code)) return UNAVAILABLE;
  return { kind: 'unknown', reason: 'timeout' };
}

function formatValue(value: MessageBody[string] | undefined): string | null {
  if (value === undefined || value === null) return null;
  return typeof value === 'string' ? value : JSON.stringify(value);
}
