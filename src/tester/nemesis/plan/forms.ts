/** Turns a fault whose victims are known into ordinary entries of `faults`. */

import { createPartitionShape } from '../../../scenario/faults/compound/partition-shapes.ts';
import type { DrawnEntry } from '../../../scenario/faults/draw/fault-generator.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { FaultEntry } from '../../../scenario/faults/entry-types.ts';
import { NUMBERS_PER_ENTRY } from '../../../scenario/faults/expansion/expansion.ts';
import { drawSkewTicks, SKEW_TICKS } from '../../../scenario/faults/hosts/clock.ts';
import { MAX_LOSS_PERCENT } from '../../../scenario/faults/links/loss.ts';
import { FAULT_GENERATORS, type SwarmKind } from '../../../scenario/faults/swarm-kinds.ts';
import type { RoundCluster } from '../../plan/rounds/limits.ts';
import type { Fault } from '../../plan/rounds/scripts.ts';

export interface PlacedFault extends Fault, Readonly<Record<'at' | 'until' | 'number', number>> {
  readonly hosts: readonly number[];
  /** Whether the leader takes the place of `hosts`, where an entry can say so. */
  readonly hitsLeader?: boolean;
  /** The group of the victims, in a random order. */
  readonly order?: readonly number[];
}

type Limits = RoundCluster & { readonly kinds: readonly SwarmKind[] };

/** A round has room for this many entries. A ring of majorities takes one for each host. */
export const ENTRIES_PER_ROUND = 100;
/** With fewer hosts, a ring of majorities cuts no link. */
const MIN_RING_HOSTS = 4;

export function numberEntries(entries: readonly DrawnEntry[], firstNumber: number): readonly FaultEntry[] {
  // The entries are loosely typed, like those of other swarms. A test checks that all are valid.
  return entries.map((entry, index) => ({
    ...entry,
    number: firstNumber + index * NUMBERS_PER_ENTRY,
  })) as readonly object[] as readonly FaultEntry[];
}

export function drawEntries(fault: PlacedFault, limits: Limits, random: SwarmRandom): readonly DrawnEntry[] {
  const { kind, form, at, until, number, hosts } = fault;
  const victims = fault.hitsLeader ? 'leader' : hosts;
  const others = limits.servers.filter((host) => !hosts.includes(host));
  const draw = (changes: Partial<PlacedFault>): readonly DrawnEntry[] =>
    changes.hosts?.length === 0 ? [] : drawEntries({ ...fault, form: 'plain', ...changes }, limits, random);
  const middle = (at + until) >> 1;
  const halve = (entryKind: string, first: object, second: object): readonly DrawnEntry[] => [
    { entryKind, at, until: middle, ...first },
    { entryKind, at: middle, until, ...second },
  ];
  const peers =
    limits.groups
      .find((group) => hosts.every((host) => group.hosts.includes(host)))
      ?.hosts.filter((host) => others.includes(host)) ?? [];
  if (form === 'lost-reply')
    return peers.slice(0, ENTRIES_PER_ROUND).map((client) => ({
      entryKind: 'aim',
      at,
      aim: { reply: 'any', client, server: hosts[0], nth: 1 },
      do: 'drop',
      when: 'instead',
      for: until - at,
      optional: true,
    }));
  if (form === 'alone') {
    const getTick = (thirds: number): number => at + Math.floor((thirds * (until - at)) / 3);
    return [
      ...draw({ at: getTick(2) - 1, until: getTick(2) }),
      ...draw({ kind: 'partition', hitsLeader: false, hosts: peers.slice(0, 1), until: getTick(2) }),
      ...draw({ kind: 'partition', hitsLeader: false, hosts: peers.slice(1), at: getTick(1) }),
    ];
  }
  if (kind === 'loss' && form) {
    const loss = { numerator: MAX_LOSS_PERCENT, denominator: 100 };
    return halve(kind, { loss, from: hosts }, { loss, to: hosts });
  }
  if (kind === 'crash' || kind === 'kill' || kind === 'pause' || (kind === 'lost' && form))
    return drawOutage(fault, limits, random);
  switch (kind) {
    case 'busy':
      return [];
    case 'distance': {
      // A client then reaches the far host sooner than the news of its own write does.
      const { min, max } = limits.latency;
      return others.length === 0
        ? []
        : [fixLatency(fault, min), { ...fixLatency(fault, max), from: others, to: hosts }];
    }
    case 'full':
    case 'eio':
    case 'disk': {
      const entry = {
        entryKind: 'disk',
        at,
        until,
        disk: { host: victims, [kind === 'disk' ? 'stall' : kind]: true },
      };
      const isTransient =
        kind === 'disk'
          ? form === 'transient' || (!form && random.coin('transient'))
          : kind === 'full' || form;
      if (isTransient || !limits.kinds.includes('crash')) return [entry];
      // A stalled or failing disk widens the gap between an early acknowledgement and its sync, and the power fails in that gap.
      const crashes = draw({ kind: 'crash', loses: 'some', at: until - Math.ceil((until - at) / 4) });
      return [
        entry,
        ...crashes.map((one) => (fault.hitsLeader ? { ...one, crash: { 'chosen-by': number } } : one)),
      ];
    }
    case 'skew': {
      const shift = (sign: number): object => ({
        clock: { host: victims, offset: sign * Math.max(...SKEW_TICKS) },
      });
      // A far host overwrites a key before it has seen the last timestamp.
      if (form) return [...halve('clock', shift(-1), shift(1)), ...draw({ kind: 'distance' })];
      const host = [random.pick('victim', hosts)];
      // Many servers read the date only when they start.
      const restart = draw({ kind: 'kill', hitsLeader: false, hosts: host, at: middle, until: middle + 1 });
      const clock = { entryKind: 'clock', at, until, clock: { host, offset: drawSkewTicks(random) } };
      return limits.kinds.includes('kill') ? [clock, ...restart] : [clock];
    }
    case 'partition':
      return limits.servers.length < 2 ? [] : drawPartition(fault, fault.peers ?? others, limits, random);
    default:
      return FAULT_GENERATORS[kind]({
        victims: hosts,
        untouched: others,
        newcomers: [],
        runsServices: limits.runsServices,
        indexInKind: 0,
        period: { at, until, number },
        atStart: { at, number },
        atEnd: { at: until, number },
        random,
      });
  }
}

