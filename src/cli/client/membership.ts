/** What `add-node` and `remove-node` do: request a ring change, and wait until it is complete. */
import type { Client } from '../../client/client.ts';
import { count } from '../../lib/words.ts';
import type { ExitStatus } from '../exit-status.ts';
import { EXIT } from '../exit-status.ts';
import { err, out } from '../output.ts';
import { formatRing } from './format-pages.ts';
import type { ClientFlags } from './request.ts';
import { createClient, printAnswer, sendRequest } from './request.ts';

const POLL_MS = 200;
const OWNER_STATE = 'owner';

interface Ring {
  readonly epoch: number | null;
  readonly pending: object | null;
  readonly members: readonly {
    readonly node_id: number;
    readonly address: string | null;
    readonly state: string;
  }[];
}

/** Starts another node, and waits until it owns a part of the ring. @throws UserError */
export async function addNode(flags: ClientFlags): Promise<ExitStatus> {
  const client = createClient(flags);
  const answer = await sendRequest(() => client.ask('POST', '/cluster/nodes'));
  if (answer.status !== 202) return printAnswer(answer);
  const { address } = answer.body as { readonly address: string };
  return waitForChange(client, (ring) =>
    ring.members.some((member) => member.address === address && member.state === OWNER_STATE),
  );
}

/** Removes a node, and waits until it has left the ring. @param query `?dead=true` for a node that is lost. @throws UserError */
export async function removeNode(flags: ClientFlags, node: number, query: string): Promise<ExitStatus> {
  const client = createClient(flags);
  await warnIfTooFewNodes(client, node);
  const answer = await sendRequest(() => client.ask('DELETE', `/cluster/nodes/${node}${query}`));
  if (answer.status !== 202) return printAnswer(answer);
  return waitForChange(client, (ring) => !ring.members.some((member) => member.node_id === node));
}

async function warnIfTooFewNodes(client: Client, leaving: number): Promise<void> {
  const ring = await sendRequest(() => client.ask('GET', '/ring'));
  const status = await sendRequest(() => client.ask('GET', '/status'));
  if (!isRing(ring.body) || !isStatus(status.body)) return;
  const { members } = ring.body;
  const remaining = members.filter(({ node_id: id, state }) => id !== leaving && state !== 'leaving').length;
  const copies = status.body.replica_count;
  // The cluster refuses to remove an unknown node, and the last one.
  if (remaining === members.length || remaining === 0 || remaining >= copies) return;
  err.line(
    `${count(remaining, 'node')} will be left for ${copies} copies of each key: start another one with add-node`,
  );
}

/** Prints each step of the pending change of the ring, until it is complete. */
async function waitForChange(client: Client, isDone: (ring: Ring) => boolean): Promise<ExitStatus> {
  let lastPrinted = '';
  for (;;) {
    const { status, body } = await sendRequest(() => client.ask('GET', '/ring'));
    const [change = '', ...table] = status === 200 ? formatRing(body) : [];
    if (change !== '' && change !== lastPrinted) out.line(change);
    lastPrinted = change;
    if (status === 200 && isRing(body) && body.pending === null && isDone(body)) {
      for (const line of table) out.line(line);
      return EXIT.holds;
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

function isRing(body: unknown): body is Ring {
  return typeof body === 'object' && body !== null && 'members' in body && 'pending' in body;
}

function isStatus(body: unknown): body is { readonly replica_count: number } {
  return typeof body === 'object' && body !== null && 'replica_count' in body;
}
