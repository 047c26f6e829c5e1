import { findSignal } from '../../explore/explain/signal-note.ts';
import type { Playback } from '../../explore/recorded/playback.ts';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { RareEvent } from '../../trace/event.ts';

/** A fault from its beginning to its end. Times are ticks, or seconds since 1970 for a real cluster. */
export interface FaultStretch {
  /** The index of the event that began it. */
  readonly at: number;
  readonly from: number;
  /** When it ended, or the end of the run. */
  readonly to: number;
  /** `n2 n3 down`. */
  readonly text: string;
}

interface OpenFault {
  readonly at: number;
  readonly from: number;
  /** The affected host; undefined for a fault of links. */
  readonly host: number | undefined;
  readonly words: string;
}

interface EndedFault extends OpenFault {
  readonly to: number;
}

/** If a fault affects more hosts than this, they are counted instead of named. */
const MAX_NAMED = 4;

/** Lists the faults of a run in order. A fault that affects several hosts at the same time is listed once. */
export function faultStretches(playback: Playback): readonly FaultStretch[] {
  return mergeAlike(listFaults(playback), playback);
}

/**
 * Lists the faults of a run that were removed in its fork. A fault that merely hit a different host does not
 * count.
 */
export function findRemovedFaults(origin: Playback, fork: Playback): readonly FaultStretch[] {
  const [before, after] = [listFaults(origin), listFaults(fork)];
  const removed = before.filter(({ from, host, words }) => {
    const isAlike = (other: OpenFault): boolean => other.from === from && other.words === words;
    const kept = after.filter(isAlike);
    return kept.length < before.filter(isAlike).length && kept.every((other) => other.host !== host);
  });
  return mergeAlike(removed, origin);
}

function listFaults(playback: Playback): readonly EndedFault[] {
  const { worldEvents, outcome } = playback;
  const openFaults = new Map<string, OpenFault>();
  const endedFaults: EndedFault[] = [];
  const endFault = (name: string, to: number): void => {
    const fault = openFaults.get(name);
    if (fault !== undefined) endedFaults.push({ ...fault, to });
    openFaults.delete(name);
  };
  for (const { at, event } of worldEvents) {
    if (event.kind === 'healed') for (const name of [...openFaults.keys()]) endFault(name, event.tick);
    const signal = findSignal(event);
    if (signal !== undefined && 'node' in event) {
      const host = hostNumber(event.node, outcome.hosts);
      endedFaults.push({ at, from: event.tick, to: event.tick, host, words: signal });
    }
    const change = describeChange(event, playback);
    if (change === undefined) continue;
    for (const name of change.ends) endFault(name, event.tick);
    if (change.begins === undefined) continue;
    const { name, host, words } = change.begins;
    openFaults.set(name, { at, from: event.tick, host, words });
  }
  for (const name of [...openFaults.keys()]) endFault(name, outcome.endTick);
  return endedFaults;
}

interface FaultChange {
  readonly ends: readonly string[];
  readonly begins?: { readonly name: string; readonly host: number | undefined; readonly words: string };
}

function describeChange(event: RareEvent, playback: Playback): FaultChange | undefined {
  if (event.kind === 'fault-installed')
    return {
      ends: [],
      begins: { name: `fault ${event.fault}`, host: undefined, words: describeLinks(event, playback) },
    };
  if (event.kind === 'fault-removed') return { ends: [`fault ${event.fault}`] };
  if (event.kind === 'loss-changed') {
    const begins = { name: 'loss', host: undefined, words: 'packets lost' };
    return { ends: ['loss'], ...(event.loss.numerator === 0 ? {} : { begins }) };
  }
  if (!('node' in event)) return undefined;
  const host = hostNumber(event.node, playback.outcome.hosts);
  const name = (what: string) => `${what} ${host}`;
  switch (event.kind) {
    case 'host-crashed':
      return { ends: [name('pause')], begins: { name: name('crash'), host, words: 'down' } };
    case 'host-started':
      return { ends: [name('crash')] };
    case 'host-paused':
      return { ends: [], begins: { name: name('pause'), host, words: 'paused' } };
    case 'host-resumed':
      return { ends: [name('pause')] };
    case 'host-slowed':
      return changeLastingFault(name('slow'), host, event.byTicks > 0 ? 'slow' : '');
    case 'clock-changed':
      return changeLastingFault(name('clock'), host, event.fault === 'sound' ? '' : 'clock wrong');
    case 'disk-changed':
      return changeLastingFault(name('disk'), host, event.fault === 'sound' ? '' : `disk: ${event.fault}`);
    default:
      return undefined;
  }
}

/** @param words the description of the fault; '' if the host has recovered */
function changeLastingFault(name: string, host: number, words: string): FaultChange {
  return { ends: [name], ...(words === '' ? {} : { begins: { name, host, words } }) };
}

/** For a partition, the smaller side is named. */
function describeLinks(
  { name, groups = [] }: Extract<RareEvent, { kind: 'fault-installed' }>,
  playback: Playback,
): string {
  const sides = [...groups].sort((a, b) => a.length - b.length);
  return sides.length < 2 ? name : `${nameHosts(sides[0] ?? [], playback)} cut off`;
}

function nameHosts(hosts: readonly number[], playback: Playback): string {
  return hosts.length > MAX_NAMED
    ? `${hosts.length} nodes`
    : hosts.map((host) => getNodeName(playback, host)).join(' ');
}

/** Merges faults of the same kind that began and ended in the same ticks on several hosts. */
function mergeAlike(faults: readonly EndedFault[], playback: Playback): readonly FaultStretch[] {
  const groups = new Map<string, { readonly first: EndedFault; readonly hosts: number[] }>();
  for (const fault of faults) {
    const name = fault.host === undefined ? `${fault.at}` : `${fault.from} ${fault.to} ${fault.words}`;
    const group = groups.get(name) ?? { first: fault, hosts: [] };
    groups.set(name, group);
    if (fault.host !== undefined) group.hosts.push(fault.host);
  }
  const stretches = [...groups.values()].map(({ first: { at, from, to, words }, hosts }) => ({
    at,
    from,
    to,
    text:
      hosts.length === 0
        ? words
        : `${nameHosts(
            hosts.sort((a, b) => a - b),
            playback,
          )} ${words}`,
  }));
  return stretches.sort((a, b) => a.at - b.at);
}
