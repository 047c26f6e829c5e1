/** A scenario with scripts has its acts only after a run. Whatever saves, shrinks or describes acts needs it in that form. */

import { must } from '../../base/lib/assert.ts';
import { findScripts } from '../../sim/nemesis/interpreter.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { runUntilFailure } from './run-until-failure.ts';
import { simulate } from './simulate.ts';
import { findInterpreter } from './simulation.ts';

/** Returns the scenario that lists all acts of this one. That takes a run, unless this very object has had one. */
export function toPlayed(scenario: Scenario): Scenario {
  if (findScripts(scenario) === undefined) return scenario;
  if (findInterpreter(scenario) === undefined) runUntilFailure(() => simulate(scenario));
  return must(findInterpreter(scenario), 'an interpreter').played;
}