export function fixLatency({ at, until }: Pick<PlacedFault, 'at' | 'until'>, ticks: number): DrawnEntry {
  return { entryKind: 'latency', at, until, latency: { kind: 'uniform', min: ticks, max: ticks } };
}

/** The hosts fail together. Sometimes one returns last, so that the others have to recover without its data. */
function drawOutage(
  fault: PlacedFault,
  { runsServices }: Limits,
  random: SwarmRandom,
): readonly DrawnEntry[] {
  const {
    kind,
    form,
    at,
    until,
    hosts,
    hitsLeader,
    loses = random.coin('unsynced') ? 'all' : 'some',
  } = fault;
  const entryKind = kind === 'lost' ? 'crash' : kind;
  const entry = {
    entryKind,
    at,
    ...(form === 'forever' ? { forever: true } : { until }),
    [entryKind]: hitsLeader ? 'leader' : hosts,
    ...(entryKind === 'crash' && { disk: kind === 'lost' ? kind : 'kept' }),
    ...(kind === 'crash' &&
      runsServices &&
      loses !== 'some' && { unsynced: loses === 'all' ? 'lost' : 'metadata' }),
  };
  if (form || hitsLeader || hosts.length === 1 || random.coin('together')) return [entry];
  const last = random.pick('last', hosts);
  return [
    { ...entry, [kind]: hosts.filter((host) => host !== last), until: at + Math.ceil((until - at) / 10) },
    { ...entry, [kind]: [last] },
  ];
}

/** The workload reaches all sides, so a host that is cut off can go on acknowledging writes. */
function drawPartition(
  { at, until, form, hosts, hitsLeader, order = [] }: PlacedFault,
  peers: readonly number[],
  { keepsMajority }: Limits,
  random: SwarmRandom,
): readonly DrawnEntry[] {
  if (form === 'hold-in') return [{ entryKind: 'clog', at, until, clog: { from: peers, to: hosts } }];
  if (form === 'hold-out') return [{ entryKind: 'clog', at, until, clog: { from: hosts, to: peers } }];
  const shapes = [
    ...(['cut', 'cut', 'cut', 'one-way'] as const),
    ...(order.length > 2 && !keepsMajority ? (['bridge'] as const) : []),
    ...(order.length >= MIN_RING_HOSTS && order.length <= ENTRIES_PER_ROUND && !keepsMajority
      ? (['ring-of-majorities'] as const)
      : []),
  ];
  const shape = form ? 'cut' : random.pick('shape', shapes);
  const entry = { entryKind: 'partition', at, until, oneWay: shape === 'one-way' };
  if (shape === 'bridge' || shape === 'ring-of-majorities')
    return createPartitionShape(shape, order, { oneWay: false }).map((fault) =>
      fault.kind === 'partition'
        ? { ...entry, partition: fault.groups }
        : { entryKind: 'loss', at, until, loss: fault.ratio, ...fault.links },
    );
  if (hitsLeader) return [{ ...entry, partition: { isolate: 'leader', peersOnly: true } }];
  return [{ ...entry, partition: peers.length === 0 ? hosts.map((host) => [host]) : [hosts, peers] }];
}
