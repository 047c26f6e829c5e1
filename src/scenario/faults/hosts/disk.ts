import { formatPercent } from '../../../base/lib/ratio.ts';
import type { ActionOf } from '../../../sim/acts/host-action.ts';
import type { DiskFault } from '../../../sim/acts/host-controls.ts';
import { formatRatio } from '../../fields/exact-ratio.ts';
import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/**
 * Defines the `disk` fault of scenario files: a host's disk is slow, stalled or full, tears writes in a
 * crash, or corrupts entries (`rot`). `sound` restores a healthy disk. The simulator's `HostDisk` implements
 * these.
 */
export const disk = defineHostFault({
  kind: 'set-disk',
  helpText: 'the disk of a host is slow, full or damaged',
  fields: ({ anyHosts, duration, objectWithOneOf, optional, required, share, trueFlag }) => {
    const diskFields = objectWithOneOf(
      { host: required(anyHosts, 'affected hosts') },
      {
        slow: optional(duration, 'delay until entries are durable'),
        stall: optional(trueFlag, 'no write becomes durable, not even one in progress'),
        full: optional(trueFlag, 'new writes wait for free space, or get ENOSPC in a service'),
        torn: optional(trueFlag, 'a crash leaves a half-written entry'),
        rot: optional(share, 'share of durable entries that are corrupt at the next boot'),
        eio: optional(trueFlag, 'for services: a sync fails with EIO, and its writes are never stored'),
        spikes: optional(trueFlag, 'for services: some file calls take up to a second'),
        sound: optional(trueFlag, 'restore a healthy disk'),
      },
    );
    return { disk: required(diskFields, 'affected hosts, and exactly one kind of fault') };
  },
  getHosts: (entry) => entry.disk.host,
  createAction: ({ disk: { slow, stall, full, torn, rot, eio, spikes } }) => {
    if (slow !== undefined) return setDisk({ kind: 'slow', ticks: slow });
    if (rot !== undefined) return setDisk({ kind: 'rot', ratio: rot });
    if (stall !== undefined) return setDisk({ kind: 'stall' });
    if (full !== undefined) return setDisk({ kind: 'full' });
    if (eio !== undefined) return setDisk({ kind: 'eio' });
    if (spikes !== undefined) return setDisk({ kind: 'spikes' });
    return setDisk({ kind: torn === undefined ? 'sound' : 'torn' });
  },
  formatEntry: ({ disk: fault }, hosts) => {
    // The entry has one field, named like the fault's kind. Kinds without a parameter have the value `true`.
    let value: unknown = true;
    if (fault.kind === 'slow') value = fault.ticks;
    if (fault.kind === 'rot') value = formatRatio(fault.ratio);
    return { disk: { host: hosts, [fault.kind]: value } };
  },
  traceEventFields: (action) => ({ kind: 'disk-changed', fault: action.disk.kind }),
  describe: ({ disk: fault }, wording) => {
    switch (fault.kind) {
      case 'sound':
        // A healthy disk needs no description.
        return undefined;
      case 'slow':
        return `slow (entries are durable after ${wording.duration(fault.ticks)})`;
      case 'stall':
        return 'stalled (nothing becomes durable)';
      case 'full':
        return 'full';
      case 'torn':
        return 'prone to tear an entry in a crash';
      case 'eio':
        return 'failing (a sync ends with EIO)';
      case 'spikes':
        return 'erratic (some file calls take up to a second)';
      case 'rot':
        return `rotting (${formatPercent(fault.ratio)} of its entries cannot be read at the next start)`;
    }
  },
  // Killing a real process damages nothing that it has handed to the operating system.
  whyUnsupportedOnRealHosts: ({ disk: { kind } }) =>
    kind === 'torn' || kind === 'rot' ? 'what the system has taken is whole after a kill' : undefined,
});

function setDisk(fault: DiskFault): ActionOf<'set-disk'> {
  return { kind: 'set-disk', disk: fault };
}

const DRAWN_DELAY_TICKS = { min: 1, max: 50 };
/** Swarms corrupt one in this many entries. */
const DRAWN_ROT_DENOMINATOR = { min: 1, max: 40 };

/**
 * Generator for swarms (random scenarios): any disk fault that loses no durable data. The disk of a service also
 * has latency spikes from the start of the run.
 */
export const drawDisk = withRandomVictim(({ period, atEnd, victim, random, runsServices }) => {
  const slow = random.integer('slow', DRAWN_DELAY_TICKS);
  const diskFields = random.pick('what', [{ slow }, { stall: true }, { full: true }, { torn: true }]);
  const fault = { entryKind: 'disk', ...period, disk: { host: [victim], ...diskFields } };
  if (!runsServices) return [fault];
  return [{ entryKind: 'disk', at: 0, number: atEnd.number, disk: { host: [victim], spikes: true } }, fault];
});

/** Generator for swarms: bit rot combined with a crash, since a node only notices corruption when it restarts. */
export const drawRot = withRandomVictim(({ period, atEnd, victim, random }) => {
  const rot = { numerator: 1, denominator: random.integer('share', DRAWN_ROT_DENOMINATOR) };
  return [
    { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
    // Each entry needs an act number (ID) of its own, and that of `atEnd` is free.
    { entryKind: 'disk', ...period, number: atEnd.number, disk: { host: [victim], rot } },
  ];
});

export const drawFullDisk = withRandomVictim(({ period, victim }) => [
  { entryKind: 'disk', ...period, disk: { host: [victim], full: true } },
]);

export const drawFailingSyncs = withRandomVictim(({ period, victim }) => [
  { entryKind: 'disk', ...period, disk: { host: [victim], eio: true } },
]);
