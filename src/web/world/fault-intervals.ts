import { getNodeName, type Playback } from '../../runner/report/recording/playback.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { findSignal } from '../../sim/trace/process-note.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';

/**
 * The interval during which a fault was active, drawn as a shaded range on the timeline. Times are ticks, or
 * Unix time in seconds for a live cluster.
 */
export interface FaultInterval {
  /** The index of the event that started the fault; for a live cluster, a sequence number. */
  readonly startEvent: number;
  readonly from: number;
  /** When the fault ended, or the end of the run if it never did. */
  readonly to: number;
  /** The label, such as `n2 n3 down`. */
  readonly text: string;
}

/** A fault on one host or on the network that has started but not yet ended. */
interface OpenFault {
  readonly startEvent: number;
  readonly from: number;
  /** The affected host, or undefined for a network fault. */
  readonly host: number | undefined;
  readonly label: string;
}

interface EndedFault extends OpenFault {
  readonly to: number;
}

/** If a fault affects more hosts than this, they are counted instead of named. */
const MAX_NAMED_HOSTS = 4;

/** Returns the fault intervals of a run by start. A fault of several hosts at once is listed once. */
export function listFaultIntervals(playback: Playback): readonly FaultInterval[] {
  return mergeAcrossHosts(listFaults(playback), playback);
}

/**
 * Returns the faults of `origin` that no longer occur in `fork`, a rerun with changes. A fault that merely
 * hit a different host does not count as removed.
 */
export function findRemovedFaults(origin: Playback, fork: Playback): readonly FaultInterval[] {
  const [before, after] = [listFaults(origin), listFaults(fork)];
  // A fault was removed if fewer hosts have it in the fork, and its own host is not one of them.
  const removed = before.filter(({ from, host, label }) => {
    const isSimilar = (other: OpenFault): boolean => other.from === from && other.label === label;
    const remaining = after.filter(isSimilar);
    return (
      remaining.length < before.filter(isSimilar).length && remaining.every((other) => other.host !== host)
    );
  });
  return mergeAcrossHosts(removed, origin);
}

/** Pairs the events that start and end faults. A signal sent to a process becomes a fault of zero length. */
function listFaults(playback: Playback): readonly EndedFault[] {
  const { worldEvents, outcome } = playback;
  const openFaults = new Map<string, OpenFault>();
  const endedFaults: EndedFault[] = [];
  const endFault = (id: string, to: number): void => {
    const fault = openFaults.get(id);
    if (fault !== undefined) endedFaults.push({ ...fault, to });
    openFaults.delete(id);
  };
  for (const { at: eventIndex, event } of worldEvents) {
    if (event.kind === 'healed') for (const id of [...openFaults.keys()]) endFault(id, event.tick);
    const signal = findSignal(event);
    if (signal !== undefined && 'node' in event) {
      const host = hostNumber(event.node, outcome.hosts);
      endedFaults.push({ startEvent: eventIndex, from: event.tick, to: event.tick, host, label: signal });
    }
    const change = toFaultChange(event, playback);
    if (change === undefined) continue;
    for (const id of change.ends) endFault(id, event.tick);
    if (change.begins === undefined) continue;
    const { id, host, label } = change.begins;
    openFaults.set(id, { startEvent: eventIndex, from: event.tick, host, label });
  }
  for (const id of [...openFaults.keys()]) endFault(id, outcome.endTick);
  return endedFaults;
}

/**
 * The effect of one event: the IDs of the faults that it ends, and the fault that it starts. An ID such as
 * `crash 2` links the two events of a fault.
 */
interface FaultChange {
  readonly ends: readonly string[];
  readonly begins?: { readonly id: string; readonly host: number | undefined; readonly label: string };
}

function toFaultChange(event: RareEvent, playback: Playback): FaultChange | undefined {
  if (event.kind === 'fault-installed')
    return {
      ends: [],
      begins: { id: `fault ${event.fault}`, host: undefined, label: describeLinkFault(event, playback) },
    };
  if (event.kind === 'fault-removed') return { ends: [`fault ${event.fault}`] };
  if (event.kind === 'loss-changed') {
    const begins = { id: 'loss', host: undefined, label: 'packets lost' };
    return { ends: ['loss'], ...(event.loss.numerator === 0 ? {} : { begins }) };
  }
  if (!('node' in event)) return undefined;
  const host = hostNumber(event.node, playback.outcome.hosts);
  const idOf = (faultKind: string) => `${faultKind} ${host}`;
  switch (event.kind) {
    case 'host-crashed':
      // A crash also ends a pause.
      return { ends: [idOf('pause')], begins: { id: idOf('crash'), host, label: 'down' } };
    case 'host-started':
      return { ends: [idOf('crash')] };
    case 'host-paused':
      return { ends: [], begins: { id: idOf('pause'), host, label: 'paused' } };
    case 'host-resumed':
      return { ends: [idOf('pause')] };
    case 'host-slowed':
      return replaceFault(idOf('slow'), host, event.byTicks > 0 ? 'slow' : '');
    case 'clock-changed':
      // `sound` means that the clock or disk works normally again.
      return replaceFault(idOf('clock'), host, event.fault === 'sound' ? '' : 'clock wrong');
    case 'disk-changed':
      return replaceFault(idOf('disk'), host, event.fault === 'sound' ? '' : `disk: ${event.fault}`);
    default:
      return undefined;
  }
}

/** Ends the fault `id` and starts a new one in its place, unless `label` is empty because the host has recovered. */
function replaceFault(id: string, host: number, label: string): FaultChange {
  return label === '' ? { ends: [id] } : { ends: [id], begins: { id, host, label } };
}

/** Labels a partition by its smallest side, and any other network fault by its name. */
function describeLinkFault(
  { name, groups = [] }: Extract<RareEvent, { kind: 'fault-installed' }>,
  playback: Playback,
): string {
  const sidesBySize = [...groups].sort((a, b) => a.length - b.length);
  return sidesBySize.length < 2 ? name : `${formatHosts(sidesBySize[0] ?? [], playback)} cut off`;
}

function formatHosts(hosts: readonly number[], playback: Playback): string {
  return hosts.length > MAX_NAMED_HOSTS
    ? `${hosts.length} nodes`
    : hosts.map((host) => getNodeName(playback, host)).join(' ');
}

/** Merges faults of the same kind that began and ended in the same ticks on several hosts. */
function mergeAcrossHosts(faults: readonly EndedFault[], playback: Playback): readonly FaultInterval[] {
  const groups = new Map<string, { readonly first: EndedFault; readonly hosts: number[] }>();
  for (const fault of faults) {
    // Network faults are never merged, so each gets a key of its own.
    const groupKey =
      fault.host === undefined ? `${fault.startEvent}` : `${fault.from} ${fault.to} ${fault.label}`;
    const group = groups.get(groupKey) ?? { first: fault, hosts: [] };
    groups.set(groupKey, group);
    if (fault.host !== undefined) group.hosts.push(fault.host);
  }
  const intervals = [...groups.values()].map(({ first: { startEvent, from, to, label }, hosts }) => {
    hosts.sort((a, b) => a - b);
    const text = hosts.length === 0 ? label : `${formatHosts(hosts, playback)} ${label}`;
    return { startEvent, from, to, text };
  });
  return intervals.sort((a, b) => a.startEvent - b.startEvent);
}
