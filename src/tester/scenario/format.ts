/** How a scenario of services is saved as a file. */

import { assert } from '../../base/lib/assert.ts';
import type { ScenarioFormat } from '../../runner/external-system.ts';
import type { Fields } from '../../scenario/format/acts.ts';
import { omitUndefined } from '../../scenario/format/scenario.ts';
import { isWorkloadHost } from '../../scenario/processes.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { toBaselineField } from '../plan/baseline.ts';
import { findScripts, findWorkloadPlan } from '../plan/scenario.ts';
import type { ProcessPlan, WorkloadHostPlan } from '../plan/services.ts';
import { listSettingRemarks } from './setting-remarks.ts';

export const SERVICES_FORMAT: Omit<ScenarioFormat, 'extension'> = {
  completeFields,
  movePaths,
  toStated(scenario) {
    assert(findScripts(scenario) === undefined, 'a scenario with scripts is saved only as it was played');
    const { hasDefaultHeal: _, roundLimits: _limits, baseline, ...stated } = scenario;
    const norm = toBaselineField(baseline);
    return { ...stated, norm: typeof norm === 'object' && norm };
  },
  // The effect of these fields depends on the seed, a measurement or a later release.
  listKeptFields: ({ baseline }) => [
    ...['savedBy', 'seed', 'network', 'stalls', 'baseline'],
    ...(toBaselineField(baseline) === true ? ['timeout'] : []),
  ],
};

function completeFields(fields: Fields, scenario: Scenario): Fields {
  const { race, raceSettings, blocking, startup, workload, responses, recoveryTicks, baseline } = scenario;
  // These are added whenever the file is read, and would be wrong once its settings are edited.
  const settingRemarks = listSettingRemarks(scenario);
  const remarks = scenario.remarks.filter((remark) => !settingRemarks.includes(remark));
  const needsBaseline = scenario.hosts.some(({ process }) => process?.state !== undefined);
  const following: Readonly<Record<string, Fields>> = {
    settings: {
      ...toServicesSections(scenario),
      race: (race ?? raceSettings) && { ...raceSettings, ...race },
      blocking,
      timeFrom: startup?.timeFrom,
    },
    recovery: {
      responses: workload && responses,
      baseline: recoveryTicks === undefined ? undefined : toBaselineField(baseline) || needsBaseline,
    },
  };
  const entries = Object.entries(fields).flatMap((entry) => [
    entry,
    ...Object.entries(following[entry[0]] ?? {}),
  ]);
  return {
    ...Object.fromEntries(entries),
    cluster: undefined,
    workload: workload && { ...(fields['workload'] as Fields), ...toWorkloadHostFields(scenario) },
    end: startup?.endsWithClients ? undefined : scenario.endTick,
    remarks: remarks.length === 0 ? undefined : remarks,
  };
}

/** Groups the hosts by service. Clients without a role are written as services, with an explicit start tick. */
function toServicesSections({ hosts }: Scenario): Fields {
  const services: Record<string, Fields> = {};
  const clients: Record<string, Fields> = {};
  for (const { process, startTick: start } of hosts) {
    if (process === undefined || process.use === 'workload') continue;
    const { service, role, reruns, templates, ...fields } = process;
    const count = hosts.filter((host) => host.process?.service === service).length;
    (role === undefined ? services : clients)[service] = {
      ...fields,
      ...templates,
      ...(role === 'setup' && { setup: reruns ? 'rerun' : true }),
      ...(count > 1 && { hosts: count }),
      ...(start > 0 && { start }),
    };
  }
  return { services, clients: Object.keys(clients).length === 0 ? undefined : clients };
}

function toWorkloadHostFields(scenario: Scenario): Fields {
  const { adapter, http, tcp, cli: command, grpc, env } = findWorkloadPlan(scenario) ?? {};
  const count = scenario.hosts.filter(isWorkloadHost).length;
  const [target, hosts] = [scenario.workload?.target, count > 1 ? count : undefined];
  return count === 0 ? {} : omitUndefined({ target, adapter, http, tcp, command, grpc, hosts, env });
}

type Move = (path: string) => string;

/** Rewrites the relative paths of services and of a finding. */
function movePaths(scenario: Scenario, move: Move): Scenario {
  const hosts = scenario.hosts.map((host) =>
    host.process ? { ...host, process: moveProcess(host.process, move) } : host,
  );
  const finding = scenario.finding && {
    ...scenario.finding,
    search: move(scenario.finding.search),
    unshrunk: scenario.finding.unshrunk && move(scenario.finding.unshrunk),
  };
  return { ...scenario, hosts, ...(finding && { finding }) };
}

function moveProcess(original: ProcessPlan, move: Move): ProcessPlan {
  const plan = { ...original, ...(original.envFile && { envFile: original.envFile.map(move) }) };
  if (plan.file !== undefined) return { ...plan, file: move(plan.file) };
  if (plan.use === 'workload') return moveWorkload(plan, (path) => move(path) || '.');
  if (plan.use !== undefined) return 'init' in plan ? { ...plan, init: plan.init.map(move) } : plan;
  const mounts = Object.entries(plan.mounts ?? {}).map(([path, file]) => [path, move(file)] as const);
  const { cwd = '.', ...rest } = { ...plan, ...(plan.mounts && { mounts: Object.fromEntries(mounts) }) };
  const movedCwd = move(cwd);
  return movedCwd === '' ? rest : { ...rest, cwd: movedCwd };
}

function moveWorkload(plan: WorkloadHostPlan, move: Move): WorkloadHostPlan {
  const { adapter, cli, grpc } = plan;
  return {
    ...plan,
    ...(adapter !== undefined && { adapter: move(adapter) }),
    ...(cli && { cli: { ...cli, cwd: move(cli.cwd ?? '.') } }),
    ...(grpc && {
      grpc: { ...grpc, proto: move(grpc.proto), ...(grpc.include && { include: grpc.include.map(move) }) },
    }),
  };
}
