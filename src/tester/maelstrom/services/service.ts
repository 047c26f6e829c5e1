import { canonicalJson, type Json } from '../../../base/lib/json.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';

/** Maelstrom's error codes, from its resources/errors.edn. */
export const ERROR_CODE = { notSupported: 10, keyDoesNotExist: 20, preconditionFailed: 22 } as const;

/** A built-in service, such as `lin-kv`, that programs send requests to. See maelstrom/service.clj. */
export interface Service {
  /** Returns the body of the reply. `client` is the name of the requesting node. */
  handle(request: MessageBody, client: string): MessageBody;
}

function createErrorReply(code: number, text: string): MessageBody {
  return { type: 'error', code, text };
}

export function createUnsupportedReply({ type }: MessageBody, service: string): MessageBody {
  return createErrorReply(
    ERROR_CODE.notSupported,
    `${service} does not know ${JSON.stringify(type ?? null)}`,
  );
}

/** The reply to a request, and its effect on the value of its key. */
interface KeyOutcome {
  readonly reply: MessageBody;
  /** The key's new value, or undefined if the request does not write. */
  readonly written?: Json;
}

/**
 * Evaluates a `read`, `write` or `cas` request against a key's value. The caller stores the result.
 * @param value the current value, or undefined if the key does not exist
 * @returns undefined for any other type of request
 */
export function applyToKey(request: MessageBody, value: Json | undefined): KeyOutcome | undefined {
  // For a `cas`, `from` is the expected value and `to` the new one.
  const { type, from = null, to = null } = request;
  const missingKeyOutcome = { reply: createErrorReply(ERROR_CODE.keyDoesNotExist, 'key does not exist') };
  switch (type) {
    case 'read':
      return value === undefined ? missingKeyOutcome : { reply: { type: 'read_ok', value } };
    case 'write':
      return { reply: { type: 'write_ok' }, written: request['value'] ?? null };
    case 'cas':
      if (value === undefined)
        return request['create_if_not_exists'] === true
          ? { reply: { type: 'cas_ok' }, written: to }
          : missingKeyOutcome;
      if (canonicalJson(value) === canonicalJson(from)) return { reply: { type: 'cas_ok' }, written: to };
      return {
        reply: createErrorReply(
          ERROR_CODE.preconditionFailed,
          `current value ${JSON.stringify(value)} is not ${JSON.stringify(from)}`,
        ),
      };
    default:
      return undefined;
  }
}

/** Returns the request's key, which can be any JSON value, as a canonical string. */
export function getKey(request: MessageBody): string {
  return canonicalJson(request['key'] ?? null);
}
