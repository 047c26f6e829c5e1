/** Finds out why one host lacks a write that others have. It goes by what was seen of the value, and does not guess. */

import { type Access, isWrite } from '../../../../check/recovery/accesses.ts';
import { findMissedWrite, shows } from '../../../../check/recovery/missed-write.ts';
import type { TraceWitness } from '../../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../../runner/explain/explainer.ts';
import { listServerHosts } from '../../../../scenario/scenario.ts';
import { findServer } from '../../../../sim/trace/event.ts';
import { listRunAccesses } from './accesses.ts';
import { isStop, listPeriods, type Period } from './periods.ts';
import { isRemoval, listLasting, type Place, type Sighting } from './sighting.ts';
import { followWrite } from './trail.ts';

/** A message with the value, at the place where its host has read it. */
export type Receipt = Extract<Sighting, { readonly kind: 'sent' }>;

export type Miss =
  | { readonly kind: 'unseen'; readonly receipt?: Receipt | undefined }
  | { readonly kind: 'unreceived'; readonly senders: readonly number[] }
  /** `path` is a file of the host that holds the value in the end. */
  | { readonly kind: 'unapplied'; readonly receipt: Receipt; readonly path: string | undefined }
  | {
      readonly kind: 'reordered';
      readonly receipt: Receipt;
      readonly other: Receipt;
      readonly opposite: readonly number[];
    }
  | {
      readonly kind: 'lost';
      readonly hadTick: number;
      readonly path: string | undefined;
      readonly removal?: Sighting | undefined;
      readonly stop: Period | undefined;
    };

export interface Disagreement {
  readonly write: Access;
  /** One host that lacks the write, and its final read. */
  readonly host: number;
  readonly read: Access;
  readonly miss: Miss;
  /** The hosts that serve the write in the end. */
  readonly holders: readonly number[];
  /** The final reads that lack it, and the first that shows it. */
  readonly lacking: readonly Access[];
  readonly showing: Access | undefined;
  /** What the host serves in the end: no value at all, or even some later write that another host has accepted. */
  readonly rest: 'nothing' | 'later-writes' | undefined;
}

/** So many other values are followed, to learn whether the messages between hosts show values at all. */
const SAMPLED_WRITES = 3;
/** A host that runs for this long after a receipt has had the time to apply it. */
const APPLY_MS = 1000;
/** Hosts that run the same code write a value to their files within this time of each other. */
const WRITE_MS = 100;

export function findDisagreement(run: WatchedRun, { events }: TraceWitness): Disagreement | undefined {
  const accesses = listRunAccesses(run);
  const cited = accesses.filter(({ call }) => events.includes(call.event));
  const missed = cited.filter(isWrite).flatMap(
    (one) =>
      findMissedWrite(
        [one],
        cited.filter(({ kind, key }) => kind === 'read' && key === one.key),
      ) ?? [],
  )[0];
  const read = missed?.lacking.at(-1);
  const host = findServer(read?.end?.event);
  if (missed === undefined || read === undefined || host === undefined) return undefined;
  const { write } = missed;
  const holders = cited.flatMap((one) => (shows(one, write) ? (findServer(one.end?.event) ?? []) : []));
  const finalTick = run.events.find(({ kind }) => kind === 'recovery-began')?.tick ?? 0;
  const final = accesses.filter((one) => isWrite(one) || one.call.event.tick >= finalTick);
  const hasAny = final.some((one) => one.kind === 'read' && one.value !== null && isAt(one, host));
  const hasLater = listReplicatedWrites(final, host).some(({ call }) => call.position > write.call.position);
  const miss = examineMiss(run, { write, host, read }, accesses, listReplicatedWrites(accesses, host));
  return {
    write,
    host,
    read,
    holders,
    lacking: missed.lacking,
    showing: cited.find((one) => shows(one, write)),
    miss,
    rest: hasLater ? 'later-writes' : hasAny ? undefined : 'nothing',
  };
}

/** Returns the writes that another host has acknowledged, and this one has served. */
function listReplicatedWrites(accesses: readonly Access[], host: number): readonly Access[] {
  const served = new Set(
    accesses.flatMap((read) =>
      read.kind === 'read' && isAt(read, host)
        ? (read.elements ?? [read.value]).map((value) => `${read.key} ${value}`)
        : [],
    ),
  );
  return accesses.filter(
    (one) =>
      isWrite(one) &&
      one.outcome === 'ok' &&
      one.value &&
      !isAt(one, host) &&
      served.has(`${one.key} ${one.value}`),
  );
}

