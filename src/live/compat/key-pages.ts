import type { Key } from '../../core/ids.ts';
import type { Operation, OperationResult } from '../../core/operation.ts';
import { parseKey } from '../rest/parameters.ts';
import { badRequest, Problem } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';

/** Legacy routes that modify state although they use GET. A read-only token must not allow them. */
const WRITING_PATHS: ReadonlySet<string> = new Set([
  '/setKey',
  '/pop',
  '/setkey',
  '/api/addSlave',
  '/api/popSlave',
  '/api/testKeys',
]);

/**
 * Returns the method to check access for: PUT for a legacy route that writes, otherwise the actual method.
 */
export function getEffectiveMethod(method: string, path: string): string {
  return WRITING_PATHS.has(path) ? 'PUT' : method;
}

/** Returns the `key` parameter. Throws `Problem` if it is missing or invalid. */
export function requireKey(query: URLSearchParams): Key {
  return parseKey(requireParameter(query, 'key'));
}

/** Returns a query parameter. Throws `Problem` if it is missing. */
export function requireParameter(query: URLSearchParams, name: string): string {
  const value = query.get(name);
  if (value === null) throw badRequest(`?${name}= is missing`);
  return value;
}

/**
 * Handles the legacy routes `GET /getKey?key=k` and `GET /setKey?key=k&value=v` (`--compat`). Values are
 * strings.
 */
export function handleKeyPage(
  requestQueue: RequestQueue,
  path: '/getKey' | '/setKey',
  query: URLSearchParams,
): Promise<HttpReply> {
  const key = requireKey(query);
  const operation: Operation =
    path === '/getKey'
      ? { kind: 'read', key }
      : { kind: 'put', key, value: JSON.stringify(requireParameter(query, 'value')) };
  return new Promise((resolve, reject) => {
    requestQueue.submit(operation, undefined, (result) => {
      try {
        resolve(createKeyReply(operation, result));
      } catch (error) {
        reject(error);
      }
    });
  });
}

function createKeyReply({ kind, key }: Operation, result: OperationResult): HttpReply {
  const isRead = kind === 'read';
  if (result.kind === 'ok' && isRead)
    return { body: `{"key":${JSON.stringify(key)},"value":${result.value ?? 'null'}}` };
  if (result.kind === 'ok') return { body: JSON.stringify({ status: 'success', key }) };
  if (result.kind === 'failed' && result.reason === 'not-found')
    return { status: 404, body: JSON.stringify({ key, value: null }) };
  throw new Problem(503, 'Too few replicas', `the ${isRead ? 'read' : 'write'} is ${result.kind}: ask again`);
}
