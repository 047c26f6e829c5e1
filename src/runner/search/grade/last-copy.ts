/** Collects the facts of a lost write, and finds the step that has removed its last copy. */

import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listServerHosts, listTargetHosts } from '../../../sim/scenario/scenario.ts';
import { findServer } from '../../../sim/trace/event.ts';
import type { FaultPeriod } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { type Fate, findFate } from '../../explain/identity/kind-of-loss.ts';
import { listRunAccesses } from '../../explain/trail/accesses.ts';
import { isRemoval, type Sighting, type WatchedRun } from '../../explain/trail/sighting.ts';
import { listKeepers } from '../../explain/trail/tell-trail.ts';
import {
  findTrail,
  listHolders,
  locateAcknowledgement,
  type Trail,
  withoutLeftovers,
} from '../../explain/trail/trail.ts';
import { createWording } from '../../run/create-wording.ts';

export interface Loss {
  readonly fate?: Fate;
  /** Whether a read has missed the write before any of its hosts restarted. */
  readonly wasMissed?: boolean;
  /** Whether a host that does not start again has it in a file. */
  readonly isStranded?: boolean;
  /** What has become of its copies in files, if they bear on the loss. */
  readonly files?: 'unsynced' | 'partly-synced' | 'kept' | 'removed' | 'dropped' | undefined;
  readonly step?: string | undefined;
  /** When a file has last lost the write. */
  readonly removalTick?: number | undefined;
}

export function examineLoss(run: WatchedRun, witness: TraceWitness, stops: readonly FaultPeriod[]): Loss {
  const trail = findTrail(run, witness);
  const ackIndex = trail?.write.reply ? locateAcknowledgement(run, trail.write.reply).eventIndex : Infinity;
  const hosts = trail ? listStoringHosts(run, trail, ackIndex) : [];
  const fate = findFate(run, witness, trail, hosts);
  if (trail === undefined || fate === 'undeleted') return { fate };
  const restarts = stops.filter(
    ({ host = 0, from }) => hosts.includes(host) && listHolders(trail, from.eventIndex).has(host),
  );
  const blamesRestart = fate === 'in-memory' || fate === 'some-in-memory' || fate === 'written';
  const miss = blamesRestart && tellEarlyMiss(run, trail, restarts[0]?.from.tick ?? 0);
  if (miss) return { wasMissed: true, step: miss };
  const down = run.events.flatMap((event) => (event.kind === 'recovery-ended' ? event.down : []));
  const keepers = listKeepers(trail.sightings).filter((host) => hosts.includes(host));
  if (down.some((node) => keepers.includes(hostNumber(node, run.scenario.hosts.length))))
    return { isStranded: true };
  if (listHosts(trail.sightings, 'written').length === 0)
    return { fate, step: tellLastRestart(run, trail, hosts, restarts) };
  const copies = withoutLeftovers(trail, ackIndex);
  const files = examineFiles(fate, copies, ackIndex);
  const end = (files === 'kept' ? tellKeepers : tellLastRemoval)(run, copies);
  // A replicated log rightly drops an entry that only one host had, so the bug is then the acknowledgement.
  const writers = listHosts(
    trail.sightings.filter(({ eventIndex }) => eventIndex < ackIndex),
    'written',
  );
  const [sole, ...others] = hosts.filter((host) => writers.includes(host));
  const step =
    end && files === 'removed' && hosts.length > 1 && sole && others.length === 0
      ? `${end}. It was acknowledged when only ${createWording(run.scenario).name(sole)} had written it`
      : end;
  return { fate, files, step, removalTick: copies.sightings.findLast(isRemoval)?.tick };
}

function listHosts(sightings: readonly Sighting[], ...kinds: readonly Sighting['kind'][]): readonly number[] {
  return sightings.flatMap(({ kind, host }) => (kinds.includes(kind) ? host : []));
}

/** Targets that pass a value to another service before they acknowledge it, and write it to no file, are proxies. */
function listStoringHosts({ scenario }: WatchedRun, trail: Trail, ackIndex: number): readonly number[] {
  const targets = listTargetHosts(scenario);
  const others = listServerHosts(scenario).filter((host) => !targets.includes(host));
  const isPassedOn = others.some((host) => listHolders(trail, ackIndex - 1).has(host));
  return isPassedOn && !listHosts(trail.sightings, 'written').some((host) => targets.includes(host))
    ? others
    : targets;
}

