import type { NodeId } from '../../base/model/ids.ts';
import type { Note } from '../../store/node/note.ts';
import { findOwner } from '../../store/node/ownership/epoch.ts';
import { isResolved, type RingChangeRequest } from '../../store/node/ownership/ring-change-request.ts';
import type { AddressBook } from './grpc/address-book.ts';
import type { Log } from './log.ts';
import type { Runtime } from './runtime/runtime.ts';
import type { RemovalMarker } from './storage/removal-marker.ts';

/**
 * An abstaining node is not ready at first, so that a rolling restart waits for its vote. That normally takes a
 * second. If the others cannot decide, the node serves after this time, with a warning.
 */
const ABSTENTION_WAIT_SECONDS = 10;

/** The part of `LiveNode` that `RingMembership` uses. */
interface Member {
  readonly id: NodeId;
  readonly address: string;
  readonly runtime: Runtime | undefined;
  readonly addressBook: AddressBook;
}

/**
 * A running node's place in the ring, as far as it depends on what the core cannot see: who had its address before,
 * and whether it was removed permanently.
 */
export class RingMembership {
  readonly #node: Member;
  readonly #removal: RemovalMarker;
  readonly #log: Log;
  #predecessors: readonly NodeId[] = [];
  #abstainedSeconds = 0;

  constructor(node: Member, removal: RemovalMarker, log: Log) {
    this.#node = node;
    this.#removal = removal;
    this.#log = log;
  }

  get unreadyReason(): string | undefined {
    const { id, runtime } = this.#node;
    const { path } = this.#removal;
    if (this.#removal.epoch !== undefined && findOwner(runtime?.epoch, id) === undefined)
      return `it was removed from the ring permanently: stop it. To let it join again, ${path === undefined ? '' : `delete ${path} and `}restart it`;
    const canOthersDecide = (runtime?.epoch?.owners.length ?? 0) > 2;
    return canOthersDecide && this.#abstainedSeconds < ABSTENTION_WAIT_SECONDS ? this.warning : undefined;
  }

  get warning(): string | undefined {
    if (this.#node.runtime?.core?.isAbstaining !== true) return undefined;
    return 'it has recovered lost data, and cannot vote on the ring until a majority of all owners has voted twice without it: keep the other nodes running';
  }

  /** @throws StorageError */
  markRemovalPermanent(epoch: number): void {
    this.#removal.save(epoch);
  }

  onBoot(): void {
    this.#predecessors = [];
    this.reportPredecessors();
  }

  reportPredecessors(): void {
    const { address, addressBook, runtime } = this.#node;
    const nodes = addressBook.listDisplaced(address).map(({ node }) => node);
    if (nodes.join() === this.#predecessors.join()) return;
    this.#predecessors = nodes;
    runtime?.setPredecessors(nodes);
  }

  /** Called during a step of the core. */
  onNote({ kind }: Note): void {
    if (kind !== 'claim-granted' && kind !== 'epoch-adopted') return;
    // This runs after the step, but before the timer at which the core would ask to join.
    queueMicrotask(() => {
      const { runtime, addressBook } = this.#node;
      const epoch = runtime?.epoch;
      if (kind === 'epoch-adopted')
        addressBook.forgetDisplaced((node) => findOwner(epoch, node) === undefined);
      this.#continueRemoval();
    });
  }

  /** Called once a second. */
  check(): void {
    const { warning } = this;
    this.#abstainedSeconds = warning === undefined ? 0 : this.#abstainedSeconds + 1;
    if (this.#abstainedSeconds === ABSTENTION_WAIT_SECONDS)
      this.#log.warn({ why: warning }, 'the node abstains');
  }

  /** Repeats the request of a permanent removal, which the core forgets once it has left and restarted. */
  #continueRemoval(): void {
    const { id, runtime } = this.#node;
    const requestedIn = this.#removal.epoch;
    if (requestedIn === undefined || runtime === undefined) return;
    const request: RingChangeRequest = { kind: 'leave', node: id, epoch: requestedIn };
    const { epoch } = runtime;
    const isCancelled =
      epoch !== undefined && findOwner(epoch, id) !== undefined && isResolved(request, epoch);
    if (!isCancelled) return runtime.requestRingChange(request);
    try {
      this.#removal.save(undefined);
    } catch (error) {
      this.#log.warn({ err: error }, 'cannot delete the marker of a cancelled removal');
    }
  }
}
