import type { NodeContext } from '../rest/node-routes.ts';
import { dumpRecords } from '../rest/pages.ts';
import type { HttpReply } from '../rest/reply.ts';
import { json } from '../rest/reply.ts';
import { handleKeyPage } from './key-pages.ts';

/** Routes of older clients at a node. @returns undefined for other paths. @throws Problem, or rejects with one */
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
    // Older controllers shrink the cluster so: the node hands over its keys, leaves the ring and exits.
    case '/pop':
      return ringChanges.leave();
    default:
      return undefined;
  }
}