function examineMiss(
  run: WatchedRun,
  { write, host, read }: Pick<Disagreement, 'write' | 'host' | 'read'>,
  accesses: readonly Access[],
  replicated: readonly Access[],
): Miss {
  if (write.value === null) return { kind: 'unseen' };
  const servers = listServerHosts(run.scenario);
  const isBetweenHosts = (one: Sighting): one is Receipt =>
    one.kind === 'sent' && servers.includes(one.host) && servers.includes(one.to);
  const follow = (one: Access): readonly Sighting[] =>
    followWrite(run, one).filter(
      // A client may offer its write to hosts that refuse it.
      (seen) => seen.kind !== 'sent' || isAt(one, seen.to) || isBetweenHosts(seen),
    );
  const sightings = follow(write);
  const receipts = listReceipts(sightings, host);
  const ofKey = accesses.filter(({ key }) => key === write.key);
  const kept = ofKey.findLast((one) => one.kind === 'put' && shows(read, one));
  const reordering = kept && findReordering(sightings, follow(kept), host, servers);

  const inFiles = sightings.filter((one) => one.kind !== 'sent').filter((one) => one.host === host);
  const path = listLasting(inFiles).at(-1)?.path;
  const removal = path ? undefined : inFiles.findLast(isRemoval);
  const served = ofKey.findLast((one) => isAt(one, host) && shows(one, write))?.call.event;
  const hadTick = (served ?? inFiles[0] ?? receipts.at(-1))?.tick;
  if (hadTick === undefined) {
    const isVisible =
      sightings.some(isBetweenHosts) ||
      replicated.slice(0, SAMPLED_WRITES).some((one) => follow(one).some(isBetweenHosts));
    const senders = sightings.filter(isBetweenHosts).flatMap((one) => (one.to === host ? one.host : []));
    return isVisible ? { kind: 'unreceived', senders: [...new Set(senders)] } : { kind: 'unseen' };
  }
  const nextMiss = ofKey.find(
    (one) =>
      one.kind === 'read' &&
      one.outcome === 'ok' &&
      isAt(one, host) &&
      one.call.event.tick > hadTick + (served ? 0 : APPLY_MS),
  );
  const stop = listPeriods(run).find(
    (period) =>
      isStop(period) &&
      period.hosts.includes(host) &&
      period.from.tick >= hadTick &&
      period.from.tick <= (nextMiss ?? read).call.event.tick,
  );
  // Overlapping writes have no order of their own, so only that of another host can differ.
  const isOlder = (kept?.end?.position ?? Infinity) < write.call.position;
  if (reordering && (isOlder || reordering.opposite.length > 0) && removal?.kind !== 'dropped')
    return reordering;
  // The others have written it to a file, and this host has not, although it had the time.
  const isSkipped =
    inFiles.length === 0 &&
    sightings.some(
      ({ kind, tick }) =>
        kind === 'written' && Math.max(tick, hadTick) + WRITE_MS < ((stop?.halt ?? stop?.from)?.tick ?? 0),
    );
  const areFilesOpaque =
    run.scenario.baseline?.writesFiles !== false && sightings.every(({ kind }) => kind === 'sent');
  if (stop && !served && areFilesOpaque) return { kind: 'unseen', receipt: receipts[0] };
  if (served || removal || (stop && !isSkipped)) return { kind: 'lost', hadTick, path, removal, stop };
  return receipts[0] ? { kind: 'unapplied', receipt: receipts[0], path } : { kind: 'unseen' };
}

/** The host has received the value that it kept after the missed one, or the two in another order than some other host. */
function findReordering(
  missed: readonly Sighting[],
  kept: readonly Sighting[],
  host: number,
  servers: readonly number[],
): Extract<Miss, { readonly kind: 'reordered' }> | undefined {
  const listPair = (at: number, index: 0 | -1): readonly (Receipt | undefined)[] =>
    [missed, kept].map((sightings) => listReceipts(sightings, at).at(index));
  const getOrder = ([a, b]: readonly (Place | undefined)[]): number =>
    a && b ? Math.sign(b.eventIndex - a.eventIndex) : 0;
  const [first, last] = [listPair(host, 0), listPair(host, -1)];
  const opposite = servers.filter((other) => getOrder(listPair(other, 0)) * getOrder(first) < 0);
  const differs = getOrder(first) > 0 || opposite.length > 0;
  const [receipt, other] = differs ? first : getOrder(last) > 0 ? last : [];
  return receipt && other && { kind: 'reordered', receipt, other, opposite };
}

function listReceipts(sightings: readonly Sighting[], host: number): readonly Receipt[] {
  return sightings
    .flatMap((one) =>
      one.kind === 'sent' && one.to === host && one.received && !one.isUnread
        ? { ...one, ...one.received }
        : [],
    )
    .sort((a, b) => a.eventIndex - b.eventIndex);
}

function isAt({ end }: Access, host: number): boolean {
  return findServer(end?.event) === host;
}
