import type { IncomingMessage } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeId } from '../../../base/model/ids.ts';
import { type Epoch, findOwner } from '../../../store/node/ownership/epoch.ts';
import {
  RING_ACTIONS,
  type RingAction,
  type RingActionOutcome,
} from '../../../store/node/ownership/ring-action.ts';
import { isNodeAt } from '../advertised-address.ts';
import { findRemovalProblem, formatRefusedRemoval } from '../headroom-advice.ts';
import { HTTP_TIMEOUT_MS, type HttpClient } from '../http-client.ts';
import type { LiveNode } from '../live-node.ts';
import type { Log } from '../log.ts';
import { StorageError } from '../storage/storage-error.ts';
import { readBodyField } from './body.ts';
import { QueryParameters } from './parameters.ts';
import { badRequest, Problem, unknownOutcome } from './problem.ts';
import { type HttpReply, jsonReply } from './reply.ts';

const OUTCOME_POLL_MS = 10;
/** How long a removal waits for a majority, which is enough for a second ballot. */
const CONFIRM_TIMEOUT_MS = 4_000;
/** A forced removal may find no majority. In this time, any reachable owner with a later epoch has sent it. */
const FORCED_CONFIRM_TIMEOUT_MS = 1_000;
const SYNC_TIMEOUT_MS = 2_000;
/** How long to wait for a node's response to a removal, which may begin with a request to the removed node. */
export const REMOVAL_TIMEOUT_MS = HTTP_TIMEOUT_MS + CONFIRM_TIMEOUT_MS + SYNC_TIMEOUT_MS;

/**
 * How a node is removed from the ring:
 * - `graceful`: the node is up and hands over its keys.
 * - `permanent`: the same, but the node keeps running outside the ring, and does not join again after a restart.
 * - `dead`: the node is gone. It is removed once the other owners have all its records.
 * - `forced`: the node is gone. It is removed right away, and records that only it had are lost.
 */
type RemovalMode = keyof typeof REMOVAL_QUERIES;
const REMOVAL_QUERIES = {
  graceful: '',
  permanent: 'permanent=true',
  dead: 'dead=true',
  forced: 'dead=true&force=true',
};

/**
 * Handles the admin routes that change the ring's owners: leave, remove, cancel, halt and resume. A removal gets
 * 202 once it is durable and names the newest epoch, and then runs in the background. The other actions get 202 only
 * once they have taken effect.
 */
export class RingChanges {
  readonly #node: LiveNode;
  readonly #httpClient: HttpClient;
  readonly #log: Log;
  /** The core takes one action at a time, so each waits for the one before it. */
  #lastAction: Promise<unknown> = Promise.resolve();

  constructor(node: LiveNode, httpClient: HttpClient, log: Log) {
    this.#log = log;
    this.#node = node;
    this.#httpClient = httpClient;
  }

  /** `POST /cluster/leave`: this node hands over its keys and exits. Throws if it is the only owner. */
  leave(): Promise<HttpReply> {
    return this.#requestRemoval(this.#node.id, 'graceful');
  }

