/** Shrinking passes that make a run shorter: an earlier end, shorter faults, and no idle time between acts. */
import type { Act } from '../../scenario/act.ts';
import type { CheckerName } from '../../scenario/expectation.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { changeActs, groupActs, isHealing } from './act-groups.ts';
import { minimizeNumber } from './ddmin.ts';
import type { ShrinkSearch } from './search.ts';

/**
 * Checkers whose violations are final, so that the run can end right after one. All others check the state at the end of a
 * run, which needs time to settle.
 */
const FINAL_VIOLATIONS: readonly (CheckerName | 'protocol' | 'assertion')[] = [
  'protocol',
  'assertion',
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

function isFinalViolation({ checker }: ShrinkSearch): boolean {
  return FINAL_VIOLATIONS.some((name) => name === checker);
}

/** Ends the run and all faults as early as possible. */
export function endEarlier(search: ShrinkSearch): void {
  if (isFinalViolation(search)) {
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

/** Removes gaps between acts, if the violated expectation does not depend on times. */
export function closeGaps(search: ShrinkSearch): void {
  if (!isFinalViolation(search)) return;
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

function listTicks({ acts, endTick, workload }: Scenario): readonly number[] {
  const ticks = [0, ...acts.map(({ at }) => at), ...(workload === undefined ? [] : [workload.startTick])];
  return [...new Set([...ticks, endTick])].sort((a, b) => a - b);
}

/** Moves everything after a tick to `ticks` earlier; a negative number moves it later. */
export function moveEarlier(scenario: Scenario, tick: number, ticks: number): Scenario {
  const moveTick = (at: number): number => (at > tick ? at - ticks : at);
  const { hosts, workload, heal, endTick } = scenario;
  return {
    ...changeActs(scenario, (act) => moveAct(act, moveTick)),
    hosts: hosts.map((host) => ({ ...host, startTick: moveTick(host.startTick) })),
    workload: workload === undefined ? undefined : { ...workload, startTick: moveTick(workload.startTick) },
    heal: heal === undefined ? undefined : { ...heal, at: moveTick(heal.at) },
    endTick: moveTick(endTick),
  };
}

function moveAct(act: Act, moveTick: (at: number) => number): Act {
  if (act.kind !== 'install-fault' || act.linkFault.kind !== 'packet')
    return { ...act, at: moveTick(act.at) };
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

function endAt(scenario: Scenario, tick: number): Scenario {
  const { acts, workload, heal } = scenario;
  const hasHealing = heal !== undefined && heal.at < tick;
  return {
    ...scenario,
    acts: acts.filter(({ at }) => at < tick),
    workload: workload !== undefined && workload.startTick >= tick ? undefined : workload,
    heal: hasHealing
      ? { at: heal.at, convergeTicks: Math.min(heal.convergeTicks, tick - heal.at) }
      : undefined,
    endTick: tick,
  };
}

function healAt(scenario: Scenario, tick: number): Scenario {
  const { heal, endTick } = scenario;
  if (heal === undefined) return scenario;
  const difference = heal.at - tick;
  const acts = scenario.acts.filter(({ kind, at }) => kind !== 'request' || at < endTick - difference);
  const healed = changeActs({ ...scenario, acts }, (act) => {
    if (act.kind === 'heal' && act.at === heal.at) return { ...act, at: tick };
    // The clients' final reads keep their distance from the final heal.
    return act.kind === 'call' && act.at > tick ? { ...act, at: Math.max(tick, act.at - difference) } : act;
  });
  return { ...healed, heal: { ...heal, at: tick }, endTick: endTick - difference };
}
