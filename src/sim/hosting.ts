import type { NodeId, Tick } from '../lib/numbers.ts';
import type { Act, ProgramCall } from '../scenario/act.ts';
import type { SignalName } from '../scenario/faults/hosts/host-controls.ts';
import type { AnyLogEntry } from '../trace/custom-protocol.ts';
import type { Recovery } from './disk/disk-content.ts';
import type { Host } from './host.ts';
import type { HostedNode } from './hosted-node.ts';

type RequestAct = Extract<Act, { readonly kind: 'request' }>;
type SteerAct = Extract<Act, { readonly kind: 'steer' }>;

/** Sends requests to nodes from outside of the hosts, as clients and operators do. */
export interface ExternalRequests<Node extends HostedNode> {
  /** A request that the scenario itself contains. */
  play(act: RequestAct, host: Host<Node>): void;
  /** A call to the custom protocol on a host. */
  call?(call: ProgramCall, host: Host<Node>): void;
  /** An event is due that `World.scheduleRequestEvent` scheduled, with the same numbers. */
  eventDue(eventKind: number, client: number, request: number): void;
}

/**
 * The software on the simulated hosts, the store or a custom protocol, as the simulator uses it. Optional functions are
 * needed by some acts only.
 */
export interface Hosting<Node extends HostedNode> {
  readonly requests: ExternalRequests<Node>;
  /** Creates the node of a booting host. @param recovered the content of its disk */
  boot(host: Host<Node>, recovered: Recovery, now: Tick): Node;
  /** Returns what is still known of an unreadable entry of a snapshot. */
  readonly unreadable?: (entry: AnyLogEntry) => AnyLogEntry;
  /** The replicas of a key as one node sees them, the PRIMARY first. */
  getReplicas?(key: string, observer: Node): readonly NodeId[];
  /**
   * An operator cancels, pauses or resumes the pending change of the ring.
   * @param by the host that gets the request
   * @returns whether a change is pending
   */
  controlRingChange?(by: Host<Node>, how: SteerAct['how']): boolean;
  /** Sends a signal to the process on a host. */
  signal?(host: Host<Node>, name: SignalName): void;
  /** An operator removes a node from the ring. @param isLost it is lost for good, with all its data */
  remove?(node: NodeId, by: Host<Node>, isLost: boolean): void;
}
