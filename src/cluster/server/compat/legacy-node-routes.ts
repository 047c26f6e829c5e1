import type { Operation, OperationResult } from '../../../base/model/operation.ts';
import { type KeySpaces, WARNING_HEADER } from '../key-spaces.ts';
import type { NodeContext } from '../rest/node-routes.ts';
import { QueryParameters } from '../rest/parameters.ts';
import { Problem, unknownOutcome } from '../rest/problem.ts';
import type { HttpReply } from '../rest/reply.ts';
import type { LegacyReply } from '../rest/router.ts';
import { dumpRecords, requireCore } from '../rest/status-routes.ts';
import type { RequestQueue } from '../runtime/request-queue.ts';
import { requireKey, requireParameter } from './legacy-request.ts';

/**
 * Handles a node's routes for clients of older key-value exercises (`--compat`). Returns undefined for other
 * paths; throws or rejects with `Problem`.
 */
export function handleLegacyNodeRoute(
  { node, ringChanges, keySpaces }: NodeContext,
  path: string,
  query: string,
): LegacyReply | Promise<LegacyReply> {
  switch (path) {
    case '/getKey':
    case '/setKey':
      return handleKeyRoute(node.requestQueue, keySpaces, path, new QueryParameters(query, 'any'));
    case '/getData':
      return { pieces: dumpRecords(requireCore(node)) };
    // Older controllers call this to shrink the cluster: the node hands over its keys and exits.
    case '/pop':
      return ringChanges.leave();
    default:
      return undefined;
  }
}

/** Handles `GET /getKey?key=k` and `GET /setKey?key=k&value=v`. Values are strings. */
function handleKeyRoute(
  requestQueue: RequestQueue,
  keySpaces: KeySpaces,
  path: '/getKey' | '/setKey',
  query: QueryParameters,
): Promise<HttpReply> {
  const key = requireKey(query);
  const operation: Operation =
    path === '/getKey'
      ? { kind: 'read', key }
      : { kind: 'put', key, value: JSON.stringify(requireParameter(query, 'value')) };
  const pendingResult = new Promise<OperationResult>((resolve) =>
    requestQueue.submit(operation, /* clientTimeoutMs */ undefined, resolve),
  );
  return pendingResult.then((result) => createKeyReply(operation, result, keySpaces));
}

function createKeyReply({ kind, key }: Operation, result: OperationResult, keySpaces: KeySpaces): HttpReply {
  const isRead = kind === 'read';
  if (result.kind === 'ok' && isRead)
    // The stored value is already JSON text.
    return { body: `{"key":${JSON.stringify(key)},"value":${result.value ?? 'null'}}` };
  if (result.kind === 'ok') return { body: JSON.stringify({ status: 'success', key }) };
  if (result.kind === 'failed' && result.reason === 'not-found') {
    const warning = keySpaces.explainMissingKey(key);
    const headers = warning === undefined ? [] : [WARNING_HEADER, warning];
    return { status: 404, body: JSON.stringify({ key, value: null }), headers };
  }
  if (result.kind === 'unknown' && !isRead)
    throw unknownOutcome('Too few replicas', 'the write may or may not have succeeded');
  throw new Problem(503, 'Too few replicas', `the ${isRead ? 'read' : 'write'} failed: retry`);
}
