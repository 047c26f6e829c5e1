import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick, Ticks } from '../../../base/model/time.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { Epoch } from './epoch.ts';
import {
  type HaltRequest,
  isResolved,
  orderAfter,
  type RingChangeRequest,
  requestKey,
} from './ring-change-request.ts';

/** A request to resume prevails over the pauses that its node hears of within this many ring intervals. */
const RESUME_PREVAILS_INTERVALS = 3;

/**
 * The open ring change requests that operators have sent to this node. They are kept in the write-ahead log,
 * so that `Ownership` keeps resending them to the ring leader even after a restart.
 */
export class OperatorRequests {
  readonly #log: WriteAheadLog;
  readonly #openRequests: Map<string, RingChangeRequest>;
  readonly #intervalTicks: Ticks;
  #resumePrevailsUntil = 0;

  constructor(log: WriteAheadLog, intervalTicks: Ticks) {
    this.#intervalTicks = intervalTicks;
    this.#log = log;
    this.#openRequests = new Map(log.state.changeRequests);
  }

  /** @param earlier the open requests to pause or resume that this node knows of, from any node */
  add(request: RingChangeRequest, earlier: readonly HaltRequest[], now: Tick, effects: Effects): void {
    if (request.kind !== 'halt') return this.#store(request, effects);
    this.#resumePrevailsUntil = request.halt ? 0 : now + RESUME_PREVAILS_INTERVALS * this.#intervalTicks;
    this.#store(orderAfter(earlier, request), effects);
  }

  /** Called for a request from another node. A pause may have been under way when this node was told to resume. */
  onPeerRequest(request: RingChangeRequest, now: Tick, effects: Effects): void {
    if (request.kind === 'halt' && request.halt && now < this.#resumePrevailsUntil)
      this.#store({ ...request, halt: false }, effects);
  }

  #store(request: RingChangeRequest, effects: Effects): void {
    // A repeated request is in the log already.
    if (JSON.stringify(this.#openRequests.get(requestKey(request))) === JSON.stringify(request)) return;
    this.#openRequests.set(requestKey(request), request);
    this.#log.append({ kind: 'ring-change-request', request, isOver: false }, effects);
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
