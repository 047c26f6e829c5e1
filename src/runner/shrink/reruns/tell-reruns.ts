/** Says what reruns of a failure have shown: which crashes it needs, and which lost change. */

import type { TraceWitness } from '../../../check/trace/witness.ts';
import type { Act, CrashAtAct } from '../../../sim/scenario/act.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import type { Observation } from '../../explain/observe-run.ts';
import { endsSetUp } from '../../explain/steps/describe-fault.ts';
import type { Stop } from '../../explain/steps/line.ts';
import { chooseCrashes } from '../../explain/trail/choose-crashes.ts';
import { type Crash, isLost } from '../../explain/trail/file-calls.ts';
import { findCall } from '../../explain/trail/follow-files.ts';
import { formatPeriod, isStop, joinPeriods, listPeriods, type Period } from '../../explain/trail/periods.ts';
import { tellFault } from '../../explain/trail/tell-fault.ts';
import { createWording } from '../../run/create-wording.ts';
import { groupActs, sortActs } from '../act-groups.ts';
import { listFaults } from '../crash-points.ts';
import { findCrash, Reruns } from './find-cures.ts';

export interface Proof {
  readonly lines: readonly string[];
  /** The power failure of the cures. */
  readonly crash: Crash | undefined;
  /** The first call whose change has to survive. */
  readonly stop: Stop | undefined;
}

/** Returns undefined if no crash bears on the failure. */
export function beginReruns(
  run: Observation,
  checker: string,
  witness: TraceWitness,
  mayRun: () => boolean,
): Reruns | undefined {
  const stops = listPeriods(run).filter(isStop);
  if (witness.isOfBaseline || !run.scenario.heal || !stops.some((stop) => findFault(run, stop)))
    return undefined;
  const reruns = new Reruns(run, checker, witness, mayRun);
  const suspect =
    chooseCrashes(run, checker, witness).at(-1)?.period ??
    stops.find(({ from }) => from.tick >= (witness.events[0]?.tick ?? 0));
  reruns.cutLaterFaults((suspect && findFault(run, suspect)?.[0]?.at) ?? 0);
  return reruns;
}

export function tellReruns(reruns: Reruns): Proof {
  const cures = reruns.findCures();
  const { run } = reruns;
  const wording = createWording(run.scenario);
  const { time } = wording;
  const periods = joinPeriods(listPeriods(run)).filter((period) => findFault(run, period));
  // To name what a crash has lost would blame it, so only that of a cure has its losses.
  const tell = (period: Period): string =>
    `${time(period.from.tick)}: ${period.from.tick === cures[0]?.tick ? tellFault(run, period, 0).text : formatPeriod(period, wording)}`;
  const crash = cures[0] && findCrash(run, cures[0]);
  // A crash between a write and its loss may be needed too, such as the kill that has kept a process from syncing.
  const write = crash?.calls.find(
    (call) =>
      isLost(call) &&
      [call.event.path, call.damage?.path].includes(crash.paths[0]) &&
      !(cures[0]?.isOfNames && call.event.kind === 'write'),
  )?.event;
  const lastFault = reruns.needsCrash ? listFaults(run.scenario).at(-1) : undefined;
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
  const hasLoss =
    reruns.needsCrash && run.disks.some((one) => one.kind === 'power-failure' && one.dropped.length > 0);
  const doubt = reruns.doubtfulTick
    ? `a rerun that keeps changes lost at ${time(reruns.doubtfulTick)} does not fail, but its later crashes come at other points, so it proves nothing`
    : hasLoss &&
      !reruns.isOutOfBudget &&
      'no lost change was shown to matter: no rerun that kept some has passed';
  const lines = [
    !reruns.needsCrash && 'the run also fails if it ends before its first crash',
    ...needed.map((period) => `the failure needs the fault at ${tell(period)}`),
    isOfPoint &&
      'the failure does not occur if the last crash comes at an ordinary moment instead of its point',
    ...(cures.length > 0 ? cures.map(({ text }) => text) : [doubt]),
    reruns.isOutOfBudget && 'the reruns timed out; raise --time',
  ];
  const call = write && !('isMapped' in write && write.isMapped) ? findCall(write) : undefined;
  const stop =
    write &&
    call &&
    ({ host: write.host, tick: write.tick, call, role: 'change that has to survive' } as const);
  return { lines: lines.flatMap((line) => line || []), crash, stop };
}

/** Returns the acts of the fault with which a period begins. A process that ends by itself has none. */
function findFault(
  { scenario, events }: Observation,
  { halt, from, condition }: Period,
): readonly Act[] | undefined {
  const tick = from.tick - (events.find(endsSetUp)?.tick ?? 0);
  return groupActs(scenario).find(([act]) =>
    halt
      ? act?.kind === 'crash-at' && act.at === halt.actTick
      : act?.at === tick &&
        condition !== 'leading' &&
        !['request', 'burst', 'heal', 'crash-at'].includes(act.kind),
  );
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
