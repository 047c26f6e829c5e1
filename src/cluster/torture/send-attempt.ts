import type { Operation, OperationResult } from '../../base/model/operation.ts';
import { LAN } from '../../store/node/profiles.ts';
import type { Connections } from '../client/connections.ts';

export interface AttemptResult {
  /** Undefined if the node may have received the request but did not respond. */
  readonly outcome: OperationResult | undefined;
  /** The ETag of the current value, if the node returned one. */
  readonly etag: string | undefined;
}

/** One operation of a torture run, to be sent to one node. */
export interface Attempt {
  readonly operation: Operation;
  /** The node's `host:port`. */
  readonly address: string;
  /** The Idempotency-Key header, which also identifies the operation in the node's recorded inputs. */
  readonly idempotencyKey: string;
  /** Looks up a value's ETag from earlier responses. Compare-and-set needs it. */
  readonly findEtag: (value: string) => string | undefined;
  readonly timeoutMs: number;
}

interface HttpRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly value?: string | null;
}

const UNAVAILABLE: OperationResult = { kind: 'failed', reason: 'unavailable' };

/**
 * Translates a simulator operation into an HTTP request, sends it once, and translates the response back. The
 * outcome is `failed` if the request was definitely not sent. Values must already be JSON text.
 */
export async function sendAttempt(connections: Connections, attempt: Attempt): Promise<AttemptResult> {
  const { operation, address, timeoutMs, idempotencyKey } = attempt;
  const { method, headers, value } = toHttpRequest(attempt);
  const query = new URLSearchParams({ timeout_ms: String(timeoutMs) });
  const isConditional = 'if-match' in headers || 'if-none-match' in headers || method === 'POST';
  // Conditional writes always run at level `cas`. A scenario's default level is not that of a real node.
  if (!isConditional) query.set('level', operation.level ?? LAN.level);
  if ('ttl' in operation && operation.ttl !== undefined) query.set('ttl_ms', String(operation.ttl));
  const result = await connections.send({
    method,
    address,
    path: `/kv/${encodeURIComponent(operation.key)}?${query}`,
    // Each operation is sent only once. Declaring that lets the node accept the key at every level.
    headers: { ...headers, 'idempotency-key': idempotencyKey, 'idempotency-repeated': 'false' },
    body: typeof value === 'string' ? `{"value":${value}}` : undefined,
    deadline: performance.now() + timeoutMs,
  });
  if (result.kind !== 'answered')
    return { outcome: result.kind === 'not-sent' ? UNAVAILABLE : undefined, etag: undefined };
  const { answer } = result;
  return { outcome: parseOutcome(operation, answer), etag: answer.etag };
}

function toHttpRequest({ operation, findEtag }: Attempt): HttpRequest {
  switch (operation.kind) {
    case 'read':
      return { method: 'GET', headers: {} };
    case 'put':
      return { method: 'PUT', headers: {}, value: operation.value };
    case 'create':
      return { method: 'POST', headers: {}, value: operation.value };
    case 'update':
      return { method: 'PUT', headers: { 'if-match': '*' }, value: operation.value };
    case 'delete':
      return { method: 'DELETE', headers: {} };
    case 'cas': {
      const { expected, value } = operation;
      const method = value === null ? 'DELETE' : 'PUT';
      if (expected === null) return { method, headers: { 'if-none-match': '*' }, value };
      // If the expected value was never seen, send an ETag that cannot match.
      return { method, headers: { 'if-match': findEtag(expected) ?? '"unknown"' }, value };
    }
  }
}

function parseOutcome(
  operation: Operation,
  { status, body }: { readonly status: number; readonly body: unknown },
): OperationResult {
  const fields = typeof body === 'object' && body !== null ? body : {};
  switch (status) {
    case 200:
    case 201:
      if (operation.kind !== 'read')
        return { kind: 'ok', value: 'value' in operation ? operation.value : null };
      return { kind: 'ok', value: 'value' in fields ? JSON.stringify(fields.value) : null };
    case 404:
      return { kind: 'failed', reason: 'not-found' };
    case 409:
      return { kind: 'failed', reason: 'exists' };
    case 412:
      // The condition of an update is `If-Match: *`, so it fails if the key is absent.
      return { kind: 'failed', reason: operation.kind === 'update' ? 'not-found' : 'mismatch' };
    case 503:
      return 'outcome' in fields && fields.outcome === 'unknown'
        ? { kind: 'unknown', reason: 'partial-write' }
        : UNAVAILABLE;
    default:
      // Any other status says nothing about the operation, so the checkers must allow either outcome.
      return { kind: 'unknown', reason: 'partial-write' };
  }
}
