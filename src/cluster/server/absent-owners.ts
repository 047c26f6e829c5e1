import type { NodeId } from '../../base/model/ids.ts';
import type { Node } from '../../store/node/node.ts';
import type { Epoch } from '../../store/node/ownership/epoch.ts';
import { findHeadroomWarning } from './headroom-advice.ts';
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
  readonly core: Pick<Node, 'epoch' | 'findReport' | 'headroom'> | undefined;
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
        findStuckWarning(node) ??
          findHeadroomWarning(node) ??
          `an owner of the ring is unreachable; if it is lost for good, remove it: remove-node ${owner} --dead --at ${node.address}`,
      );
  }, CHECK_INTERVAL_MS);
  return () => clearInterval(timer);
}

/**
 * Returns the running owners that have lost records, and cannot get them back. Such a node needs all other owners, and
 * none of them may have lost records too. Until then it answers for no key, and cannot vote.
 */
export function listStrandedOwners({ core, unreachableOwners }: RingMember): readonly NodeId[] {
  const ids = (core?.epoch?.owners ?? [])
    .map(({ id }) => id)
    .filter((id) => !unreachableOwners.includes(id) && core?.findReport(id)?.isRelearning === true);
  return ids.length + unreachableOwners.length > 1 ? ids : [];
}

/** Whether the ring cannot change: half of the owners are missing, or most replicas of some keys may be. */
function isStuck(node: RingMember): boolean {
  const { unreachableOwners, runtime, replicationFactor = 1 } = node;
  const count = unreachableOwners.length + listStrandedOwners(node).length;
  return 2 * count >= (runtime?.epoch?.owners.length ?? 0) || 2 * count > replicationFactor;
}

/** Names the owners that are unreachable or stranded, and the command that helps. Returns undefined if there are none. */
export function formatMissingOwners(node: RingMember): string | undefined {
  const { unreachableOwners: ids, runtime, address } = node;
  const stranded = listStrandedOwners(node);
  const start = `missing owners: ${formatNodes(node, ids)}. Start them with their data folders`;
  if (stranded.length > 0) return formatStrandedOwners(node, stranded, ids.length === 0 ? undefined : start);
  if (ids.length === 0) return undefined;
  if (ids.length === runtime?.epoch?.owners.length) return start;
  const [action, flags] = isStuck(node)
    ? ['give up the writes that no other node has', '--dead --force']
    : ['remove them', '--dead'];
  return `${start}. Only if they are lost for good, ${action}: ${formatRemovals(ids, flags, address)}`;
}

function formatStrandedOwners(
  node: RingMember,
  stranded: readonly NodeId[],
  start: string | undefined,
): string {
  const loss = `owners that have lost records from their logs, and serve no key until all other owners have sent theirs: ${formatNodes(node, stranded)}`;
  const remedy = formatStrandedRemedy(node, stranded);
  return start === undefined
    ? `${loss}. They cannot help each other, so ${remedy}`
    : `${loss}; ${start}. Only if they are lost for good, ${remedy}`;
}

/** An intact owner gets the commands. If the ring cannot change without the stranded owners, these must go too. */
function formatStrandedRemedy(node: RingMember, stranded: readonly NodeId[]): string {
  const { unreachableOwners, runtime, replicationFactor = 1 } = node;
  const owners = runtime?.epoch?.owners ?? [];
  const lost = [...unreachableOwners, ...stranded];
  const intact = owners.find(({ id }) => !lost.includes(id));
  const address = intact && node.addressOf(intact.id);
  if (!address)
    return 'save what is left with `orrery snapshot FILE --data FOLDER`, and restore that or a backup into a new cluster';
  const canChange = 2 * lost.length < owners.length && 2 * unreachableOwners.length <= replicationFactor;
  const steps =
    canChange && stranded.length === 1
      ? formatRemovals(unreachableOwners, '--dead --force', address)
      : `stop ${formatNodes(node, stranded)}, run the following, and then start empty nodes in their place: ${formatRemovals(lost, '--dead --force', address)}`;
  return `give up the writes that no other node has: ${steps}`;
}

function formatNodes(node: RingMember, ids: readonly NodeId[]): string {
  return ids.map((id) => `node ${id} (${node.addressOf(id) ?? 'no address'})`).join(', ');
}

function formatRemovals(ids: readonly NodeId[], flags: string, address: string): string {
  return ids.map((id) => `orrery store remove-node ${id} ${flags} --at ${address}`).join(' & ');
}

/** Returns the warning of a node that is ready, although missing owners block some keys and every change of the ring. */
export function findStuckWarning(node: RingMember): string | undefined {
  return isStuck(node) && node.unreadyReason === undefined ? formatMissingOwners(node) : undefined;
}