  /**
   * `DELETE /cluster/nodes/{id}`. A live node must hand over its keys, so the request is forwarded to that
   * node. A dead node is removed by the remaining owners.
   */
  async remove(requestedId: number, mode: RemovalMode): Promise<HttpReply> {
    const { epoch, address } = this.#node;
    // Nodes that are still joining (`target`) can be removed too.
    const id = [...epoch.owners, ...(epoch.target ?? [])].find((owner) => owner.id === requestedId)?.id;
    if (id === undefined) return this.#confirmRemoved(requestedId as NodeId, mode);
    const handsOver = mode === 'graceful' || mode === 'permanent';
    if (handsOver && id === this.#node.id) return this.#requestRemoval(id, mode);
    checkNotLastOwner(epoch, id);
    const nodeAddress = this.#node.addressOf(id);
    if (!handsOver) return this.#removeDead(id, nodeAddress, mode);
    // A node of 0.14.0 would not refuse its own removal.
    this.#checkRoom(id);
    const reply = nodeAddress === null ? undefined : await this.#forwardRemoval(id, nodeAddress, mode);
    if (reply !== undefined) return reply;
    throw new Problem(
      503,
      'Unreachable',
      `${address} cannot reach node ${id} at ${nodeAddress ?? 'any address'}: if it is lost for good, add --dead (in HTTP, ?dead=true)`,
    );
  }

  /** Answers a request to remove a node that is no owner, such as one that is repeated. */
  async #confirmRemoved(id: NodeId, mode: RemovalMode): Promise<HttpReply> {
    const node = this.#node;
    // Only a running node itself knows whether it has left, or waits to join.
    const address = node.mesh.connected().includes(id) ? node.addressOf(id) : null;
    const path = `/cluster/nodes/${id}?${REMOVAL_QUERIES[mode]}`;
    const reply =
      address && (await this.#httpClient.request('DELETE', address, path, { timeoutMs: REMOVAL_TIMEOUT_MS }));
    if (reply) return reply;
    if (id === node.id ? node.core?.hasLeft !== true : !node.getState().processes.latest.has(id))
      throw new Problem(
        404,
        'No such node',
        `node ${id} owns no part of the ring; GET /ring lists the owners`,
      );
    if (findOwner(await this.#confirmEpoch(mode), id) !== undefined) return this.remove(id, mode);
    return jsonReply({ status: 'removed', node_id: id }, 202);
  }

  async #forwardRemoval(id: NodeId, address: string, mode: RemovalMode): Promise<HttpReply | undefined> {
    if (!(await isNodeAt(this.#httpClient, id, address))) return undefined;
    const extras = { timeoutMs: REMOVAL_TIMEOUT_MS };
    // A version that cannot leave permanently refuses the parameter on this route, and would ignore it on the other.
    const reply = await (mode === 'permanent'
      ? this.#httpClient.request('DELETE', address, `/cluster/nodes/${id}?permanent=true`, extras)
      : this.#httpClient.request('POST', address, '/cluster/leave', extras));
    if (reply !== undefined) return reply;
    throw unknownOutcome('No reply', `node ${id} did not reply, and may still leave: send the request again`);
  }

  #checkRoom(id: NodeId): void {
    const problem = findRemovalProblem(this.#node.core, id, 'by-hand');
    if (problem !== undefined) throw new Problem(409, 'No room', formatRefusedRemoval(problem));
  }

  /** A process ignores requests until it has been granted its node ID, and once it stops. */
  #checkCoreRuns(): void {
    const { core, isClosing, failure } = this.#node;
    if (core === undefined || isClosing || failure !== undefined)
      throw new Problem(
        503,
        'Not ready',
        `send the request to another node, or later: ${this.#node.unreadyReason}`,
      );
  }

  async #removeDead(id: NodeId, nodeAddress: string | null, mode: RemovalMode): Promise<HttpReply> {
    const isAlive = nodeAddress !== null && (await isNodeAt(this.#httpClient, id, nodeAddress));
    // This node is evidently alive, even if it cannot reach its own address.
    if (id === this.#node.id || isAlive)
      throw new Problem(
        409,
        'Node is alive',
        `node ${id} replies at ${nodeAddress}: leave out --dead (in HTTP, dead=true), so that it hands over its keys`,
      );
    return this.#requestRemoval(id, mode);
  }

  async #requestRemoval(id: NodeId, mode: RemovalMode): Promise<HttpReply> {
    const node = this.#node;
    const accepted = jsonReply({ status: 'leaving', node_id: id }, 202);
    if (id === node.id && node.core?.hasLeft === true) return accepted;
    const epoch = await this.#confirmEpoch(mode);
    checkNotLastOwner(epoch, id);
    if (mode !== 'forced') this.#checkRoom(id);
    // Its request to join may be under way, and would outlast this one.
    if (id === node.id && findOwner(epoch, id) === undefined)
      throw new Problem(
        503,
        'Not ready',
        `node ${id} owns no part of the ring now: stop it, or retry once it has joined`,
      );
    try {
      if (mode === 'permanent') node.ringMembership.markRemovalPermanent(epoch.number);
    } catch (error) {
      throw error instanceof StorageError ? new Problem(503, 'Not ready', error.message) : error;
    }
    // With `lost`, the change waits neither for the node's vote nor for its records.
    const lost = mode === 'forced' ? ({ lost: true } as const) : {};
    node.requestRingChange({ kind: 'leave', node: id, epoch: epoch.number, ...lost });
    // A process that waits for the lost owners stores nothing, and keeps the request in memory until it runs.
    if (node.core === undefined) return accepted;
    if (await this.#waitUntil(() => node.core?.hasUnsyncedRingRequest === false, SYNC_TIMEOUT_MS))
      return accepted;
    throw unknownOutcome(
      'Not ready',
      `node ${node.id} has not stored the removal in time, and it may still take effect: check that disk, and send it again`,
    );
  }

  /** Returns the newest epoch. A removal that names an older one is void if the node has since rejoined, or been kept by `cancel`. */
  async #confirmEpoch(mode: RemovalMode): Promise<Epoch> {
    const isForced = mode === 'forced';
    const { core, runtime, isClosing, failure } = this.#node;
    const awaitsOwners = core === undefined && !runtime?.isIdTaken && !isClosing && failure === undefined;
    if (isForced && awaitsOwners) return this.#node.epoch;
    const outcome = await this.#runAction(
      'confirm',
      isForced ? FORCED_CONFIRM_TIMEOUT_MS : CONFIRM_TIMEOUT_MS,
    );
    const { epoch } = this.#node;
    if (outcome === 'done' || isForced) return epoch;
    throw new Problem(
      503,
      'Not ready',
      'no majority of the owners has replied in time; nothing was changed: retry, or, if they are lost for good, remove them with --dead --force',
    );
  }

  #runAction(action: RingAction, timeoutMs = Number.POSITIVE_INFINITY): Promise<RingActionOutcome> {
    const node = this.#node;
    const outcome = this.#lastAction.then(async () => {
      this.#checkCoreRuns();
      node.runtime?.requestRingAction(action);
      await this.#waitUntil(() => node.core?.ringActionOutcome !== undefined, timeoutMs);
      return node.core?.ringActionOutcome ?? 'unknown';
    });
    this.#lastAction = outcome.catch(() => {});
    return outcome;
  }

  /** Returns false after the timeout. Throws `Problem` if the core stops. */
  async #waitUntil(isDone: () => boolean, timeoutMs: number): Promise<boolean> {
    const deadline = performance.now() + timeoutMs;
    while (!isDone() && performance.now() < deadline) {
      await sleep(OUTCOME_POLL_MS);
      this.#checkCoreRuns();
    }
    return isDone();
  }

  /** `POST /cluster/change`: cancels, halts or resumes the pending change. Throws if there is none. */
  async controlPendingChange(request: IncomingMessage): Promise<HttpReply> {
    const requested = await readBodyField(request, 'action');
    const action = RING_ACTIONS.find((candidate) => candidate === requested);
    if (action === undefined)
      throw badRequest(`the body must be {"action": …}; allowed: ${RING_ACTIONS.join(', ')}`);
    const node = this.#node;
    const { number: epoch } = node.epoch;
    this.#log.info({ action, epoch }, 'an operator requests a change of the ring');
    switch (await this.#runAction(action)) {
      case 'done':
        return jsonReply({ status: action, epoch }, 202);
      case 'nothing-pending':
        throw new Problem(
          409,
          'Nothing is pending',
          node.epoch.target === undefined
            ? 'the ring is not changing now; GET /ring shows pending changes'
            : 'that change has ended, and another has begun; GET /ring shows it',
        );
      case 'unknown':
        throw unknownOutcome(
          'Not ready',
          `no majority of the owners has voted in time, and ${action} may still take effect; send it again, or to another node`,
        );
    }
  }
}

/** Throws a 409 `Problem` if no other node would own the ring once any pending change is done. */
function checkNotLastOwner({ owners, target = owners }: Epoch, id: NodeId): void {
  if (target.some((owner) => owner.id !== id)) return;
  throw new Problem(
    409,
    'Last node',
    `node ${id} owns the whole ring: let another one join first, or stop it`,
  );
}

/** Parses the query of `DELETE /cluster/nodes/{id}`. Throws `Problem` for unknown parameters. */
export function parseRemovalMode(query: string): RemovalMode {
  const names = ['dead', 'force', 'permanent'];
  const parameters = new QueryParameters(query, names);
  const switches = names.filter((name) => parameters.getSwitch(name)).map((name) => `${name}=true`);
  for (const [mode, modeQuery] of Object.entries(REMOVAL_QUERIES))
    if (switches.join('&') === modeQuery) return mode as RemovalMode;
  throw badRequest(
    `?${query} is no way to remove a node; allowed: dead=true, dead=true&force=true, permanent=true`,
  );
}
