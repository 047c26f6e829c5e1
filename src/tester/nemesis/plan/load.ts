import * as v from 'valibot';
import { must } from '../../../base/lib/assert.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { createWorkloadField } from '../../../scenario/file/workload-fields.ts';
import { ONCE_SHARE } from '../../../sim/workloads/workload-plan.ts';
import type { RoundCluster } from '../../plan/rounds/limits.ts';

type WorkloadSection = NonNullable<ScenarioFile['workload']>;

const CLIENTS_PER_HOST = 2;
const MIN_CLIENTS = 4;
const SERVICE_TIMEOUT_MS = 2000;

/**
 * Fills in what the file leaves open. Each host has clients of its own, so that a silent host does not hold up the
 * load on the others. All clients send at the same moments, so that even a light load has concurrent operations.
 */
export function planLoad(file: ScenarioFile, { targets }: RoundCluster, every: number): WorkloadSection {
  const isStated = (field: string): boolean => file.fieldsInFile.includes(field);
  const stated: WorkloadSection = isStated('workload')
    ? must(file.workload, 'a workload')
    : v.parse(createWorkloadField(), {});
  const clients = isStated('workload.clients')
    ? stated.clients
    : Math.max(MIN_CLIENTS, CLIENTS_PER_HOST * targets.length);
  return {
    once: ONCE_SHARE,
    ...(stated.think === undefined && { every }),
    ...(file.services && { timeout: SERVICE_TIMEOUT_MS }),
    ...stated,
    clients,
    ...(!isStated('workload.coordinator') && clients >= targets.length && { coordinator: 'one' }),
  };
}
