import { ChurnMap } from '../../../../base/lib/churn-map.ts';
import type { NodeId, RequestId } from '../../../../base/model/ids.ts';
import type { Operation } from '../../../../base/model/operation.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { CoreEffects } from '../effect.ts';
import type { KeyQuorum } from '../ring/key-quorum.ts';
import type { MemberRing } from '../ring/member-ring.ts';
import type { CoreSettings } from '../settings.ts';
import type { ClientRequest } from './client-request.ts';
import type { LogicalClock } from './logical-clock.ts';
import type { OperationHost, QuorumOperation, QuorumReply } from './quorum-operation.ts';
import { QuorumRead } from './quorum-read.ts';
import { QuorumWrite } from './quorum-write.ts';

/**
 * A node's side toward clients: it keeps the open reads and writes, and passes each its replies and its timer.
 * Source: DeCandia et al., Dynamo, SOSP 2007, §4.5.
 */
export class Coordinator implements OperationHost {
  readonly settings: CoreSettings;
  readonly view: MemberRing;
  readonly clock: LogicalClock;
  readonly effects: CoreEffects;
  protected readonly operations = new ChurnMap<RequestId, QuorumOperation>();

  constructor(settings: CoreSettings, view: MemberRing, clock: LogicalClock, effects: CoreEffects) {
    this.settings = settings;
    this.view = view;
    this.clock = clock;
    this.effects = effects;
  }

  start(clientRequest: ClientRequest, now: Tick): void {
    const operation = this.createOperation(clientRequest, this.findQuorum(clientRequest.operation), now);
    this.operations.set(operation.request, operation);
    operation.start();
  }

  onReply(from: NodeId, reply: QuorumReply, now: Tick): void {
    if (reply.kind === 'fetched') this.clock.observe(reply.record?.version);
    if (reply.kind === 'replicated') this.clock.observe(reply.version);
    this.operations.get(reply.request)?.onReply(from, reply, now);
  }

  onTimer(request: RequestId, now: Tick): void {
    this.operations.get(request)?.onTimer(now);
  }

  /** Stops waiting for replies from a member that the failure detector has removed. */
  onMemberRemoved(member: NodeId): void {
    for (const operation of [...this.operations.values()]) operation.onMemberRemoved(member);
  }

  forget(request: RequestId): void {
    this.operations.delete(request);
  }

  protected findQuorum({ kind, key }: Operation): KeyQuorum {
    return this.view.getQuorum(key, kind === 'read' ? 'read' : 'write');
  }

  protected createOperation(clientRequest: ClientRequest, keyQuorum: KeyQuorum, now: Tick): QuorumOperation {
    return clientRequest.operation.kind === 'read'
      ? new QuorumRead(this, clientRequest, keyQuorum)
      : new QuorumWrite(this, clientRequest, keyQuorum, now);
  }
}
