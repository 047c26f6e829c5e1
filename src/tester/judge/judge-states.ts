/** Adds the states of services to the checker `convergence`. */

import type { RecoveredRun } from '../../check/recovery/checkers.ts';
import { checkStates, type HostState } from '../../check/recovery/states.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { undecided } from '../../check/verdict.ts';
import { createWording } from '../../runner/run/create-wording.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../scenario/expectation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { findSecondCommand } from '../plan/shell-syntax.ts';
import { groupStateHosts } from '../plan/state-groups.ts';

/** Has an entry for each service with a `state`, even if none of its hosts runs. */
export function groupStates(
  { hosts }: Scenario,
  states: readonly HostState[],
): ReadonlyMap<string, readonly HostState[]> {
  const listOwn = (numbers: readonly number[]): readonly HostState[] =>
    states.filter(({ event }) => numbers.includes(hostNumber(event.node, hosts.length)));
  return new Map([...groupStateHosts(hosts)].map(([service, numbers]) => [service, listOwn(numbers)]));
}

export function addStates(reads: Judgement, { trace, began }: RecoveredRun, scenario: Scenario): Judgement {
  const problem = scenario.baseline?.stateProblem;
  const final = trace.states.filter(({ position }) => position > began.position);
  const states =
    problem === undefined
      ? [...groupStates(scenario, final)].map(([service, own]) =>
          checkStates(
            service,
            own,
            createWording(scenario),
            scenario.recoveryTicks ?? DEFAULT_RECOVERY_TICKS,
          ),
        )
      : [{ verdict: undecided(problem), seen: problem }];
  // Only the first command has run, so equal outputs say too little.
  const unread = scenario.hosts.flatMap(({ process }) => {
    const program = findSecondCommand(process?.state ?? '');
    const seen = `the state of ${process?.service} has a second command, ${program}, which does not run without a shell`;
    return program === undefined ? [] : { verdict: undecided(seen), seen };
  });
  const all = [reads, ...unread, ...states];
  const [failure, ...others] = all.filter(({ verdict }) => verdict.kind === 'broken');
  if (failure !== undefined) return { ...failure, others };
  const open = all.find(({ verdict }) => verdict.kind === 'undecided');
  return open ?? { ...reads, seen: all.map(({ seen }) => seen).join(', and ') };
}
