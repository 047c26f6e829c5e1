/** What the handlers of transactions and locks share. They serve both HTTP and gRPC. */
import type { IncomingHttpHeaders } from 'node:http';
import type {
  AtomicCalls,
  AtomicFailure,
  AtomicKind,
  AtomicRequest,
  PageRequest,
} from '../../../base/model/transaction.ts';
import type { KeySpaces, Warn } from '../key-spaces.ts';
import type { QueryParameters } from '../rest/parameters.ts';
import { DetailedProblem, Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import type { ClientConnection } from '../runtime/request-queue.ts';
import type { AtomicService } from './atomic-service.ts';

export interface AtomicCall {
  readonly atomics: AtomicService;
  readonly keySpaces: KeySpaces;
  readonly warn: Warn;
  /** The key or the name of the lock, still percent-encoded. */
  readonly pathParameter: string;
  readonly query: string;
  /** Have passed `checkHeaders`. */
  readonly headers: IncomingHttpHeaders;
  readonly readText: () => Promise<string>;
  readonly connection: ClientConnection;
}

/** Rejects with `Problem` if the request is refused or runs out of time. */
export type AtomicHandler = (call: AtomicCall) => Promise<HttpReply>;

const FAILURE_DETAILS: Readonly<Record<AtomicFailure['kind'], string>> = {
  failed:
    'it was not done in time, and nothing was changed: too few replicas replied, or other transactions or a backup held its keys; retry',
  unknown:
    'the result is unknown: too few replicas replied in time; send it again under the same Idempotency-Key, or read to see whether it happened',
};

/** Runs a request within its `timeout_ms`, plus `waitMs`. Rejects with a 503 `Problem` if it has no result then. */
export async function run<Kind extends AtomicKind>(
  { atomics, connection }: AtomicCall,
  { timeoutMs = atomics.defaultTimeoutMs }: QueryParameters,
  kind: Kind,
  request: AtomicRequest<Kind>,
  waitMs = 0,
): Promise<AtomicCalls[Kind]['result']> {
  const startedAt = performance.now();
  const result = await atomics.call(kind, request, timeoutMs + waitMs, connection);
  atomics.counts.add(kind, result.kind, (performance.now() - startedAt) / 1_000);
  if (result.kind !== 'failed' && result.kind !== 'unknown') return result;
  if (result.kind === 'failed' && result.reason === 'too-large')
    throw new Problem(
      413,
      'Too large',
      'the stored values of these keys together need more memory than this node has for requests, and nothing was changed: name fewer keys, or give the node a larger heap',
    );
  if (result.kind === 'failed' && result.reason === 'busy')
    throw new DetailedProblem(
      503,
      'Too busy',
      'other large requests take the memory that this one needs, and nothing was changed: retry',
      { outcome: 'failed' },
    );
  throw new DetailedProblem(503, 'Timed out', FAILURE_DETAILS[result.kind], { outcome: result.kind });
}

export const PAGE_PARAMETERS = ['prefix', 'limit', 'cursor', 'timeout_ms'];

export function toPageRequest({ prefix, cursorKey, limit }: QueryParameters): PageRequest {
  return { prefix, after: cursorKey, limit };
}

export function toCursor(next: string | undefined): string | undefined {
  return next === undefined ? undefined : Buffer.from(next).toString('base64url');
}
