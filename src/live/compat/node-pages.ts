import type { NodeContext } from '../rest/node-routes.ts';
import { dumpRecords } from '../rest/pages.ts';
import type { HttpReply } from '../rest/reply.ts';
import { json } from '../rest/reply.ts';
import { handleKeyPage } from './key-pages.ts';

/**
 * Handles a node's legacy routes (`--compat`). Returns undefined for other paths; throws or rejects with
 * `Problem`.
 */
export function handleNodePage(
  { node, ringChanges }: NodeContext,
  path: string,
  query: string,
): HttpReply | Promise<HttpReply> | undefined {
  switch (path) {
    case '/getKey':
    case '/setKey':
      return handleKeyPage(node.requestQueue, path, new URLSearchParams(query));
    case '/getData':
      return json(dumpRecords(node));
    // Older controllers call this to shrink the cluster: the node hands over its keys, leaves the ring and
    // exits.
    case '/pop':
      return ringChanges.leave();
    default:
      return undefined;
  }
}
