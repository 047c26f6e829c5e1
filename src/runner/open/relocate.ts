import { dirname, relative, resolve, sep } from 'node:path';
import type { Scenario } from '../../scenario/scenario.ts';
import { moveCommand } from '../../systems/process/command-words.ts';

/**
 * Rewrites the relative paths in a scenario (its protocol, program or services), so that they still resolve
 * when the scenario in `fromFile` is saved as `toFile`.
 */
export function relocateScenarioPaths(scenario: Scenario, fromFile: string, toFile: string): Scenario {
  const { protocol, system } = scenario;
  const from = resolve(dirname(fromFile));
  const to = resolve(dirname(toFile));
  if (system !== undefined) return system.format.movePaths(scenario, (path) => movePath(path, from, to));
  if (protocol === undefined) return scenario;
  // An external program declares what it `speaks`, and its `file` is a whole command line.
  const move = protocol.speaks === undefined ? movePath : moveCommand;
  return { ...scenario, protocol: { ...protocol, file: move(protocol.file, from, to) } };
}

function movePath(path: string, fromFolder: string, toFolder: string): string {
  return relative(toFolder, resolve(fromFolder, path)).split(sep).join('/');
}
