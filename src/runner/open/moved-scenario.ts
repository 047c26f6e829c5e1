import type { Scenario } from '../../scenario/scenario.ts';
import { formatScenario } from './parse/format-scenario.ts';
import { relocateScenarioPaths } from './relocate.ts';

/** Formats the scenario of one file for saving as another, from which its paths then count. */
export function formatMovedScenario(scenario: Scenario, fromFile: string, toFile: string): string {
  return formatScenario(relocateScenarioPaths(scenario, fromFile, toFile));
}
