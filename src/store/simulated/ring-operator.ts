import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import type { Host } from '../../sim/world/host.ts';
import type { World } from '../../sim/world/world.ts';
import type { RingAction } from '../node/ownership/ring-action.ts';
import type { StoreNode } from './store-node.ts';

type StoreHost = Host<StoreNode>;

/**
 * The operator of a simulated store, who can do only what the HTTP API offers: read the ring of each running node,
 * and send a request to one node, which acts on its own epoch. The operator sends one action at a time. After an
 * error it tries the next node, as long as a change is pending. It never repeats an action that a node has accepted.
 */
export class RingOperator {
  readonly #world: World<StoreNode>;
  readonly #actions: RingAction[] = [];
  /** The process that has the first action. */
  #receiver: { readonly host: StoreHost; readonly node: StoreNode } | undefined;
  readonly #triedHosts = new Set<StoreHost>();

  constructor(world: World<StoreNode>) {
    this.#world = world;
  }

  /** Returns false if there is nothing to act on. */
  addAction(host: StoreHost, action: RingAction): boolean {
    this.#readResponse();
    if (this.#actions.length === 0 && !this.#isChangePending) return false;
    this.#actions.push(action);
    this.#world.callNode(host, (node, now) => this.visit(host, node, now));
    return true;
  }

  /** Sends the next action to this node, if one is due. Must be called within a step of its host. */
  visit(host: StoreHost, node: StoreNode, now: Tick): void {
    if (this.#actions.length === 0) return;
    this.#readResponse();
    if (this.#receiver !== undefined) return;
    if (!this.#isChangePending) this.#actions.length = 0;
    const tried = this.#triedHosts;
    const [action] = this.#actions;
    if (action === undefined || this.#world.liveHosts().every((live) => tried.has(live))) tried.clear();
    if (action === undefined || tried.has(host)) return;
    tried.add(host);
    // A process that has not been granted its node ID refuses the request.
    if (node.store === undefined) return;
    this.#receiver = { host, node };
    node.requestRingAction(action, now);
  }

  /** @param isLost whether the node is gone for good, and so cannot hand over its records */
  removeNode(id: NodeId, host: StoreHost, isLost: boolean): void {
    this.#world.callNode(host, (node, now) => {
      const { epoch } = node;
      if (epoch === undefined) return;
      const leave = { kind: 'leave', node: id, epoch: epoch.number } as const;
      node.requestRingChange(isLost ? { ...leave, lost: true } : leave, now);
    });
  }

  /** Follows the advice of `/ready` at an owner, if the disks of half of the owners or more are lost. */
  forceOutLostOwners(host: StoreHost, node: StoreNode, now: Tick): void {
    const { owners = [], number: epoch = 0 } = node.epoch ?? {};
    const lost = owners.filter(({ id }) => this.#world.getHostOfNode(id).nodeId !== id);
    const survivor = owners.find((owner) => !lost.includes(owner));
    if (epoch === 1 || 2 * lost.length < owners.length || survivor?.id !== host.nodeId) return;
    for (const { id } of lost) node.requestRingChange({ kind: 'leave', node: id, epoch, lost: true }, now);
  }

  #readResponse(): void {
    if (this.#receiver === undefined) return;
    const { host, node } = this.#receiver;
    const outcome = node.store?.ringActionOutcome;
    // A paused process keeps the request, and a crash breaks the connection.
    if (outcome === undefined && host.node === node && host.state !== 'crashed') return;
    this.#receiver = undefined;
    if (outcome !== 'done') return;
    this.#actions.shift();
    this.#triedHosts.clear();
  }

  get #isChangePending(): boolean {
    const epochs = this.#world.liveHosts().flatMap(({ node }) => node?.epoch ?? []);
    return epochs.sort((a, b) => b.number - a.number)[0]?.target !== undefined;
  }
}
