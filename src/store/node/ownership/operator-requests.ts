import type { NodeId } from '../../../base/model/ids.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Epoch } from './epoch.ts';
import { isResolved, type RingChangeRequest, requestKey } from './ring-change-request.ts';

/**
 * The open ring change requests that operators have sent to this node. They are kept in the write-ahead log,
 * so that `Ownership` keeps resending them to the ring leader even after a restart.
 */
export class OperatorRequests {
  readonly #log: WriteAheadLog;
  readonly #openRequests: Map<string, RingChangeRequest>;
  #unsyncedCount = 0;

  constructor(log: WriteAheadLog) {
    this.#log = log;
    this.#openRequests = new Map(log.state.changeRequests);
  }

  get hasUnsynced(): boolean {
    return this.#unsyncedCount > 0;
  }

  add(request: RingChangeRequest, effects: Effects): void {
    // A repeated request is in the log already.
    if (JSON.stringify(this.#openRequests.get(requestKey(request))) === JSON.stringify(request)) return;
    this.#openRequests.set(requestKey(request), request);
    this.#unsyncedCount += 1;
    this.#log.append({ kind: 'ring-change-request', request, isOver: false }, effects, () => {
      this.#unsyncedCount -= 1;
    });
  }

  hasLeaveRequest(node: NodeId): boolean {
    return [...this.#openRequests.values()].some(
      (request) => request.kind === 'leave' && request.node === node,
    );
  }

  /** Removes the requests that `epoch` has fulfilled or made obsolete, and returns the remaining ones. */
  removeFulfilled(epoch: Epoch, effects: Effects): readonly RingChangeRequest[] {
    for (const [key, request] of this.#openRequests) {
      if (!isResolved(request, epoch)) continue;
      this.#openRequests.delete(key);
      this.#log.append({ kind: 'ring-change-request', request, isOver: true }, effects);
    }
    return [...this.#openRequests.values()];
  }
}
