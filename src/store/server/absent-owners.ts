import type { NodeId } from '../../base/model/ids.ts';
import type { Log } from './log.ts';

/** Consecutive failed checks before an owner is reported. A single failure may be just a brief outage. */
const CHECKS_BEFORE_REPORT = 2;

/** Decides when to warn about unreachable owners (nodes that hold part of the ring): once per outage. */
export class AbsentOwners {
  /** Consecutive failed checks per owner. */
  #missedChecks = new Map<NodeId, number>();

  /** Records one check, given all currently unreachable owners. Returns the owners to report now. */
  update(unreachable: readonly NodeId[]): readonly NodeId[] {
    this.#missedChecks = new Map(unreachable.map((node) => [node, (this.#missedChecks.get(node) ?? 0) + 1]));
    return unreachable.filter((node) => this.#missedChecks.get(node) === CHECKS_BEFORE_REPORT);
  }
}

/** The part of `LiveNode` that the checks read. */
interface RingMember {
  readonly unreadyReason: string | undefined;
  readonly unreachableOwners: readonly NodeId[];
  readonly address: string;
  addressOf(node: NodeId): string | null;
}

const CHECK_INTERVAL_MS = 60_000;

/**
 * Periodically logs a warning for owners that stay unreachable, because they keep their part of the ring
 * until an operator removes them. Stays silent while this node is not ready, since it may be the one that is
 * cut off.
 * @returns a function that stops the checks
 */
export function warnOfAbsentOwners(node: RingMember, log: Log): () => void {
  const absentOwners = new AbsentOwners();
  const timer = setInterval(() => {
    const isReady = node.unreadyReason === undefined;
    for (const owner of absentOwners.update(isReady ? node.unreachableOwners : []))
      log.warn(
        { node: owner, address: node.addressOf(owner) },
        `an owner of the ring is unreachable; if it is lost for good, remove it: remove-node ${owner} --dead --at ${node.address}`,
      );
  }, CHECK_INTERVAL_MS);
  return () => clearInterval(timer);
}
