/** Collects the facts of a lost write, by which its cause is named. */

import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { WatchedRun } from '../../../runner/explain/explainer.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { listServerHosts, listTargetHosts } from '../../../scenario/scenario.ts';
import { findServer } from '../../../sim/trace/event.ts';
import type { FaultPeriod } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { type Fate, findFate } from '../../services/explain/kind-of-loss.ts';
import { listRunAccesses } from '../../services/explain/trail/accesses.ts';
import { findLead, type HostCopy, listCopies } from '../../services/explain/trail/copies.ts';
import { listLasting, type Sighting } from '../../services/explain/trail/sighting.ts';
import {
  findTrail,
  listHolders,
  locateAcknowledgement,
  type Trail,
} from '../../services/explain/trail/trail.ts';

export interface Loss {
  readonly fate?: Fate;
  /** Whether a read has missed the write before any of its hosts restarted. */
  readonly wasMissed?: boolean;
  /** Whether a host that does not start again has it in a file. */
  readonly isStranded?: boolean;
  /** What has become of its copies in files, if they bear on the loss. */
  readonly files?: 'unsynced' | 'partly-synced' | 'kept' | 'removed' | 'dropped' | undefined;
  readonly step?: string | undefined;
  /** When the first host has lost its copy. */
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
  const keepers = listLasting(trail.sightings).flatMap(({ host }) => (hosts.includes(host) ? host : []));
  if (down.some((node) => keepers.includes(hostNumber(node, run.scenario.hosts.length))))
    return { isStranded: true };
  const copies = listCopies(run, trail);
  const lead = findLead(copies);
  const files = lead && examineFiles(fate, lead, copies, ackIndex);
  return { fate, files, step: lead && formatLead(run, trail, lead, witness), removalTick: lead?.loss?.tick };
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

function examineFiles(
  fate: Fate,
  { loss, sightings }: HostCopy,
  copies: readonly HostCopy[],
  ackIndex: number,
): Loss['files'] {
  const was = (...kinds: readonly Sighting['kind'][]): boolean => listHosts(sightings, ...kinds).length > 0;
  // More replicas would not help against this, since one power failure can hit all of them.
  const isDroppedDespiteSync = loss?.kind === 'dropped' && was('synced');
  const isAlone = fate === 'unreplicated' || fate === 'running-alone';
  if (!(isAlone ? isDroppedDespiteSync : ['unsynced', 'partly-synced', 'written'].includes(fate)))
    return undefined;
  if (loss === undefined) return 'kept';
  const syncs = copies.flatMap((copy) => copy.sightings).filter(({ kind }) => kind === 'synced');
  if (was('dropped') && !was('synced'))
    return syncs.some(({ eventIndex }) => eventIndex < ackIndex) ? 'partly-synced' : 'unsynced';
  return was('truncated', 'replaced', 'deleted') ? 'removed' : 'dropped';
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

function formatLead(
  { scenario }: WatchedRun,
  { write: { call, reply } }: Trail,
  { host, loss }: HostCopy,
  { events }: TraceWitness,
): string {
  const { name, names, time } = createWording(scenario);
  const server = findServer(reply);
  const write = `${call.kind === 'requested' ? `the write to ${call.operation.key}` : 'a write'} is acknowledged${server ? ` by ${name(server)}` : ''} (received at ${time(reply?.tick ?? call.tick)})`;
  if (loss) return `${write}; ${name(host)} loses its copy at ${time(loss.tick)}`;
  // That a host has the value in a file says nothing about who is to blame.
  const reads = events.filter((event) => event.kind === 'replied' && event !== reply);
  const readers = [...new Set(reads.flatMap((read) => findServer(read) ?? []))].sort((a, b) => a - b);
  const where = readers.length > 0 ? ` at ${names(readers)}` : '';
  return `${write}; at ${time(events.at(-1)?.tick ?? 0)} a read${where} misses it`;
}
