/** Says what reruns of a failure have shown: which crashes it needs, and which lost change. */

import { joinWithAnd } from '../../../base/lib/words.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { Stop, StoryLine } from '../../../runner/explain/steps/line.ts';
import { createWording } from '../../../runner/run/create-wording.ts';
import { sortActs } from '../../../runner/shrink/act-groups.ts';
import { listFaults } from '../../../runner/shrink/crash-points.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import type { Act, CrashAtAct } from '../../../sim/acts/act.ts';
import type { Observation } from '../explain/observe-run.ts';
import { type Crash, isLost } from '../explain/trail/file-calls.ts';
import { findCall } from '../explain/trail/follow-files.ts';
import { formatPeriod, isStop, joinPeriods, listPeriods, type Period } from '../explain/trail/periods.ts';
import { tellFault } from '../explain/trail/tell-fault.ts';
import { findFault } from './cut-run.ts';
import { findCrash, Reruns, SHIFT_TICKS } from './find-cures.ts';

export interface Proof {
  readonly lines: readonly string[];
  /** The power failure of the cures. */
  readonly crash: Crash | undefined;
  /** The first call whose change has to survive. */
  readonly stop: Stop | undefined;
  /** The steps with the faults that the failure needs. */
  readonly stepNumbers: readonly number[];
}

/** Returns undefined if no crash bears on the failure. */
export function beginReruns(
  run: Observation,
  checker: string,
  witness: TraceWitness,
  mayRun: () => boolean,
): Reruns | undefined {
  const hasCrash = listPeriods(run).some((period) => isStop(period) && findFault(run, period));
  return hasCrash && run.scenario.heal && !witness.isOfBaseline
    ? new Reruns(run, checker, witness, mayRun)
    : undefined;
}

/** @param steps a fault among these is named by its number */
export function tellReruns(reruns: Reruns, steps: readonly StoryLine[] = []): Proof {
  const cures = reruns.findCures();
  const { run } = reruns;
  const wording = createWording(run.scenario);
  const { time } = wording;
  const periods = joinPeriods(listPeriods(run)).filter((period) => findFault(run, period));
  // To name what a crash has lost would blame it, so only that of a cure has its losses.
  const tell = (period: Period): string =>
    `at ${time(period.from.tick)}: ${period.from.tick === cures[0]?.tick ? tellFault(run, period, 0).text : formatPeriod(period, wording)}`;
  const findStep = ({ from }: Period): number =>
    1 + steps.findIndex(({ isFault, eventIndex }) => isFault && eventIndex === from.eventIndex);
  const crash = cures[0] && findCrash(run, cures[0]);
  // A crash between a write and its loss may be needed too, such as the kill that has kept a process from syncing.
  const write = crash?.calls.find(
    (call) =>
      isLost(call) &&
      [call.event.path, call.damage?.path].includes(crash.paths[0]) &&
      !(cures[0]?.isOfNames && call.event.kind === 'write'),
  )?.event;
  const lastFault = listFaults(run.scenario).at(-1);
  const isLast = (period: Period): boolean =>
    findFault(run, period)?.some((act) => lastFault?.includes(act)) === true;
  // A run that ends sooner also has fewer writes, so only a run of the same length shows that a fault is needed.
  const isNeeded = (period: Period): boolean =>
    reruns.passes({
      ...run.scenario,
      acts: run.scenario.acts.filter((act) => !findFault(run, period)?.includes(act)),
    });
  const fromTick = write?.tick ?? cures[0]?.tick ?? Infinity;
  const needed = periods
    .filter((period) => isLast(period) || (isStop(period) && period.from.tick >= fromTick))
    .filter((period) => period.from.tick === cures[0]?.tick || isNeeded(period));
  const [last] = lastFault ?? [];
  const isOfPoint =
    last?.kind === 'crash-at' && needed.some(isLast) && reruns.passes(withoutPoint(run.scenario, last));
  // A cure names its own power failure.
  const numbers = needed
    .filter(({ from }) => from.tick !== cures[0]?.tick)
    .map(findStep)
    .filter(Boolean);
  const hasEarlier =
    cures.length === 0 && steps.slice(0, Math.min(...numbers) - 1).some(({ isFault }) => isFault);
  const lines = [
    ...(cures.length > 0 ? cures.map(({ text }) => text) : [tellDoubt(reruns)]),
    numbers.length > 0 &&
      `the failure needs the ${numbers.length > 1 ? 'faults of steps' : 'fault of step'} ${joinWithAnd(numbers.map(String))}${hasEarlier ? ', and may need earlier ones' : ''}`,
    ...needed.map((period) => !findStep(period) && `the failure needs the fault ${tell(period)}`),
    isOfPoint &&
      'the failure does not occur if the last crash comes at an ordinary moment instead of its point',
    reruns.isOutOfBudget && 'the reruns timed out; raise --time',
  ];
  const call = write && !('isMapped' in write && write.isMapped) ? findCall(write) : undefined;
  const stop =
    write &&
    call &&
    ({ host: write.host, tick: write.tick, call, role: 'change that has to survive' } as const);
  return { lines: lines.flatMap((line) => line || []), crash, stop, stepNumbers: needed.map(findStep) };
}

function tellDoubt({ run, doubt, isOutOfBudget }: Reruns): string | false {
  const hasLoss = run.disks.some((one) => one.kind === 'power-failure' && one.dropped.length > 0);
  if (doubt === undefined)
    return (
      hasLoss && !isOutOfBudget && 'no lost change was shown to matter: no rerun that kept some has passed'
    );
  const delayed = `one that only delays a later crash by ${SHIFT_TICKS} ms`;
  const reason = {
    points: 'its later crashes come at other points',
    timing: `neither does ${delayed}`,
    undecided: `${delayed} does not show the failure either`,
  }[doubt.kind];
  return `a rerun that keeps changes lost at ${createWording(run.scenario).time(doubt.tick)} does not fail, but ${reason}, so it proves nothing`;
}

/** Lets the hosts go down just before the heal instead. */
function withoutPoint(scenario: Scenario, act: CrashAtAct): Scenario {
  const { effect: kind, number, hosts, unsynced } = act;
  const plain: Act = {
    kind,
    at: (scenario.heal?.at ?? scenario.endTick) - 1,
    number,
    hosts,
    ...(unsynced && { unsynced }),
  };
  return { ...scenario, acts: sortActs(scenario.acts.map((other) => (other === act ? plain : other))) };
}
