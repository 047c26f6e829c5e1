import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';
import { defineDiskField, restartWith } from './restart.ts';

/**
 * Defines the `crash` fault of scenario files: a power failure. If the entry has `until`, the hosts restart
 * then, and its `disk` field says what they find on their disks.
 */
export const crash = hostFault({
  kind: 'crash',
  meaning: 'power fails, and what is not durable is lost; the hosts start again at until',
  fields: (kit) => ({ crash: kit.described(kit.anyHosts, 'which hosts'), disk: defineDiskField(kit) }),
  hosts: (entry) => entry.crash,
  action: () => ({ kind: 'crash' }) as const,
  formatEntry: (_, hosts) => ({ crash: hosts }),
  apply: (controls, host) => controls.crash(host),
  buttons: [{ label: 'Crash', effect: 'crashes', action: { kind: 'crash' } }],
  endAction: (entry) => restartWith(entry?.disk ?? 'kept'),
});

// Generators for swarms (randomly generated scenarios). They differ in the disk that the host restarts with.
/** The host restarts with its disk intact. */
export const drawCrash = withVictim(({ period, victim }) => [
  { what: 'crash', ...period, crash: [victim], disk: 'kept' },
]);

/** The host restarts with a blank disk. */
export const drawLostDisk = withVictim(({ period, victim }) => [
  { what: 'crash', ...period, crash: [victim], disk: 'lost' },
]);

/** The host restarts with an old backup, or equivalently with a disk that lost acknowledged writes. */
export const drawOlderDisk = withVictim(({ period, victim, draws }) => [
  { what: 'crash', ...period, crash: [victim], disk: { older: 1 + draws.dice('age').below(1_000) } },
]);

/** Two hosts crash and get each other's disks. The second restarts a tick earlier, while the first is still down. */
export const drawSwappedDisks = withVictim(({ period, followUp, victims, victim }) => {
  const otherVictim = victims.find((host) => host !== victim);
  if (otherVictim === undefined || period.until - period.at < 2) return [];
  const earlierRestart = { ...period, until: period.until - 1, number: followUp.number };
  return [
    { what: 'crash', ...period, crash: [victim], disk: 'kept' },
    { what: 'crash', ...earlierRestart, crash: [otherVictim], disk: { swapped: victim } },
  ];
});

/** The host restarts from a copy of another host's disk, so it runs a clone of that host's node. */
export const drawCopiedDisk = withVictim(({ period, victims, victim, draws }) => {
  const otherVictim = victims.find((host) => host !== victim);
  if (otherVictim === undefined) return [];
  return [
    {
      what: 'crash',
      ...period,
      crash: [victim],
      disk: { copied: otherVictim, older: 1 + draws.dice('age').below(500) },
    },
  ];
});
