import type { IncomingMessage } from 'node:http';
import type { NodeId } from '../../core/ids.ts';
import type { Epoch } from '../../core/ownership/epoch.ts';
import type { RingChangeRequest } from '../../core/ownership/ring-change-request.ts';
import { tryParseJson } from '../../lib/json.ts';
import type { HttpClient } from '../http-client.ts';
import type { LiveNode } from '../live-node.ts';
import { readBodyField } from './body.ts';
import { badRequest, Problem } from './problem.ts';
import type { HttpReply } from './reply.ts';
import { json } from './reply.ts';

const ACTIONS = ['cancel', 'halt', 'go-on'] as const;

/** Changes of the ring that operators request. The reply comes at once; `GET /ring` shows when a change is done. */
export class RingChanges {
  readonly #node: LiveNode;
  readonly #httpClient: HttpClient;

  constructor(node: LiveNode, httpClient: HttpClient) {
    this.#node = node;
    this.#httpClient = httpClient;
  }

  /** Makes this node hand over its keys, leave the ring and exit. @throws Problem if it is the last one */
  leave(): HttpReply {
    const { epoch, id } = this.#node;
    checkNotLast(epoch, id);
    this.#node.requestRingChange({ kind: 'leave', node: id, epoch: epoch.number });
    return json({ status: 'leaving', node_id: id }, 202);
  }

  /**
   * Removes a node from the ring. A node that is up must leave by itself, so that it hands over its keys. A lost one is removed by
   * the others.
   */
  async remove(number: number, mode: RemovalMode): Promise<HttpReply> {
    const { epoch, address } = this.#node;
    const id = [...epoch.owners, ...(epoch.target ?? [])].find((owner) => owner.id === number)?.id;
    if (id === undefined)
      throw new Problem(
        404,
        'No such node',
        `node ${number} owns no part of the ring; GET /ring lists the owners`,
      );
    if (mode === 'leaves' && id === this.#node.id) return this.leave();
    checkNotLast(epoch, id);
    const nodeAddress = this.#node.addressOf(id);
    if (mode !== 'leaves') return this.#removeDead(id, nodeAddress, mode === 'lost');
    const reply =
      nodeAddress === null
        ? undefined
        : await this.#httpClient.request('POST', nodeAddress, '/cluster/leave');
    if (reply !== undefined) return reply;
    throw new Problem(
      503,
      'Unreachable',
      `${address} cannot reach node ${id} at ${nodeAddress ?? 'any address'}: if it is lost for good, add ?dead=true`,
    );
  }

  async #removeDead(id: NodeId, nodeAddress: string | null, lost: boolean): Promise<HttpReply> {
    const health = nodeAddress === null ? undefined : await this.#httpClient.get(nodeAddress, '/health');
    const isAlive = health !== undefined && isHealthOf(health, id);
    if (id === this.#node.id || isAlive)
      throw new Problem(
        409,
        'It is alive',
        `node ${id} replies at ${nodeAddress}: leave dead=true out, so that it hands over its keys`,
      );
    this.#node.requestRingChange({
      kind: 'leave',
      node: id,
      epoch: this.#node.epoch.number,
      ...(lost ? { lost } : {}),
    });
    return json({ status: 'leaving', node_id: id }, 202);
  }

  /** Cancels, halts or continues the pending change. @throws Problem if there is none */
  async change(request: IncomingMessage): Promise<HttpReply> {
    const requested = await readBodyField(request, 'action');
    const action = ACTIONS.find((word) => word === requested);
    if (action === undefined)
      throw badRequest(`the body must be {"action": …}; allowed: ${ACTIONS.join(', ')}`);
    const { number, target } = this.#node.epoch;
    if (target === undefined)
      throw new Problem(
        409,
        'Nothing is pending',
        'the ring is not changing now; GET /ring shows pending changes',
      );
    this.#node.requestRingChange(createRingChange(action, number));
    return json({ status: action, epoch: number }, 202);
  }
}

function createRingChange(action: (typeof ACTIONS)[number], epoch: number): RingChangeRequest {
  return action === 'cancel' ? { kind: 'cancel', epoch } : { kind: 'halt', epoch, halt: action === 'halt' };
}

function checkNotLast({ owners, target = owners }: Epoch, id: NodeId): void {
  if (target.some((owner) => owner.id !== id)) return;
  throw new Problem(
    409,
    'It is the last one',
    `node ${id} owns the whole ring: let another one join first, or stop it`,
  );
}

/**
 * `leaves`: the node is up. `dead`: it is lost, and is removed once the others have all its records. `lost`: it
 * is removed at once, with the records that only it had.
 */
type RemovalMode = 'leaves' | 'dead' | 'lost';

/** @throws Problem for an unknown query */
export function parseRemovalMode(query: string): RemovalMode {
  const parameters = [...new URLSearchParams(query)].map((pair) => pair.join('=')).sort();
  if (parameters.length === 0) return 'leaves';
  if (parameters.join('&') === 'dead=true') return 'dead';
  if (parameters.join('&') === 'dead=true&force=true') return 'lost';
  throw badRequest(`unknown parameters ?${query}; allowed: dead=true, dead=true&force=true`);
}

/** Whether the reply to `/health` is of this node. Another server may be at its address now. */
function isHealthOf(health: string, id: NodeId): boolean {
  const parsed = tryParseJson(health);
  return typeof parsed === 'object' && parsed !== null && 'node_id' in parsed && parsed.node_id === id;
}
