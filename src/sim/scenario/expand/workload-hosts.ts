/** Where a workload on services runs, and where it goes. */
import { nameWorkload, type ServicesFile, type WorkloadFields } from '../file/service-fields.ts';
import type { WorkloadHostPlan } from '../services.ts';

export function countWorkloadHosts({ services, workload }: ServicesFile): number {
  return services === undefined || workload === undefined ? 0 : (workload.hosts ?? 1);
}

export function planWorkloadHost(
  { services, clients }: ServicesFile,
  { adapter, http, env }: WorkloadFields,
): WorkloadHostPlan {
  const service = nameWorkload(Object.keys({ ...services, ...clients }));
  return {
    service,
    use: 'workload',
    ...(adapter !== undefined && { adapter }),
    ...(http && { http }),
    ...(env && { env }),
  };
}

/** By default the services with a port, or all if none has one. Only an adapter can talk to a server of `use`. */
export function listTargets(
  { services = {} }: ServicesFile,
  { target, adapter }: WorkloadFields,
): readonly string[] {
  if (target !== undefined) return target;
  const candidates = Object.entries(services).filter(
    ([, fields]) => adapter !== undefined || !('use' in fields),
  );
  const withPort = candidates.filter(([, fields]) => 'port' in fields || 'use' in fields);
  return (withPort.length > 0 ? withPort : candidates).map(([name]) => name);
}
