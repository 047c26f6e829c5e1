/** Checks across the services and clients of a scenario file: their names, and who waits for whom. */

import { suggestName } from '../../../base/lib/similar-name.ts';
import { joinWithOr } from '../../../base/lib/words.ts';
import type { Path } from '../../../scenario/fields/positions.ts';
import type { ReportError } from '../../../scenario/fields/with-check.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import { nameServiceHosts } from '../../../scenario/processes.ts';
import { listAwaited, type ProcessPlan } from '../../plan/services.ts';
import { hasStartup, planServices } from '../expand/services.ts';
import { listTargets, speaksHttp } from '../expand/workload-hosts.ts';
import { checkRoutes } from './route-fields.ts';
import { serviceWorkloadFields } from './service-fields.ts';

export function checkServiceFields(file: ScenarioFile, reportError: ReportError): void {
  const { services } = file;
  if (services !== undefined) checkServices(file, reportError);
  else
    for (const field of ['clients', 'timeFrom', 'race', 'blocking'] as const)
      if (file[field] !== undefined)
        reportError([field], `${field} applies only to services`, 'a scenario with services');
  for (const field of Object.keys(serviceWorkloadFields) as (keyof typeof serviceWorkloadFields)[])
    if (services === undefined && file.workload?.[field] !== undefined)
      reportError(['workload', field], `${field} applies only to services`, 'a scenario with services');
}

/** `services` replaces both `protocol` and `cluster`: each service declares its own program and hosts. */
function checkServices(file: ScenarioFile, reportError: ReportError): void {
  const { protocol, fieldsInFile } = file;
  checkServiceNames(file, reportError);
  checkWorkloadTarget(file, reportError);
  if (protocol !== undefined)
    reportError(['protocol'], 'protocol and services exclude each other', 'one of the two');
  if (fieldsInFile.includes('cluster'))
    reportError(
      ['cluster'],
      'cluster and services exclude each other',
      'hosts of each service, such as shop: { file: shop.js, hosts: 2 }',
    );
}

function checkServiceNames(file: ScenarioFile, reportError: ReportError): void {
  const hosts = planServices(file);
  const plans = new Map(hosts.flatMap(({ process }) => (process ? [[process.service, process]] : [])));
  const pathOf = (name: string): Path => [
    Object.hasOwn(file.clients ?? {}, name) ? 'clients' : 'services',
    name,
  ];
  for (const name of Object.keys(file.clients ?? {}))
    if (hasStartup(file) && Object.hasOwn(file.services ?? {}, name))
      return reportError(['clients', name], `${name} is a service too`, 'each name once');
  const takenNames = new Set(['localhost', ...nameServiceHosts(hosts)]);
  const take = (name: string, path: Path): void => {
    if (takenNames.has(name))
      reportError(path, `${name} is already the name of a host or service`, 'another name');
    takenNames.add(name);
  };
  for (const name of plans.keys()) take(name, pathOf(name));
  const hostNames = nameServiceHosts(hosts);
  for (const [name, plan] of plans) {
    const ownHosts = hosts.filter(({ process }) => process?.service === name);
    const aliases = new Set(ownHosts.flatMap(({ process }) => process?.aliases ?? []));
    for (const alias of aliases) take(alias.toLowerCase(), [...pathOf(name), 'aliases']);
    for (const { number, process: { port = 1, hostname, address } = {} } of ownHosts) {
      const host = hostNames[number - 1];
      if (!(port >= 1 && port <= 65_535))
        reportError([...pathOf(name), 'port'], `${host} would get the port ${port}`, 'ports from 1 to 65535');
      if (
        hostname !== undefined &&
        ![host, ...(ownHosts.length === 1 ? [name, ...aliases] : [])].includes(hostname.toLowerCase())
      )
        take(hostname.toLowerCase(), [...pathOf(name), 'hostname']);
      if (address === undefined) continue;
      if (!isHostAddress(address) || takenNames.has(address))
        reportError(
          [...pathOf(name), 'address'],
          `${host} cannot have the address ${address}`,
          `an IPv4 address for each host, such as 172.20.0.\${index+1}`,
        );
      takenNames.add(address);
    }
    checkAfter(plan, plans, (_, problem, allowed) =>
      reportError([...pathOf(name), 'after'], problem, allowed),
    );
    if (plan.file !== undefined && plan.ready !== undefined && 'command' in plan.ready)
      reportError(
        [...pathOf(name), 'ready'],
        'a command cannot run on the host of a service with a file',
        '{ path } or { output }',
      );
    if ('flavor' in plan && plan.use !== 'mysql')
      reportError([...pathOf(name), 'flavor'], 'flavor is for mysql', 'use: mysql, or no flavor');
    const isSingleMongodb = plan.use === 'mongodb' && (file.services?.[name]?.hosts ?? 1) === 1;
    if ('replicaSet' in plan && !isSingleMongodb)
      reportError(
        [...pathOf(name), 'replicaSet'],
        'replicaSet is for mongodb on one host',
        'args: [--replSet, NAME] for several hosts, with a setup client that initiates the set',
      );
  }
}

/** Loopback and multicast addresses belong to no single host. */
function isHostAddress(address: string): boolean {
  const bytes = address.split('.').map(Number);
  const [first = 0] = bytes;
  const isAddress = bytes.length === 4 && bytes.map((byte) => byte & 0xff).join('.') === address;
  return isAddress && first > 0 && first !== 127 && first < 224;
}

function checkWorkloadTarget(file: ScenarioFile, reportError: ReportError): void {
  const { services = {}, workload } = file;
  if (workload === undefined) return;
  checkRoutes(workload, reportError);
  const targets = listTargets(file, workload);
  const needsAdapter = 'an adapter, or a target that speaks HTTP';
  if (targets.length === 0) reportError(['workload'], 'no service can get the operations', needsAdapter);
  for (const name of targets) {
    const fields = Object.hasOwn(services, name) ? services[name] : undefined;
    if (fields === undefined)
      reportError(['workload', 'target'], `there is no service ${name}`, joinWithOr(Object.keys(services)));
    else if ('use' in fields && speaksHttp(workload))
      reportError(['workload', 'target'], `${name} does not speak HTTP`, needsAdapter);
  }
  if (workload.env !== undefined && (workload.adapter ?? workload.command) === undefined)
    reportError(
      ['workload', 'env'],
      'only an adapter or a command has variables',
      'env together with one of them',
    );
  if ((workload.hosts ?? 1) > workload.clients)
    reportError(['workload', 'hosts'], 'a host would have no client', `at most ${workload.clients}`);
}

function checkAfter(
  plan: ProcessPlan,
  plans: ReadonlyMap<string, ProcessPlan>,
  reportError: ReportError,
): void {
  const names = [...plans.keys()].filter((name) => name !== plan.service);
  for (const name of plan.after ?? []) {
    const awaited = plans.get(name);
    if (awaited === undefined || awaited.use === 'workload') {
      const hint = suggestName(name, names);
      return reportError(
        [],
        `there is no service ${name}${hint}`,
        joinWithOr(names) || 'a file without after',
      );
    }
    if (awaited.role === 'client' && plan.role !== 'client')
      return reportError(
        [],
        `the client ${name} starts only when all services are ready`,
        `setup: true for ${name}`,
      );
  }
  if (listAwaited(plan.service, plans).has(plan.service))
    reportError([], `${plan.service} waits for itself`, 'an order without a cycle');
}
