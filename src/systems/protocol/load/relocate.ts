import { dirname, relative, resolve, sep } from 'node:path';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { ProcessPlan, WorkloadHostPlan } from '../../../scenario/services.ts';
import { moveCommand } from '../../process/command-words.ts';

/**
 * Rewrites the relative paths in a scenario (its protocol, program or services), so that they still resolve
 * when the scenario in `fromFile` is saved as `toFile`.
 */
export function relocateScenarioPaths(scenario: Scenario, fromFile: string, toFile: string): Scenario {
  const { protocol, system } = scenario;
  const from = resolve(dirname(fromFile));
  const to = resolve(dirname(toFile));
  if (system !== undefined) {
    const hosts = scenario.hosts.map((host) =>
      host.process ? { ...host, process: moveProcess(host.process, from, to) } : host,
    );
    const finding = scenario.finding && {
      ...scenario.finding,
      search: movePath(scenario.finding.search, from, to),
      unshrunk: scenario.finding.unshrunk && movePath(scenario.finding.unshrunk, from, to),
    };
    return { ...scenario, hosts, ...(finding && { finding }) };
  }
  if (protocol === undefined) return scenario;
  // An external program declares what it `speaks`, and its `file` is a whole command line.
  const move = protocol.speaks === undefined ? movePath : moveCommand;
  return { ...scenario, protocol: { ...protocol, file: move(protocol.file, from, to) } };
}

function moveProcess(original: ProcessPlan, fromFolder: string, toFolder: string): ProcessPlan {
  const moveAll = (paths: readonly string[]) => paths.map((path) => movePath(path, fromFolder, toFolder));
  const plan = { ...original, ...(original.envFile && { envFile: moveAll(original.envFile) }) };
  if (plan.file !== undefined) return { ...plan, file: movePath(plan.file, fromFolder, toFolder) };
  if (plan.use === 'workload')
    return moveWorkload(plan, (path) => movePath(path, fromFolder, toFolder) || '.');
  if (plan.use !== undefined) return 'init' in plan ? { ...plan, init: moveAll(plan.init) } : plan;
  const mounts = Object.entries(plan.mounts ?? {}).map(
    ([path, file]) => [path, movePath(file, fromFolder, toFolder)] as const,
  );
  const { cwd = '.', ...rest } = { ...plan, ...(plan.mounts && { mounts: Object.fromEntries(mounts) }) };
  const movedCwd = movePath(cwd, fromFolder, toFolder);
  return movedCwd === '' ? rest : { ...rest, cwd: movedCwd };
}

function moveWorkload(plan: WorkloadHostPlan, move: (path: string) => string): WorkloadHostPlan {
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

function movePath(path: string, fromFolder: string, toFolder: string): string {
  return relative(toFolder, resolve(fromFolder, path)).split(sep).join('/');
}
