import type { Scenario } from '../../scenario/scenario.ts';
import type { ProcessPlan, WorkloadHostPlan } from '../plan/services.ts';

type Move = (path: string) => string;

/** Rewrites the relative paths of services and of a finding. */
export function movePaths(scenario: Scenario, move: Move): Scenario {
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
