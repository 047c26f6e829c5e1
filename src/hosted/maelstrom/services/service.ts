import type { Json } from '../../../lib/json.ts';
import { canonicalJson } from '../../../lib/json.ts';
import type { MessageBody } from '../maelstrom-protocol.ts';

/** A service to which nodes send requests. Source: maelstrom/service.clj. */
export interface Service {
  /**
   * @param client the name of the node that asks
   * @returns the body of the reply
   */
  handle(request: MessageBody, client: string): MessageBody;
}

function createErrorReply(code: number, text: string): MessageBody {
  return { type: 'error', code, text };
}

export function createUnsupportedReply({ type }: MessageBody, service: string): MessageBody {
  return createErrorReply(10, `${service} does not know ${JSON.stringify(type ?? null)}`);
}

/** The reply to a request, and its effect on the value of its key. */
interface KeyOutcome {
  readonly reply: MessageBody;
  /** The new value; undefined if the request writes none. */
  readonly written?: Json;
}

/**
 * Applies a request that all key-value stores support.
 * @param value the current value; undefined if the key does not exist
 * @returns undefined for a request of another type
 */
export function applyToKey(request: MessageBody, value: Json | undefined): KeyOutcome | undefined {
  const { type, from = null, to = null } = request;
  const missingKeyOutcome = { reply: createErrorReply(20, 'key does not exist') };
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
        reply: createErrorReply(22, `current value ${JSON.stringify(value)} is not ${JSON.stringify(from)}`),
      };
    default:
      return undefined;
  }
}

export function getKey(request: MessageBody): string {
  return canonicalJson(request['key'] ?? null);
}
