/** What the hosts of a cluster do for its clients, for the comparison with its baseline. */

import { findServer } from '../../sim/trace/event.ts';
import type { Access } from './accesses.ts';
import { isWrite } from './accesses.ts';
import type { KeyReadBack } from './read-back.ts';

/** A refusal counts too. */
export function listAnsweringHosts(accesses: readonly Access[]): readonly number[] {
  return listOfferedHosts(
    accesses.filter(
      ({ end: { event } = {} }) =>
        (event?.kind === 'replied' || event?.kind === 'returned') && !event.isSilent,
    ),
  );
}

/** A write that an earlier attempt has made unnecessary counts too. */
export function isAccepted(access: Access): boolean {
  return isWrite(access) && (access.outcome === 'ok' || access.isDeclined === true);
}

export function listOfferedHosts(accesses: readonly Access[]): readonly number[] {
  return [...new Set(accesses.map(({ call }) => call.event.node))];
}

/**
 * Returns the hosts that accept none of these writes, and call every stored key missing. A follower that refuses reads
 * in this way cannot be told from a replica that gets no data.
 */
export function listDenyingHosts(
  keys: readonly KeyReadBack[],
  accesses: readonly Access[],
): readonly number[] {
  const reads = keys.flatMap(({ latestReads }) =>
    latestReads.some(({ value }) => value !== null) ? latestReads : [],
  );
  const serving = new Set([
    ...listOfferedHosts(reads.filter(({ value }) => value !== null)),
    ...accesses.filter(isAccepted).map(({ call, end }) => findServer(end?.event) ?? call.event.node),
  ]);
  return listOfferedHosts(reads).filter((host) => !serving.has(host));
}

export function withoutHosts(keys: readonly KeyReadBack[], hosts: readonly number[]): readonly KeyReadBack[] {
  const isKept = ({ call }: Access): boolean => !hosts.includes(call.event.node);
  return keys.map((key) => ({
    ...key,
    reads: key.reads.filter(isKept),
    latestReads: key.latestReads.filter(isKept),
  }));
}
