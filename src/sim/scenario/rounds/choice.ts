/** Other rounds for a scenario than those that its file states. `grade` tests one situation after another with them. */

import { must } from '../../../base/lib/assert.ts';
import type { FaultEntry } from '../faults/entry-types.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { SwarmKind } from '../swarm/kinds.ts';
import type { PlannedRound } from './round.ts';

export interface RoundChoice {
  readonly kinds: readonly SwarmKind[];
  readonly actions: readonly string[];
  readonly keepsMajority: boolean;
  /** Turns the busy machine off. */
  readonly isQuiet?: boolean;
  /** By default, as many as in the file. */
  readonly count?: number;
  /** These are then the only faults. */
  readonly plan?: readonly PlannedRound[];
}

export function withChoice(
  file: ScenarioFile,
  { kinds, actions, keepsMajority, isQuiet, count, plan }: RoundChoice,
): ScenarioFile {
  const swarm = must(file.swarm, 'a swarm');
  // A store may need its scripted requests, such as one that creates a table.
  const isSetUp = ({ entryKind, at = 0 }: FaultEntry): boolean =>
    entryKind === 'operation' &&
    file.faults.every((other) => other.entryKind === 'operation' || at < (other.at ?? 0));
  return {
    ...file,
    swarm: {
      ...swarm,
      faults: [...kinds],
      actions: [...actions],
      majority: keepsMajority,
      ...(isQuiet && { busy: false }),
      rounds: count ?? plan?.length ?? must(swarm.rounds, 'rounds'),
    },
    fieldsInFile: [...file.fieldsInFile, 'swarm.faults', 'swarm.majority'],
    faults: file.faults.filter(isSetUp),
    ...(plan && { plannedRounds: plan }),
  };
}
