import { dirname, relative, resolve, sep } from 'node:path';
import { moveCommand } from '../../programs/command-words.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { ProcessPlan } from '../../scenario/services.ts';
import { SERVICES } from '../../scenario/services.ts';

/**
 * Rewrites the relative paths in a scenario (its protocol, program or services), so that they still resolve
 * when the scenario in `fromFile` is saved as `toFile`.
 */
export function relocateProtocol(scenario: Scenario, fromFile: string, toFile: string): Scenario {
  const { protocol } = scenario;
  if (protocol === undefined) return scenario;
  const oldFolder = resolve(dirname(fromFile));
  const newFolder = resolve(dirname(toFile));
  // For an external program, `file` is a whole command line.
  if (protocol.speaks !== undefined)
    return { ...scenario, protocol: { ...protocol, file: moveCommand(protocol.file, oldFolder, newFolder) } };
  const rebase = (file: string): string => relative(newFolder, resolve(oldFolder, file)).split(sep).join('/');
  if (protocol.file !== SERVICES)
    return { ...scenario, protocol: { ...protocol, file: rebase(protocol.file) } };
  const rebaseProcess = (plan: ProcessPlan): ProcessPlan => {
    if (plan.file !== undefined) return { ...plan, file: rebase(plan.file) };
    // A built-in server has no paths.
    if (plan.use !== undefined) return plan;
    const { command, prepare } = plan;
    return {
      ...plan,
      command: moveCommand(command, oldFolder, newFolder),
      ...(prepare === undefined ? {} : { prepare: moveCommand(prepare, oldFolder, newFolder) }),
    };
  };
  const hosts = scenario.hosts.map((host) =>
    host.process === undefined ? host : { ...host, process: rebaseProcess(host.process) },
  );
  return { ...scenario, hosts };
}
