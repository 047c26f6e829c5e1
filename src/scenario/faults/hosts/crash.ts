import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';
import { defineDiskField, restartWith } from './restart.ts';

/**
 * Defines the `crash` fault of scenario files: a power failure. If the entry has `until`, the hosts restart
 * then, and its `disk` field says what they find on their disks.
 */
export const crash = hostFault({
  kind: 'crash',
  helpText: 'power fails, and data that is not durable is lost; the hosts restart at until',
  fields: (kit) => ({ crash: kit.required(kit.anyHosts, 'affected hosts'), disk: defineDiskField(kit) }),
  getHosts: (entry) => entry.crash,
  createAction: () => ({ kind: 'crash' }) as const,
  formatEntry: (_, hosts) => ({ crash: hosts }),
  apply: (controls, host) => controls.crash(host),
  buttons: [{ label: 'Crash', effect: 'crashes', action: { kind: 'crash' } }],
  // Callers that only ask which kind of action ends a crash pass no entry.
  endAction: (entry) => restartWith(entry?.disk ?? 'kept'),
});

// Generators for swarms (randomly generated scenarios). They differ in the disk that the host restarts with.

/** The host restarts with its disk intact. */
export const drawCrash = withVictim(({ period, victim }) => [
  { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
]);

/** The host restarts with a blank disk. */
export const drawLostDisk = withVictim(({ period, victim }) => [
  { entryKind: 'crash', ...period, crash: [victim], disk: 'lost' },
]);

/** The host restarts with an old backup, or equivalently with a disk that lost acknowledged writes. */
export const drawOlderDisk = withVictim(({ period, victim, draws }) => [
  {
    entryKind: 'crash',
    ...period,
    crash: [victim],
    disk: { older: draws.integer('age', { min: 1, max: 1000 }) },
  },
]);

/** Two hosts crash and get each other's disks. The second restarts a tick earlier, while the first is still down. */
export const drawSwappedDisks = withVictim(({ period, followUp, victims, victim }) => {
  const otherVictim = victims.find((host) => host !== victim);
  // Both hosts must be down together for a tick before the earlier restart.
  if (otherVictim === undefined || period.until - period.at < 2) return [];
  // The second entry needs act numbers of its own, and borrows those reserved for a follow-up.
  const earlierRestart = { ...period, until: period.until - 1, number: followUp.number };
  return [
    { entryKind: 'crash', ...period, crash: [victim], disk: 'kept' },
    { entryKind: 'crash', ...earlierRestart, crash: [otherVictim], disk: { swapped: victim } },
  ];
});

/** The host restarts from a copy of another host's disk, so it runs a clone of that host's node. */
export const drawCopiedDisk = withVictim(({ period, victims, victim, draws }) => {
  const otherVictim = victims.find((host) => host !== victim);
  if (otherVictim === undefined) return [];
  return [
    {
      entryKind: 'crash',
      ...period,
      crash: [victim],
      disk: { copied: otherVictim, older: draws.integer('age', { min: 1, max: 500 }) },
    },
  ];
});
