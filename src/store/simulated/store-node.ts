import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import type { ClientInput } from '../../base/model/client-input.ts';
import type { ServingNode } from '../../sim/clients/serving-node.ts';
import type { HostedNode, HostInput, MemberRow, NodeView } from '../../sim/world/hosted-node.ts';
import { type GatedNode, refuseRequest } from '../node/identity/gated-node.ts';
import type { Message } from '../node/message.ts';
import type { Node } from '../node/node.ts';
import type { Epoch } from '../node/ownership/epoch.ts';
import type { RingAction } from '../node/ownership/ring-action.ts';
import type { RingChangeRequest } from '../node/ownership/ring-change-request.ts';
import { TIMERS } from '../node/timer.ts';
import type { SimulatedMemoryLimit } from './simulated-memory-limit.ts';
import type { StoreEffects } from './store-effects.ts';

/** Adapts a node of the built-in store (`store/node`) to the simulator, passing it each input and the effects. */
export class StoreNode implements ServingNode {
  /** The store node behind a gate, which opens once the peers have confirmed the process's identity. */
  protected gatedNode: GatedNode | undefined;
  readonly #effects: StoreEffects;
  /** Hook of `RingOperator`, which has no clock of its own. */
  onRingTimer: (now: Tick) => void = () => {};
  memoryLimit: SimulatedMemoryLimit | undefined;

  constructor(gatedNode: GatedNode | undefined, effects: StoreEffects) {
    this.gatedNode = gatedNode;
    this.#effects = effects;
  }

  /** The underlying store node, for inspection. Undefined until the gate has opened. */
  get store(): Node | undefined {
    return this.gatedNode?.node;
  }

  /** The latest agreed version of the ring that this process knows. */
  get epoch(): Epoch | undefined {
    return this.gatedNode?.epoch;
  }

  step(input: HostInput): void {
    if (input.kind === 'started' && this.epoch !== undefined) this.#effects.noteRecoveredEpoch(this.epoch);
    this.gatedNode?.step(input, this.#effects);
    if (input.kind === 'elapsed' && input.timer === TIMERS.ring) this.onRingTimer(input.now);
    if (this.store !== undefined) this.memoryLimit?.measure(this.store, this.#effects);
  }

  receive(from: NodeId, message: Message, now: Tick): void {
    const node = this.gatedNode?.node;
    if (node === undefined)
      return this.gatedNode?.step({ kind: 'received', now, from, message }, this.#effects);
    const admitted = this.memoryLimit ? this.memoryLimit.filterMessage(node, from, message) : message;
    // Once the gate is open, call the node directly, which saves an input object for each packet.
    if (admitted !== undefined) node.receive(from, admitted, now, this.#effects);
  }

  request(request: ClientInput, now: Tick): void {
    const { store, memoryLimit } = this;
    // The server refuses a watch until its node is ready.
    if (request.kind === 'watched' && store?.isForming !== false)
      return this.#effects.refuseWatch(request.watch);
    if (this.gatedNode === undefined) return refuseRequest(request, this.#effects);
    const admitted =
      store && memoryLimit ? memoryLimit.filterRequest(store, request, this.#effects) : request;
    if (admitted !== undefined) this.gatedNode.step({ now, ...admitted }, this.#effects);
  }

  /** Handles an operator's request to change the ring. */
  requestRingChange(ringChangeRequest: RingChangeRequest, now: Tick): void {
    this.gatedNode?.step({ kind: 'ring-change-requested', now, change: ringChangeRequest }, this.#effects);
  }

  requestRingAction(action: RingAction, now: Tick): void {
    this.gatedNode?.step({ kind: 'ring-action-requested', now, action }, this.#effects);
  }

  getMemberTable(now: Tick): readonly MemberRow[] {
    const view = this.store?.membership;
    if (view === undefined) return [];
    const ids = [...view.members(), ...view.removed()].sort((a, b) => a - b) as NodeId[];
    return ids.map((id) => {
      const memberState = view.isSuspected(id) ? 'suspected' : 'alive';
      return { id, state: view.isMember(id) ? memberState : 'removed', ...view.getHeartbeat?.(id, now) };
    });
  }

  view(): NodeView {
    const { store } = this;
    if (store === undefined) return { members: [], records: [] };
    const keys = store.allKeys();
    const records = keys.flatMap((key) => {
      const record = store.getRecord(key);
      return record === undefined ? [] : [{ replicas: store.getReplicas(key), ...record }];
    });
    return { members: [...store.members()], records, hasLeft: store.hasLeft && keys.length === 0 };
  }
}

/** Returns the underlying store node, or undefined if the host runs something else or is still gated. */
export function getStore(node: HostedNode | undefined): Node | undefined {
  return node instanceof StoreNode ? node.store : undefined;
}
