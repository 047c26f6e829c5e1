import { joinWithOr } from '../../base/lib/words.ts';
import { isAtomicKind } from '../../sim/workloads/workload-plan.ts';
import type { FaultEntry } from '../faults/entry-types.ts';
import type { AnyHosts } from '../fields/hosts.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import { isTraced, isWorkloadHost, nameServiceHosts } from '../processes.ts';
import type { HostPlan } from '../scenario.ts';

/** Why an entry of `faults` cannot take effect, and what is allowed instead. */
export interface Refusal {
  readonly problem: string;
  readonly allowed: string;
}

export const NO_BYTE_LIMIT: Refusal = {
  problem: 'the packets of services are not measured in bytes',
  allowed: 'packetsPerTick',
};

/** Entries of `faults` that change the ring of the built-in store. */
export const RING_FAULTS: readonly string[] = ['leave', 'dismiss', 'change'];

/**
 * Returns why a fault would have no effect on a host that it may hit, or undefined if it has one. Such a fault
 * is refused in a file, and a swarm does not draw it.
 */
export function findRefusal(file: ScenarioFile, entry: FaultEntry): Refusal | undefined {
  const { protocol, system } = file;
  const { entryKind } = entry;
  if (RING_FAULTS.includes(entryKind) && (protocol ?? system) !== undefined) {
    const software = typeof protocol === 'object' ? protocol.command : (protocol ?? system?.name);
    return {
      problem: `${entryKind} applies only to the built-in store, but the hosts run ${software}`,
      allowed: `fields that apply to any protocol, or a scenario without ${software}`,
    };
  }
  if (
    (entryKind === 'kill' || entryKind === 'crash') &&
    (entry.point ?? entry.wait ?? entry.for ?? entry.lag) !== undefined
  )
    return findPointRefusal(file, entry);
  switch (entry.entryKind) {
    case 'bandwidth':
      return system && typeof entry.bandwidth === 'object' && entry.bandwidth.bytesPerTick
        ? NO_BYTE_LIMIT
        : undefined;
    case 'signal':
      return system
        ? undefined
        : { problem: 'only services can receive signals', allowed: 'crash or restart' };
    case 'kill':
      return system
        ? undefined
        : { problem: 'only services have a process apart from their host', allowed: 'crash' };
    case 'burst':
    case 'preempt':
    case 'withhold':
      return system && file.workload
        ? findIdleDelay(file, entry)
        : { problem: `${entryKind} needs services and a workload`, allowed: 'pause, slow or hold' };
    case 'action':
      return findHostWithoutAction(file, entry.action, entry.host);
    case 'aim':
      if (system === undefined)
        return {
          problem: 'only services have connections and syncs to aim at',
          allowed: 'a fault with a tick',
        };
      return findHostWithoutDisk(file, [entry.aim.sync ?? entry.aim.rename ?? 0], false);
    case 'operation':
      return entry.operation.workload && !(system && file.workload && !isAtomicKind(file.workload.kind))
        ? {
            problem: 'there is no workload of single operations on services',
            allowed: 'an operation without workload',
          }
        : undefined;
    case 'join':
      return (
        system && {
          problem: 'a service has no cluster to join',
          allowed: 'a service of its own with start: TICK',
        }
      );
    case 'disk':
      if (system === undefined && (entry.disk.eio ?? entry.disk.spikes) !== undefined)
        return {
          problem: 'eio and spikes affect file calls, which only services make',
          allowed: 'another fault of the disk',
        };
      return findHostWithoutDisk(file, entry.disk.host, entry.disk.spikes !== undefined);
    case 'crash':
    case 'restart': {
      if (entry.entryKind === 'crash' && entry.forever && (system === undefined || entry.until !== undefined))
        return {
          problem: 'forever applies only to services, and excludes until',
          allowed: 'a crash without forever',
        };
      if (typeof entry.disk !== 'object') return undefined;
      const hosts = entry.entryKind === 'crash' ? entry.crash : entry.restart;
      const { swapped } = entry.disk;
      if (swapped === undefined) return findHostWithoutDisk(file, hosts, true);
      return system && (findHostWithoutDisk(file, hosts, true) ?? findHostWithoutDisk(file, [swapped], true));
    }
    default:
      return undefined;
  }
}

function findPointRefusal(
  file: ScenarioFile,
  entry: Extract<FaultEntry, { entryKind: 'kill' | 'crash' }>,
): Refusal | undefined {
  if (entry.point === undefined)
    return { problem: 'wait, for and lag apply only with point', allowed: 'until, the tick of the restart' };
  if (entry.entryKind === 'crash' && (entry.forever || (entry.disk ?? 'kept') !== 'kept'))
    return {
      problem: 'after a crash at a point the hosts restart with their disks',
      allowed: 'point without disk and forever',
    };
  const hosts = entry.entryKind === 'kill' ? entry.kill : entry.crash;
  const hasFiles = listOwnHosts(file, hosts).some((host) => !host.process?.role && !isWorkloadHost(host));
  return hasFiles
    ? undefined
    : {
        problem: 'only servers in services that can write files have crash points',
        allowed: 'the hosts of such a service, or an entry without point',
      };
}

function findIdleDelay(file: ScenarioFile, entry: FaultEntry): Refusal | undefined {
  if (entry.entryKind !== 'preempt' && entry.entryKind !== 'withhold') return undefined;
  const hosts = entry.entryKind === 'preempt' ? entry.preempt : entry.withhold;
  const plans = listOwnHosts(file, hosts);
  if (plans.every(isWorkloadHost))
    return {
      problem: `${entry.entryKind} does not affect the hosts of the workload`,
      allowed: 'the hosts of a service',
    };
  return entry.entryKind === 'preempt' && (entry.most ?? Infinity) < entry.for
    ? { problem: 'most is less than for', allowed: `at least ${entry.for}` }
    : undefined;
}

/** @param needsOwnFiles whether the fault needs files that the simulator holds itself, unlike those of a command */
function findHostWithoutDisk(
  file: ScenarioFile,
  hosts: AnyHosts,
  needsOwnFiles: boolean,
): Refusal | undefined {
  if (typeof file.protocol === 'object')
    return {
      problem: 'the disk of a Maelstrom program is not simulated',
      allowed: 'crash, also with disk: lost',
    };
  return needsOwnFiles && listOwnHosts(file, hosts).some(({ process }) => process && isTraced(process))
    ? {
        problem: 'this fault is not simulated for a real program',
        allowed: 'a disk that is slow, stalled, full, torn, rotting, failing (eio) or lost',
      }
    : undefined;
}

function findHostWithoutAction(file: ScenarioFile, name: string, chosen: AnyHosts): Refusal | undefined {
  const { hosts = [], actions = [] } = file.system ?? {};
  const able = actions.find((action) => action.name === name)?.hosts;
  if (able === undefined)
    return {
      problem: `no service has the action ${name}`,
      allowed: joinWithOr(actions.map((action) => action.name)) || 'actions in a service',
    };
  if (!Array.isArray(chosen) || chosen.some((host) => able.includes(host))) return undefined;
  const names = nameServiceHosts(hosts).filter((_, index) => able.includes(index + 1));
  return { problem: `these hosts cannot get the action ${name}`, allowed: joinWithOr(names) };
}

/** Hosts that are chosen during the run may be any. */
function listOwnHosts({ system }: ScenarioFile, chosen: AnyHosts): readonly HostPlan[] {
  return system?.hosts.filter(({ number }) => !Array.isArray(chosen) || chosen.includes(number)) ?? [];
}
