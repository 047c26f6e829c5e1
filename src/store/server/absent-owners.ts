import type { NodeId } from '../../base/model/ids.ts';
import type { Epoch } from '../node/ownership/epoch.ts';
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
  readonly replicationFactor: number | undefined;
  readonly runtime: { readonly epoch: Epoch | undefined } | undefined;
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

/** Whether the ring cannot change: half of the owners are missing, or most replicas of some keys may be. */
function isStuck({ unreachableOwners: { length }, runtime, replicationFactor = 1 }: RingMember): boolean {
  return 2 * length >= (runtime?.epoch?.owners.length ?? 0) || 2 * length > replicationFactor;
}

/** Names the unreachable owners and the command that helps. Returns undefined if there are none. */
export function formatMissingOwners(node: RingMember): string | undefined {
  const { unreachableOwners: ids, runtime, address } = node;
  if (ids.length === 0) return undefined;
  const names = ids.map((id) => `node ${id} (${node.addressOf(id) ?? 'no address'})`);
  const start = `missing owners: ${names.join(', ')}. Start them with their data folders`;
  if (ids.length === runtime?.epoch?.owners.length) return start;
  const [action, flags] = isStuck(node)
    ? ['give up the writes that no other node has', '--dead --force']
    : ['remove them', '--dead'];
  const commands = ids.map((id) => `orrery store remove-node ${id} ${flags} --at ${address}`);
  return `${start}. Only if they are lost for good, ${action}: ${commands.join(' & ')}`;
}

/** Returns the warning of a node that is ready, although missing owners block some keys and every change of the ring. */
export function findStuckWarning(node: RingMember): string | undefined {
  return isStuck(node) && node.unreadyReason === undefined ? formatMissingOwners(node) : undefined;
}
