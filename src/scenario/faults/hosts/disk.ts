import { formatPercent } from '../../../lib/ratio.ts';
import { formatRatio } from '../../file/exact-ratio.ts';
import { withVictim } from '../../swarm/fault-slot.ts';
import { formatTicks } from '../format-fault.ts';
import type { DiskFault } from './host-controls.ts';
import { hostFault } from './host-fault.ts';

export interface SetDisk {
  readonly kind: 'set-disk';
  readonly disk: DiskFault;
}

/**
 * Defines the `disk` fault of scenario files: a host's disk is slow, stalled or full, tears writes in a
 * crash, or corrupts entries (`rot`). `sound` restores a healthy disk. `HostDisk` in the simulator implements
 * the effect.
 */
export const disk = hostFault({
  kind: 'set-disk',
  helpText: 'the disk of a host is slow, full or damaged',
  fields: ({ anyHosts, withCheck, objectOf, requireOne, optional, required, share, duration, trueOnly }) => {
    const diskFields = objectOf({
      host: required(anyHosts, 'affected hosts'),
      slow: optional(duration, 'delay until entries are durable'),
      stall: optional(trueOnly, 'no write becomes durable'),
      full: optional(trueOnly, 'writes wait until there is space again'),
      torn: optional(trueOnly, 'a crash leaves a half-written entry'),
      rot: optional(share, 'share of durable entries that are corrupt at the next boot'),
      sound: optional(trueOnly, 'restore a healthy disk'),
    });
    const checkedFields = withCheck(
      diskFields,
      requireOne(['slow', 'stall', 'full', 'torn', 'rot', 'sound']),
    );
    return { disk: required(checkedFields, 'affected hosts, and exactly one kind of fault') };
  },
  getHosts: (entry) => entry.disk.host,
  createAction: ({ disk: { slow, stall, full, torn, rot } }): SetDisk => {
    if (slow !== undefined) return setDisk({ kind: 'slow', ticks: slow });
    if (rot !== undefined) return setDisk({ kind: 'rot', ratio: rot });
    if (stall !== undefined) return setDisk({ kind: 'stall' });
    if (full !== undefined) return setDisk({ kind: 'full' });
    return setDisk({ kind: torn === undefined ? 'sound' : 'torn' });
  },
  formatEntry: ({ disk: fault }, hosts) => {
    // The entry has one field, named like the fault's kind. Kinds without a parameter have the value `true`.
    let value: unknown = true;
    if (fault.kind === 'slow') value = fault.ticks;
    if (fault.kind === 'rot') value = formatRatio(fault.ratio);
    return { disk: { host: hosts, [fault.kind]: value } };
  },
  apply: (controls, host, action) => controls.setDisk(host, action.disk),
  endAction: () => setDisk({ kind: 'sound' }),
  eventFields: (action) => ({ kind: 'disk-changed', fault: action.disk.kind }),
  describe: ({ disk: fault }) => {
    switch (fault.kind) {
      case 'sound':
        // A healthy disk needs no description.
        return undefined;
      case 'slow':
        return `slow (entries are durable after ${formatTicks(fault.ticks)})`;
      case 'stall':
        return 'stalled (nothing becomes durable)';
      case 'full':
        return 'full';
      case 'torn':
        return 'prone to tear an entry in a crash';
      case 'rot':
        return `rotting (${formatPercent(fault.ratio)} of its entries cannot be read at the next start)`;
    }
  },
  // Killing a real process damages nothing that it has handed to the operating system.
  getUnsupportedReason: ({ disk: { kind } }) =>
    kind === 'torn' || kind === 'rot' ? 'what the system has taken is whole after a kill' : undefined,
});

function setDisk(fault: DiskFault): SetDisk {
  return { kind: 'set-disk', disk: fault };
}

/** Generator for swarms (random scenarios): any disk fault that loses no durable data. */
export const drawDisk = withVictim(({ period, victim, draws }) => {
  const slow = draws.integer('slow', { min: 1, max: 50 });
  const variants = [{ slow }, { stall: true }, { full: true }, { torn: true }] as const;
  const diskFields = draws.pick('what', variants);
  return [{ entryKind: 'disk', ...period, disk: { host: [victim], ...diskFields } }];
});

/** Generator for swarms: bit rot combined with a crash, since a node only notices corruption when it restarts. */
export const drawRot = withVictim(({ period, followUp, victim, draws }) => {
  const rot = { numerator: 1, denominator: draws.integer('share', { min: 1, max: 40 }) };
  return [
    { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
    { entryKind: 'disk', ...period, number: followUp.number, disk: { host: [victim], rot } },
  ];
});
