import { withRandomVictim } from '../draw/fault-generator.ts';
import { defineCrashPointFields } from './crash-point-fields.ts';
import { defineHostFault } from './host-fault.ts';

/**
 * Defines the `kill` fault of scenario files: the process of a service gets SIGKILL. Its host stays up, so its
 * connections are closed and nothing that it has written is lost.
 */
export const kill = defineHostFault({
  kind: 'kill',
  helpText: 'the process of a service is killed, but its host stays up; it starts again at the tick `until`',
  fields: (kit) => ({ kill: kit.required(kit.anyHosts, 'affected hosts'), ...defineCrashPointFields(kit) }),
  getHosts: (entry) => entry.kill,
  createAction: () => ({ kind: 'kill' }),
  formatEntry: (_, hosts) => ({ kill: hosts }),
  whyUnsupportedOnRealHosts: () => 'only simulated services have a process apart from their host; use crash',
});

export const drawKill = withRandomVictim(({ period, victim }) => [
  { entryKind: 'kill', ...period, kill: [victim] },
]);
