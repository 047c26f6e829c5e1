/** Where a workload on services runs, and where it goes. */

import type { WorkloadHostPlan } from '../../plan/services.ts';
import { nameWorkload, type ServicesFile, type WorkloadFields } from '../file/service-fields.ts';

export function countWorkloadHosts({ services, workload }: ServicesFile): number {
  return services === undefined || workload === undefined ? 0 : (workload.hosts ?? 1);
}

export function planWorkloadHost(
  { services, clients }: ServicesFile,
  { adapter, http, tcp, command, grpc, env }: WorkloadFields,
): WorkloadHostPlan {
  const service = nameWorkload(Object.keys({ ...services, ...clients }));
  return {
    service,
    use: 'workload',
    ...(adapter !== undefined && { adapter }),
    ...(http && { http }),
    ...(tcp && { tcp }),
    ...(command && { cli: command }),
    ...(grpc && { grpc }),
    ...(env && { env }),
  };
}

/** By default the services with a port, or all if none has one. No server of `use` speaks HTTP. */
export function listTargets({ services = {} }: ServicesFile, workload: WorkloadFields): readonly string[] {
  if (workload.target !== undefined) return workload.target;
  const candidates = Object.entries(services).filter(
    ([, fields]) => !speaksHttp(workload) || !('use' in fields),
  );
  const withPort = candidates.filter(([, fields]) => 'port' in fields || 'use' in fields);
  return (withPort.length > 0 ? withPort : candidates).map(([name]) => name);
}

export function speaksHttp({ adapter, tcp, command, grpc }: WorkloadFields): boolean {
  return (adapter ?? tcp ?? command ?? grpc) === undefined;
}
