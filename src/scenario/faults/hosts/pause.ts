import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineHostFault } from './host-fault.ts';

/** Defines the `pause` fault of scenario files: the process freezes, as with SIGSTOP or a long garbage collection. */
export const pause = defineHostFault({
  kind: 'pause',
  helpText: 'the process is paused: packets and timers wait',
  fields: ({ anyHosts, required }) => ({ pause: required(anyHosts, 'affected hosts') }),
  getHosts: (entry) => entry.pause,
  createAction: () => ({ kind: 'pause' }),
  formatEntry: (_, hosts) => ({ pause: hosts }),
  playerButtons: [{ label: 'Pause', effect: 'is paused', action: { kind: 'pause' } }],
});

/** Generator for swarms (random scenarios): pauses one host. */
export const drawPause = withRandomVictim(({ period, victim }) => [
  { entryKind: 'pause', ...period, pause: [victim] },
]);

/** Defines the `resume` entry, which ends a pause. */
export const resume = defineHostFault({
  kind: 'resume',
  helpText: 'a paused process continues',
  fields: ({ anyHosts, required }) => ({ resume: required(anyHosts, 'affected hosts') }),
  getHosts: (entry) => entry.resume,
  createAction: () => ({ kind: 'resume' }),
  formatEntry: (_, hosts) => ({ resume: hosts }),
  playerButtons: [{ label: 'Resume', effect: 'resumes', action: { kind: 'resume' } }],
  // Resuming breaks nothing, so it may come after the scenario's `heal`, when faults are no longer allowed.
  isAllowedAfterHeal: true,
});
