import type { NodeId, Tick } from '../lib/numbers.ts';
import type { Act, ProgramCall } from '../scenario/act.ts';
import type { SignalName } from '../scenario/faults/hosts/host-controls.ts';
import type { AnyLogEntry } from '../trace/custom-protocol.ts';
import type { Recovery } from './disk/disk-content.ts';
import type { Host } from './host.ts';
import type { HostedNode } from './hosted-node.ts';

type RequestAct = Extract<Act, { readonly kind: 'request' }>;
type SteerAct = Extract<Act, { readonly kind: 'steer' }>;

/** The simulated clients and operators, which send requests to nodes from outside the cluster. */
export interface ExternalRequests<Node extends HostedNode> {
  /** Sends a client request that is scripted in the scenario to `host`. */
  play(act: RequestAct, host: Host<Node>): void;
  /** Sends a Maelstrom-style call to the program on `host`. */
  call?(call: ProgramCall, host: Host<Node>): void;
  /** Called when an event from `World.scheduleRequestEvent` is due, with the numbers that were passed there. */
  onEventDue(eventKind: number, client: number, request: number): void;
}

/**
 * Plugs the software under test (the store or a custom protocol) into the simulator. Implemented in
 * `src/hosted`. The optional methods are needed only by scenarios that use the corresponding operations.
 */
export interface Hosting<Node extends HostedNode> {
  readonly requests: ExternalRequests<Node>;
  /** Creates the node for a booting host from the content recovered from its disk. */
  boot(host: Host<Node>, recovered: Recovery, now: Tick): Node;
  /** Returns the part of a corrupt snapshot entry that can still be read. */
  readonly salvageEntry?: (entry: AnyLogEntry) => AnyLogEntry;
  /** Returns the replicas of `key` according to `observer`, primary first. */
  getReplicas?(key: string, observer: Node): readonly NodeId[];
  /**
   * Cancels, pauses or resumes the pending ring change, as an operator would.
   * @param by the host that receives the request
   * @returns whether a change was pending
   */
  controlRingChange?(by: Host<Node>, how: SteerAct['how']): boolean;
  /** Sends a signal to the process on a host. */
  signal?(host: Host<Node>, name: SignalName): void;
  /**
   * Removes a node from the ring, as an operator would.
   * @param by the host that receives the request
   * @param isLost whether the node and its data are declared permanently lost
   */
  remove?(node: NodeId, by: Host<Node>, isLost: boolean): void;
}