function examineFiles(fate: Fate, { sightings }: Trail, ackIndex: number): Loss['files'] {
  const lacksSync = fate === 'unsynced' || fate === 'partly-synced';
  const isAlone = fate === 'unreplicated' || fate === 'running-alone';
  if (!(isAlone ? isDroppedDespiteSync(sightings) : lacksSync || fate === 'written')) return undefined;
  const syncs = sightings.filter(({ kind }) => kind === 'synced');
  const dropping = listHosts(sightings, 'dropped');
  if (lacksSync && dropping.some((host) => syncs.every((sync) => sync.host !== host)))
    return syncs.some(({ eventIndex }) => eventIndex < ackIndex) ? 'partly-synced' : 'unsynced';
  const keepers = listKeepers(sightings);
  if (keepers.length > 0 && dropping.every((host) => keepers.includes(host))) return 'kept';
  return keepers.length === 0 && listHosts(sightings, 'truncated', 'replaced', 'deleted').length > 0
    ? 'removed'
    : 'dropped';
}

/** More replicas would not help against this, since one power failure can hit all of them. */
function isDroppedDespiteSync(sightings: readonly Sighting[]): boolean {
  const last = sightings.findLast(isRemoval);
  return (
    last?.kind === 'dropped' &&
    listHosts(sightings, 'synced').includes(last.host) &&
    listKeepers(sightings).length === 0
  );
}

/** No restart is to blame if the acknowledging host has missed the value before it, and no read has found it since. */
function tellEarlyMiss(
  run: WatchedRun,
  { write: { call, reply } }: Trail,
  restartTick: number,
): string | undefined {
  const accesses = listRunAccesses(run);
  const write = accesses.find((access) => access.call.event === call);
  const reads = accesses.filter(
    (read) =>
      read.kind === 'read' &&
      read.outcome === 'ok' &&
      read.key === write?.key &&
      read.call.position > (write.end?.position ?? Infinity),
  );
  const { tick = Infinity } =
    reads
      .slice(reads.findLastIndex(({ value }) => value === write?.value) + 1)
      .find(({ end, value }) => findServer(end?.event) === findServer(reply) && value === reads.at(-1)?.value)
      ?.end?.event ?? {};
  return tick < restartTick
    ? `${tick} ms: a read of ${write?.key} misses the write, before any of its hosts restarts`
    : undefined;
}

/** No step has removed such a write. The store may fail to load it, or ask another host. */
function tellKeepers({ scenario }: WatchedRun, { sightings, write: { call } }: Trail): string {
  const keepers = [...new Set(listKeepers(sightings))].sort((a, b) => a - b);
  const key = call.kind === 'requested' ? ` to ${call.operation.key}` : '';
  return `the final reads miss a write${key}, although it was last seen in the files of ${createWording(scenario).names(keepers)}`;
}

function tellLastRemoval({ scenario }: WatchedRun, { sightings }: Trail): string | undefined {
  const last = sightings.findLast(isRemoval);
  if (last === undefined || last.kind === 'sent' || listKeepers(sightings).length > 0) return undefined;
  const fate =
    last.kind === 'dropped'
      ? `a power failure drops the write from ${last.path}`
      : `${last.path} is ${last.kind}`;
  return `${last.tick} ms: on ${createWording(scenario).name(last.host)}, ${fate}; no other file was seen to hold the write by then`;
}

function tellLastRestart(
  { scenario }: WatchedRun,
  trail: Trail,
  hosts: readonly number[],
  restarts: readonly FaultPeriod[],
): string | undefined {
  const { name, names } = createWording(scenario);
  const holders = hosts.filter((host) => listHolders(trail, Infinity).has(host));
  const isFinal = ({ host, from }: FaultPeriod): boolean =>
    !trail.sightings.some(
      (one) =>
        (one.host === host ? one : one.kind === 'sent' && one.to === host ? (one.received ?? from) : from)
          .tick > from.tick,
    );
  const ends = holders.map((holder) => restarts.find((stop) => stop.host === holder && isFinal(stop)));
  const last = restarts.findLast((stop) => ends.includes(stop));
  if (last?.host === undefined || ends.includes(undefined)) return undefined;
  const role =
    holders.length === 1
      ? 'the only host with the write'
      : `the last of ${names(holders)}, which had the write`;
  return `${last.from.tick} ms: ${name(last.host)} stops as ${role}`;
}
