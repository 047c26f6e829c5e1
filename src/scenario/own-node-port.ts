/** Connects an own node, which `systems/protocol` runs, to the logs and checks of `store/own`. */

import type { NodeId, RequestId } from '../base/model/ids.ts';
import type { Operation, OperationResult } from '../base/model/operation.ts';
import type { StoreView } from '../sim/world/hosted-node.ts';
import type { StateFinding } from './own-node.ts';
import type { StoreContext, StoreHandlers } from './protocol.ts';

export interface OwnNodeView extends StoreView {
  /** False if the node's keys cannot be read, although it may have some. */
  hasTable(): boolean;
  hasHandler(name: keyof StoreHandlers): boolean;
}

export interface OwnNodePort extends Pick<StoreContext, 'hashKey' | 'hashNode'> {
  findOperation(request: RequestId): Operation | undefined;
  /** Called before the step in which a coordinator gets the request. */
  beforeRequest(node: OwnNodeView, request: RequestId): void;
  recordServed(node: OwnNodeView, request: RequestId, success: boolean, value: string | null): void;
  recordDecision(node: OwnNodeView, request: RequestId, result: OperationResult): void;
  /** Called for a reply that no client gets, since the node has no such open request. */
  addIgnoredReply(node: OwnNodeView, request: RequestId, result: OperationResult): void;
  /** The first finding of each kind becomes an impossible state of the run. */
  addFinding(finding: StateFinding): void;
  /** @param from the sender, if the step has handled a message */
  afterStep(node: OwnNodeView, from?: NodeId): void;
  /** Looks into the nodes for the last time. */
  end(): void;
}
