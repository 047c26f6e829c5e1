/** Expands a scenario file's `services` and `clients` into hosts. */
import { mapTexts } from '../../../base/lib/json.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { SERVER_PORTS, type StartupPlan } from '../../../scenario/processes.ts';
import type { HostPlan } from '../../../scenario/scenario.ts';
import { fillIndex } from '../../plan/placeholder-syntax.ts';
import { isDatabase, isStandIn, type ProcessPlan } from '../../plan/services.ts';
import { CLIENT_START_TICK, type ServicesFile } from '../file/service-fields.ts';
import { countWorkloadHosts, planWorkloadHost } from './workload-hosts.ts';

const RESTARTING_FAULTS = ['restart', 'crash', 'kill'];

/** Whether the file uses anything that makes hosts wait for each other. */
export function hasStartup({
  services = {},
  clients = {},
  timeFrom,
  swarm,
}: ServicesFile & Partial<Pick<ScenarioFile, 'timeFrom' | 'swarm'>>): boolean {
  return (
    timeFrom !== undefined ||
    (swarm?.rounds !== undefined && Object.keys(services).length > 0) ||
    Object.values(services).some(
      (fields) =>
        'after' in fields || 'ready' in fields || ('use' in fields && isDatabase({ service: '', ...fields })),
    ) ||
    Object.values(clients).some((fields) => 'after' in fields || 'setup' in fields || 'command' in fields)
  );
}

export function planStartup(file: ScenarioFile): StartupPlan | undefined {
  if (!hasStartup(file)) return undefined;
  const hasClients = Object.values(file.clients ?? {}).some(({ setup }) => !setup);
  return { timeFrom: file.timeFrom ?? 'ready', endsWithClients: hasClients && file.end === undefined };
}

/**
 * Returns a host for each instance of each service and client, in file order with services first, and then those
 * of the workload. Services do not use `introducer`; it has its usual default, the first host.
 */
export function planServices(file: ServicesFile): readonly HostPlan[] {
  const waits = hasStartup(file);
  const services = Object.entries(file.services ?? {}).map(([service, { hosts, start, ...fields }]) => {
    const plans = planProcesses(service, fields, hosts).map((process) => {
      const port = isDatabase(process) && { port: process.port ?? SERVER_PORTS[process.use] };
      return {
        startTick: start,
        process: { ...(isStandIn(process) && { spared: true }), ...process, ...port },
      };
    });
    return [service, plans] as const;
  });
  const clients = Object.entries(file.clients ?? {}).map(([service, { hosts, start, setup, ...fields }]) => {
    const role =
      waits && ({ role: setup ? 'setup' : 'client', ...(setup === 'rerun' && { reruns: true }) } as const);
    const startTick = start ?? (waits ? 0 : CLIENT_START_TICK);
    const plans = planProcesses(service, fields, hosts).map((process) => ({
      startTick,
      process: { ...process, ...role },
    }));
    return [service, plans] as const;
  });
  const workload = Array.from({ length: countWorkloadHosts(file) }, () => ({
    startTick: 0,
    process: planWorkloadHost(file, file.workload ?? {}),
  }));
  // A client replaces a service of its name, in that place.
  const byName = new Map<string, readonly Pick<HostPlan, 'startTick' | 'process'>[]>([
    ...services,
    ...clients,
  ]);
  return [...byName.values(), workload]
    .flat()
    .map((plan, index) => ({ number: index + 1, introducer: index === 0, ...plan }));
}

/** Like `planServices`, but marks the set-up clients that a fault restarts alone. */
export function planServicesWithReruns(file: ScenarioFile): readonly HostPlan[] {
  return planServices(file).map((host, _, all) =>
    isRestartedAlone(file, host, all) ? withReruns(host) : host,
  );
}

/**
 * Such a fault can only mean that the set-up client shall run again. The whole scenario decides, and a saved one says so with
 * `rerun`, because shrinking could otherwise turn a restart of all hosts into one that reruns the client.
 */
function isRestartedAlone(file: ScenarioFile, host: HostPlan, hosts: readonly HostPlan[]): boolean {
  const isAimed = (entry: Readonly<Record<string, unknown>>): boolean =>
    RESTARTING_FAULTS.map((kind) => entry[kind]).some(
      (list) => Array.isArray(list) && namesOnly(list, host, hosts),
    );
  return file.savedBy === undefined && file.faults.some(isAimed);
}

/** Whether all these numbers are hosts of the same client or service as `host`. */
export function namesOnly(numbers: readonly number[], host: HostPlan, hosts: readonly HostPlan[]): boolean {
  return numbers.every((number) => hosts[number - 1]?.process?.service === host.process?.service);
}

export function withReruns(host: HostPlan): HostPlan {
  return host.process?.role === 'setup' ? { ...host, process: { ...host.process, reruns: true } } : host;
}

/** A plan as a file has it. */
type Written<Plan> = Plan extends unknown
  ? Omit<Plan, 'service' | 'port'> & { readonly port?: number | string }
  : never;

/** Returns the plan of each host of a service, with its own port, names and address. */
function planProcesses(
  service: string,
  fields: Written<ProcessPlan>,
  length: number,
): readonly ProcessPlan[] {
  const { port, aliases, hostname, address } = fields;
  const varying = Object.entries({ port, aliases, hostname, address }).filter(([, value]) =>
    `${value}`.includes('${'),
  );
  const templates = Object.fromEntries(varying);
  return Array.from({ length }, (_, index) => {
    const own = mapTexts(templates, (text) => fillIndex(text, index + 1));
    const plan = { service, ...fields, ...own, ...(varying.length > 0 && { templates }) };
    return { ...plan, ...(port !== undefined && { port: Number(plan.port) }) } as ProcessPlan;
  });
}
