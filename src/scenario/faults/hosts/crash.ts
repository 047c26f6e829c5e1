import { DISK_STATES } from '../../../sim/trace/crash-form.ts';
import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineCrashPointFields } from './crash-point-fields.ts';
import { defineHostFault } from './host-fault.ts';
import { defineDiskField, restartWith } from './restart.ts';

/**
 * Defines the `crash` fault of scenario files: a power failure. If the entry has `until`, the hosts restart
 * then, and its `disk` field says what they find on their disks.
 */
export const crash = defineHostFault({
  kind: 'crash',
  helpText: 'power fails, and data that is not durable is lost; the hosts restart at the tick `until`',
  fields: (kit) => ({
    crash: kit.required(kit.anyHosts, 'affected hosts'),
    disk: defineDiskField(kit),
    unsynced: kit.optional(
      kit.oneOf(DISK_STATES),
      'for services: what the disk keeps of the changes that were not synced; by default the seed decides',
    ),
    forever: kit.optional(
      kit.trueFlag,
      'for services: the hosts never start again, and nothing is demanded of them',
    ),
    ...defineCrashPointFields(kit),
  }),
  getHosts: (entry) => entry.crash,
  createAction: ({ unsynced, forever }) => ({
    kind: 'crash',
    ...(unsynced && { unsynced }),
    ...(forever && { isForever: true }),
  }),
  formatEntry: ({ unsynced, isForever }, hosts) => ({
    crash: hosts,
    ...(unsynced && { unsynced }),
    ...(isForever && { forever: true }),
  }),
  playerButtons: [{ label: 'Crash', effect: 'crashes', action: { kind: 'crash' } }],
  createEndAction: (entry) => restartWith(entry.disk),
});

/** The ages that swarms draw. The bounds are arbitrary, but changing them would change existing runs. */
const BACKUP_AGE_TICKS = { min: 1, max: 1000 };
const COPY_AGE_TICKS = { min: 1, max: 500 };

// Generators for swarms (randomly generated scenarios). They differ in the disk that the host restarts with.

/** The host restarts with its disk intact. */
export const drawCrash = withRandomVictim(({ period, victim }) => [
  { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
]);

/** The host restarts with a blank disk. */
export const drawLostDisk = withRandomVictim(({ period, victim }) => [
  { entryKind: 'crash', ...period, crash: [victim], disk: 'lost' },
]);

/** The host restarts with an old backup, or equivalently with a disk that lost acknowledged writes. */
export const drawOlderDisk = withRandomVictim(({ period, victim, random }) => {
  const disk = { older: random.integer('age', BACKUP_AGE_TICKS) };
  return [{ entryKind: 'crash', ...period, crash: [victim], disk }];
});

/** Two hosts crash and get each other's disks. The second restarts a tick earlier, while the first is still down. */
export const drawSwappedDisks = withRandomVictim(({ period, atEnd, victims, victim }) => {
  const otherVictim = victims.find((host) => host !== victim);
  // Both hosts must be down together for a tick before the earlier restart.
  if (otherVictim === undefined || period.until - period.at < 2) return [];
  // Each entry needs an act number (ID) of its own, and that of `atEnd` is free.
  const earlierRestart = { ...period, until: period.until - 1, number: atEnd.number };
  return [
    { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
    { entryKind: 'crash', ...earlierRestart, crash: [otherVictim], disk: { swapped: victim } },
  ];
});

/** The host restarts from a copy of another host's disk, so it runs a clone of that host's node. */
export const drawCopiedDisk = withRandomVictim(({ period, victims, victim, random }) => {
  const otherVictim = victims.find((host) => host !== victim);
  if (otherVictim === undefined) return [];
  const disk = { copied: otherVictim, older: random.integer('age', COPY_AGE_TICKS) };
  return [{ entryKind: 'crash', ...period, crash: [victim], disk }];
});
