import { Interpreter } from '../../../src/tester/nemesis/interpreter.ts';
import { findScripts } from '../../../src/tester/plan/scenario.ts';

/** Returns the scenario with the acts that its scripts choose if no host ever does anything. */
export function playDry(scenario) {
  if (findScripts(scenario) === undefined) return scenario;
  const interpreter = new Interpreter(scenario);
  for (let tick = 0; tick < scenario.heal.at; tick += 1) interpreter.improvise(tick);
  return interpreter.played.scenario;
}
