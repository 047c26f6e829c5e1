/** The fault `crash`, and the crashes that swarms draw, which differ in the disk that the host restarts with. */
import { withVictim } from '../../swarm/fault-slot.ts';
import { hostFault } from './host-fault.ts';
import { defineDiskField, restartWith } from './restart.ts';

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

/** For swarms: the host restarts with its disk. */
export const drawCrash = withVictim(({ period, victim }) => [
  { what: 'crash', ...period, crash: [victim], disk: 'kept' },
]);

/** For swarms: the host restarts with an empty disk. */
export const drawLostDisk = withVictim(({ period, victim }) => [
  { what: 'crash', ...period, crash: [victim], disk: 'lost' },
]);

/** As when a backup is restored, or a disk loses writes that it had acknowledged. */
export const drawOlderDisk = withVictim(({ period, victim, draws }) => [
  { what: 'crash', ...period, crash: [victim], disk: { older: 1 + draws.dice('age').below(1_000) } },
]);

/** As when a disk is moved to another host that is down. */
export const drawSwappedDisks = withVictim(({ period, followUp, victims, victim }) => {
  const otherVictim = victims.find((host) => host !== victim);
  if (otherVictim === undefined || period.until - period.at < 2) return [];
  const swapBack = { ...period, until: period.until - 1, number: followUp.number };
  return [
    { what: 'crash', ...period, crash: [victim], disk: 'kept' },
    { what: 'crash', ...swapBack, crash: [otherVictim], disk: { swapped: victim } },
  ];
});

/**
 * As when a node is started from a copy of its data on another machine, while it runs or after it has failed.
 */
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
