/**
 * Shrinking passes that shorten a run: an earlier end, shorter faults, and less idle time between acts (the
 * scheduled faults and requests).
 */

import type { CheckerName } from '../../scenario/expectation.ts';
import { withTick } from '../../scenario/faults/hosts/crash-point.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Act } from '../../sim/acts/act.ts';
import { changeActs, groupActs, isHealing } from './act-groups.ts';
import { minimizeNumber } from './ddmin.ts';
import { removeWorkload } from './fewer-hosts.ts';
import type { ShrinkSearch } from './search.ts';

/**
 * Checkers of safety properties. Their violations cannot be undone, so the run may end right after one. The
 * other checkers examine the final state, which needs time to settle.
 */
const SAFETY_CHECKERS: readonly (CheckerName | 'protocol' | 'assertion')[] = [
  'protocol',
  'assertion',
  'clients',
  'register',
  'one-outcome',
  'unique-versions',
  'no-fabricated-value',
  'quorum-arithmetic',
  'detector-accuracy',
  'echo',
  'unique-ids',
  'lin-kv',
  'kafka',
  'txn-list-append',
  'txn-rw-register',
];

function isSafetyViolation({ checker }: ShrinkSearch): boolean {
  return SAFETY_CHECKERS.some((name) => name === checker);
}

/** Ends the run as early as possible. Unless the failure violates safety, the final heal moves too. */
export function endEarlier(search: ShrinkSearch): void {
  if (search.best.startup?.endsWithClients === true)
    return void search.keepIfFails(removeHealing(search.best));
  if (isSafetyViolation(search)) {
    search.keepIfFails(removeHealing(search.best));
    const scenario = search.best;
    minimizeNumber(scenario.endTick, 1, (tick) => search.keepIfFails(endAt(scenario, tick)));
    return;
  }
  const scenario = search.best;
  const { heal } = scenario;
  if (heal === undefined) return;
  // The final heal must come after the last fault. Its distance from the end of the run is preserved.
  const faultActs = scenario.acts.filter(
    ({ kind }) => kind !== 'heal' && kind !== 'request' && kind !== 'call',
  );
  const minTick = faultActs.reduce((latestTick, { at }) => Math.max(latestTick, at), 0) + 1;
  minimizeNumber(heal.at, minTick, (tick) => search.keepIfFails(healAt(scenario, tick)));
}

/** Ends each fault earlier. */
export function shortenFaults(search: ShrinkSearch): void {
  for (const [start, end] of groupActs(search.best)) {
    if (start === undefined || end === undefined) continue;
    let currentEnd = end;
    minimizeNumber(end.at, start.at + 1, (endTick) => {
      const earlierEnd = { ...currentEnd, at: endTick };
      if (!search.keepIfFails(changeActs(search.best, (act) => (act === currentEnd ? earlierEnd : act))))
        return false;
      currentEnd = earlierEnd;
      return true;
    });
  }
}

/** Shortens the gaps between acts. Only applies to safety violations, which need no time to settle. */
export function closeGaps(search: ShrinkSearch): void {
  if (!isSafetyViolation(search)) return;
  // There the gaps are those between faults and the clients' requests, which no tick of the scenario moves.
  if (search.best.startup?.endsWithClients === true) return;
  const ticks = listTicks(search.best);
  // Go from the last gap to the first, so that the ticks before each gap are still unchanged.
  for (let index = ticks.length - 1; index > 0; index -= 1) {
    const gapStart = ticks[index - 1] ?? 0;
    const gapEnd = ticks[index] ?? 0;
    const scenario = search.best;
    minimizeNumber(gapEnd - gapStart, 1, (gap) =>
      search.keepIfFails(moveEarlier(scenario, gapStart, gapEnd - gapStart - gap)),
    );
  }
}

/** Returns the distinct ticks at which something is scheduled, including the start and the end, ascending. */
function listTicks({ acts, endTick, workload }: Scenario): readonly number[] {
  const ticks = [0, ...acts.map(({ at }) => at), ...(workload === undefined ? [] : [workload.startTick])];
  return [...new Set([...ticks, endTick])].sort((a, b) => a - b);
}

/** Moves everything in the scenario, including tick 0, later by `delayTicks`. */
export function delayScenario(scenario: Scenario, delayTicks: number): Scenario {
  return moveEarlier(scenario, Number.NEGATIVE_INFINITY, -delayTicks);
}

/** Moves everything that is scheduled after `afterTick` earlier by `shiftTicks`. */
function moveEarlier(scenario: Scenario, afterTick: number, shiftTicks: number): Scenario {
  const moveTick = (tick: number): number => (tick > afterTick ? tick - shiftTicks : tick);
  const { hosts, workload, heal, endTick } = scenario;
  return {
    ...changeActs(scenario, (act) => moveAct(act, moveTick)),
    hosts: hosts.map((host) => ({ ...host, startTick: moveTick(host.startTick) })),
    workload: workload === undefined ? undefined : { ...workload, startTick: moveTick(workload.startTick) },
    heal: heal === undefined ? undefined : { ...heal, at: moveTick(heal.at) },
    endTick: moveTick(endTick),
  };
}

/** A packet fault identifies its packet by the send tick, which has to move along with the act. */
function moveAct(act: Act, moveTick: (tick: number) => number): Act {
  if (act.kind !== 'install-fault' || act.linkFault.kind !== 'packet') return withTick(act, moveTick(act.at));
  return {
    ...act,
    at: moveTick(act.at),
    linkFault: { ...act.linkFault, sentAt: moveTick(act.linkFault.sentAt) },
  };
}

function removeHealing(scenario: Scenario): Scenario {
  const otherGroups = groupActs(scenario).filter((group) => !isHealing(group));
  return {
    ...scenario,
    acts: scenario.acts.filter((act) => otherGroups.some((group) => group.includes(act))),
    heal: undefined,
  };
}

/** Truncates the scenario at `tick`, dropping everything that would start later. */
function endAt(scenario: Scenario, tick: number): Scenario {
  const { acts, workload, heal } = scenario;
  const hasHealing = heal !== undefined && heal.at < tick;
  const earlier = { ...scenario, acts: acts.filter(({ at }) => at < tick) };
  const isWorkloadLate = workload !== undefined && workload.startTick >= tick;
  return {
    ...((isWorkloadLate && removeWorkload(earlier)) || earlier),
    heal: hasHealing
      ? { at: heal.at, convergeTicks: Math.min(heal.convergeTicks, tick - heal.at) }
      : undefined,
    endTick: tick,
  };
}

/** Moves the final heal to `tick`, and the end of the run by the same amount. */
function healAt(scenario: Scenario, tick: number): Scenario {
  const { heal, endTick } = scenario;
  if (heal === undefined) return scenario;
  const shiftTicks = heal.at - tick;
  const acts = scenario.acts.filter(({ kind, at }) => kind !== 'request' || at < endTick - shiftTicks);
  const shiftedScenario = changeActs({ ...scenario, acts }, (act) => {
    if (act.kind === 'heal' && act.at === heal.at) return { ...act, at: tick };
    // The clients' final reads keep their distance from the final heal.
    return act.kind === 'call' && act.at > tick ? { ...act, at: Math.max(tick, act.at - shiftTicks) } : act;
  });
  return { ...shiftedScenario, heal: { ...heal, at: tick }, endTick: endTick - shiftTicks };
}
