import type { NodeId, Tick } from '../../base/lib/numbers.ts';
import type { Act, ProgramCall, RingChangeCommand } from '../scenario/act.ts';
import type { SignalName } from '../scenario/faults/hosts/host-controls.ts';
import type { AnyLogEntry } from '../trace/kinds.ts';
import type { Recovery } from './disk/disk-content.ts';
import type { Host } from './host.ts';
import type { HostedNode } from './hosted-node.ts';

type RequestAct = Extract<Act, { readonly kind: 'request' }>;

/** The simulated clients and operators, which send requests to nodes from outside the cluster. */
export interface ExternalRequests<Node extends HostedNode> {
  /** Sends a client request that is scripted in the scenario to `host`. */
  sendScripted(act: RequestAct, host: Host<Node>): void;
  /** Sends a Maelstrom-style call to the program on `host`. */
  call?(call: ProgramCall, host: Host<Node>): void;
  /** Called when a timer from `World.setClientTimer` fires. The implementation defines the kinds. */
  onClientTimer(timerKind: number, client: number, request: number): void;
}

/**
 * Plugs the software under test (the store or a custom protocol) into the simulator. Implemented in
 * `src/systems` and `src/store/simulated`. The optional methods are needed only by scenarios that use the corresponding operations.
 */
export interface Hosting<Node extends HostedNode> {
  readonly requests: ExternalRequests<Node>;
  /** Creates the node for a booting host from the content recovered from its disk. */
  boot(host: Host<Node>, recovered: Recovery, now: Tick): Node;
  /** Returns the part of a corrupt snapshot entry that can still be read. */
  readonly salvageEntry?: (entry: AnyLogEntry) => AnyLogEntry;
  /** Returns the replicas of `key` according to `observer`, primary first. */
  getReplicas?(key: string, observer: Node): readonly NodeId[];
  /** Has an operator cancel, pause or resume the pending ring change. Returns whether one was pending. */
  controlRingChange?(receiver: Host<Node>, command: RingChangeCommand): boolean;
  /** Sends a signal to the process on a host. */
  signal?(host: Host<Node>, name: SignalName): void;
  /** Has an operator remove a node from the ring. `isLost` declares its data permanently lost. */
  removeNode?(node: NodeId, receiver: Host<Node>, isLost: boolean): void;
}
