import type { FaultEntry } from '../faults/entry-types.ts';
import type { AnyHosts } from './hosts.ts';
import type { ScenarioFile } from './scenario-fields.ts';
import { planServices } from './service-fields.ts';

/** Why an entry of `faults` cannot take effect, and what is allowed instead. */
export interface Refusal {
  readonly problem: string;
  readonly allowed: string;
}

/**
 * Returns why a fault would have no effect on the services that it may hit, or undefined if it has one. Such
 * a fault is refused in a file, and a swarm does not draw it.
 */
export function findServiceRefusal(file: ScenarioFile, entry: FaultEntry): Refusal | undefined {
  if (file.services === undefined) return undefined;
  const mayHitCommand = (hosts: AnyHosts): boolean =>
    planServices(file).some(
      ({ number, process }) =>
        process?.command !== undefined && (!Array.isArray(hosts) || hosts.includes(number)),
    );
  const noDisk = {
    problem: 'the disk of a service with a command is not simulated',
    allowed: 'the host of a service with a file',
  };
  switch (entry.entryKind) {
    case 'join':
      return {
        problem: 'a service has no cluster to join',
        allowed: 'a service of its own with start: TICK',
      };
    case 'disk':
      return mayHitCommand(entry.disk.host) ? noDisk : undefined;
    case 'crash':
    case 'restart': {
      const isRestored = typeof entry.disk === 'object' && entry.disk.swapped === undefined;
      return isRestored && mayHitCommand(entry.entryKind === 'crash' ? entry.crash : entry.restart)
        ? noDisk
        : undefined;
    }
    default:
      return undefined;
  }
}
