import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { NodeId } from '../ids.ts';
import type { Epoch } from './epoch.ts';
import type { RingChangeRequest } from './ring-change-request.ts';
import { isResolved, requestKey } from './ring-change-request.ts';

/** Ring change requests that operators sent to this node. They stay on disk until they are fulfilled or void. */
export class OperatorRequests {
  readonly #log: WriteAheadLog;
  readonly #open: Map<string, RingChangeRequest>;

  constructor(log: WriteAheadLog) {
    this.#log = log;
    this.#open = new Map(log.state.changeRequests);
  }

  add(request: RingChangeRequest, effects: Effects): void {
    this.#open.set(requestKey(request), request);
    this.#log.append({ kind: 'ring-change-request', request, isOver: false }, effects);
  }

  hasLeaveRequest(node: NodeId): boolean {
    return [...this.#open.values()].some((request) => request.kind === 'leave' && request.node === node);
  }

  /**
   * Removes requests that this epoch fulfils or makes void.
   * @returns the remaining ones
   */
  removeFulfilled(epoch: Epoch, effects: Effects): readonly RingChangeRequest[] {
    for (const [name, request] of this.#open) {
      if (!isResolved(request, epoch)) continue;
      this.#open.delete(name);
      this.#log.append({ kind: 'ring-change-request', request, isOver: true }, effects);
    }
    return [...this.#open.values()];
  }
}
