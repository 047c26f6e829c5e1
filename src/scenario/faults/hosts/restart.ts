import { must } from '../../../base/lib/assert.ts';
import type { ActionOf } from '../../../sim/acts/host-action.ts';
import type { DiskAtRestart } from '../../../sim/acts/host-controls.ts';
import type { FieldKit } from '../../fields/field-kit.ts';
import { defineHostFault } from './host-fault.ts';

/** Defines the `restart` fault of scenario files: hosts boot again, crashing first if they are still up. */
export const restart = defineHostFault({
  kind: 'restart',
  helpText: 'hosts restart; a running host crashes first, but of a running service only the process restarts',
  fields: (kit) => ({ restart: kit.required(kit.anyHosts, 'affected hosts'), disk: defineDiskField(kit) }),
  getHosts: (entry) => entry.restart,
  createAction: ({ disk }) => restartWith(disk),
  formatEntry: ({ disk }, hosts) => ({ restart: hosts, ...toDiskField(disk) }),
  traceEventFields: () => ({ kind: 'host-started' }),
  describe: ({ disk }, wording) => {
    switch (disk.kind) {
      case 'kept':
        return undefined;
      case 'lost':
        return 'its disk is lost';
      case 'swapped':
        return `with the disk of ${wording.label(disk.otherHost)}`;
      case 'older':
        return `with a copy of its disk, made ${wording.duration(disk.ticks)} before it stopped`;
      case 'copied': {
        const age = disk.ticks === 0 ? '' : ` that is ${wording.duration(disk.ticks)} old`;
        return `as a second process of ${wording.label(disk.sourceHost)}, from a copy of its disk${age}`;
      }
    }
  },
  // The shrinker may try a more recent backup.
  severity: ({ disk }) =>
    disk.kind === 'older' ? { current: disk.ticks, reduceTo: (older) => restartWith({ older }) } : undefined,
  playerButtons: [
    { label: 'Restart', effect: 'starts again', action: restartWith('kept') },
    { label: 'Restart, disk lost', effect: 'starts with an empty disk', action: restartWith('lost') },
  ],
  // A real node locks its data folder, so the folder cannot be handed to another host.
  whyUnsupportedOnRealHosts: ({ disk }) =>
    disk.kind === 'swapped' ? 'disks of real nodes are locked by their owners' : undefined,
});

/** The `disk` field as written in a scenario file. `DiskAtRestart` is its normalized form. */
type DiskField = 'kept' | 'lost' | ReplacedDisk;

interface ReplacedDisk {
  /** The host with which the disk was exchanged. */
  readonly swapped?: number;
  /** The age of a restored backup, in ticks. */
  readonly older?: number;
  /** The host whose disk was copied. */
  readonly copied?: number;
}

/** Builds the schema of the `disk` field of `crash` and `restart`: what a host finds on its disk at restart. */
export function defineDiskField(kit: FieldKit) {
  const { duration, host, objectOf, oneOf, optional, requireOne, valueOrObject, withCheck } = kit;
  const allowed = 'kept, lost, { swapped: host }, { older: ticks } or { copied: host }';
  const replacedDisk = objectOf({
    swapped: optional(host, 'host to swap disks with'),
    older: optional(
      duration,
      'age of the restored backup, counted from the crash; with copied, counted from the restart',
    ),
    copied: optional(host, 'host whose disk is copied, so that a clone of its node runs'),
  });
  const checkedDisk = withCheck(replacedDisk, (values, reportError) => {
    // Beside `copied`, `older` is not an alternative but the age of the copy.
    const alternatives = 'copied' in values ? ['swapped', 'copied'] : ['swapped', 'older', 'copied'];
    requireOne(alternatives, values, reportError);
  });
  const diskField = valueOrObject(allowed, oneOf(['kept', 'lost'], allowed), checkedDisk);
  return optional(diskField, 'state of the disk at restart', 'kept');
}

/** Returns the restart action for a value of the `disk` field. */
export function restartWith(disk: DiskField): ActionOf<'restart'> {
  return { kind: 'restart', disk: toDiskAtRestart(disk) };
}

function toDiskAtRestart(disk: DiskField): DiskAtRestart {
  if (typeof disk === 'string') return { kind: disk };
  if (disk.copied !== undefined) return { kind: 'copied', sourceHost: disk.copied, ticks: disk.older ?? 0 };
  if (disk.older !== undefined) return { kind: 'older', ticks: disk.older };
  return { kind: 'swapped', otherHost: must(disk.swapped, 'the host of a swapped disk') };
}

/** Converts back to the `disk` field of a scenario file. Omits the field for the default, `kept`. */
export function toDiskField(disk: DiskAtRestart): { readonly disk?: unknown } {
  switch (disk.kind) {
    case 'kept':
      return {};
    case 'lost':
      return { disk: 'lost' };
    case 'swapped':
      return { disk: { swapped: `n${disk.otherHost}` } };
    case 'older':
      return { disk: { older: disk.ticks } };
    case 'copied':
      return { disk: { copied: `n${disk.sourceHost}`, ...(disk.ticks === 0 ? {} : { older: disk.ticks }) } };
  }
}
