/** Implements `add-node` and `remove-node`: requests a ring change, then polls until it completes. */

import { formatCount } from '../../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../../base/os/exit-status.ts';
import { err, out } from '../../../cli/output.ts';
import type { Answer } from '../../client/answer.ts';
import type { CommandClient } from './command-client.ts';
import { formatRing, hasField, type RingResponse } from './format-responses.ts';
import { type ClientFlags, createClient, printResponse, withRequestErrors } from './request.ts';

const POLL_INTERVAL_MS = 200;
/** A change that takes this many polls may be stuck, for example until another lost node is removed too. */
const POLLS_PER_ADVICE = 15;
const OWNER_STATE = 'owner';

/** Asks the cluster's controller to start another node, and waits until it owns part of the ring. */
export async function addNode(flags: ClientFlags): Promise<ExitStatus> {
  const client = createClient(flags);
  const answer = await withRequestErrors(() => client.ask('POST', '/cluster/nodes'));
  if (answer.status !== 202) return printResponse(client, answer);
  const { address } = answer.body as { readonly address: string };
  return waitForChange(client, (ring) =>
    ring.members.some((member) => member.address === address && member.state === OWNER_STATE),
  );
}

/**
 * Removes a node, and waits until it has left the ring.
 * @param query '' or a query string, such as `?dead=true` for a node that is permanently lost
 * @throws UserError
 */
export async function removeNode(flags: ClientFlags, nodeId: number, query: string): Promise<ExitStatus> {
  const client = createClient(flags);
  // Ask first: once the node has left, it may no longer answer.
  const warning = await findTooFewNodesWarning(client, nodeId);
  const request = () => withRequestErrors(() => client.ask('DELETE', `/cluster/nodes/${nodeId}${query}`));
  const answer = await request();
  if (answer.status !== 202) return printResponse(client, answer);
  if (warning !== undefined) err.line(warning);
  // A node without a majority keeps a forced removal only in memory, and so can forget it.
  const repeat = new URLSearchParams(query).has('force') ? request : undefined;
  return waitForChange(client, (ring) => !ring.members.some((member) => member.node_id === nodeId), repeat);
}

/** Returns a warning if removing a node would leave fewer nodes than the replication factor. */
async function findTooFewNodesWarning(
  client: CommandClient,
  leavingNode: number,
): Promise<string | undefined> {
  const ring = await withRequestErrors(() => client.ask('GET', '/ring'));
  const status = await withRequestErrors(() => client.ask('GET', '/status'));
  if (!isRing(ring.body) || !hasField(status.body, 'replica_count')) return undefined;
  const { members } = ring.body;
  const remainingCount = members.filter(
    ({ node_id: id, state }) => id !== leavingNode && state !== 'leaving',
  ).length;
  const replicationFactor = Number(status.body.replica_count);
  // No warning if the node is not a member, or if enough nodes remain.
  if (remainingCount === members.length || remainingCount >= replicationFactor) return undefined;
  // Only a node reports an ID of its own. Otherwise this is the controller, which `add-node` needs.
  const isTalkingToNode = 'node_id' in status.body;
  const command = isTalkingToNode ? 'serve --join, or add-node if there is a controller' : 'add-node';
  return `${formatCount(remainingCount, 'node')} will be left for ${replicationFactor} copies of each key: start another one with ${command}`;
}

/**
 * Polls `/ring` and prints its progress until no change is pending and `isDone` returns true.
 * @param repeat sends the request again, as long as no change has begun
 */
async function waitForChange(
  client: CommandClient,
  isDone: (ring: RingResponse) => boolean,
  repeat?: () => Promise<Answer>,
): Promise<ExitStatus> {
  let lastPrinted = '';
  let hasBegun = false;
  for (let poll = 1; ; poll += 1) {
    const { status, body, address } = await withRequestErrors(() => client.ask('GET', '/ring'));
    const [progressLine = '', ...table] = status === 200 ? formatRing(body) : [];
    if (progressLine !== '' && progressLine !== lastPrinted) out.line(progressLine);
    lastPrinted = progressLine;
    if (status === 200 && isRing(body) && body.epoch !== null && body.pending === null && isDone(body)) {
      out.lines(table);
      return EXIT.ok;
    }
    hasBegun ||= isRing(body) && body.pending !== null;
    if (poll % POLLS_PER_ADVICE === 0) {
      await client.printAdvice(address);
      const answer = hasBegun ? undefined : await repeat?.();
      // The node has come back.
      if (answer?.status === 409) return printResponse(client, answer);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_INTERVAL_MS));
  }
}

function isRing(body: unknown): body is RingResponse {
  return hasField(body, 'members') && hasField(body, 'pending');
}
