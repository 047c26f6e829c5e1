/** Chooses the kills and power failures that bear on a failure. A run of `grade` has dozens. */

import { shows } from '../../../check/recovery/missed-write.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { listRunAccesses } from './accesses.ts';
import { findDisagreement } from './disagreement.ts';
import { type Crash, examineCrash, type FileCall, isLost } from './file-calls.ts';
import { isStop, listPeriods, type Period } from './periods.ts';
import { isRemoval, type WatchedRun } from './sighting.ts';
import { tellDeath } from './tell-death.ts';
import { listKeepers } from './tell-trail.ts';
import { findElementTrail, findTrail, locateAcknowledgement, type Trail, withoutLeftovers } from './trail.ts';

export interface ChosenCrash extends Crash {
  /** The lost calls that the failure depends on, as far as the run shows that. */
  readonly suspects: readonly FileCall[];
}

/** If nothing singles one out among more crashes than this, none is shown. */
const MAX_CRASHES = 2;
/** A removal counts as the work of a recovery for this long after a restart. */
const RECOVERY_MS = 1000;
/** A crash so soon after a removal may have kept the host from writing the value again. */
const INTERRUPTION_MS = 100;

export function chooseCrashes(
  run: WatchedRun,
  checker: string,
  witness: TraceWitness,
): readonly ChosenCrash[] {
  if (witness.isOfBaseline) return [];
  const stops = listPeriods(run).filter(isStop);
  if (stops.length === 0) return [];
  if (checker === 'recovery' || checker === 'no-panic') {
    if (witness.node === undefined)
      return listFew(
        run,
        stops.filter(({ halt }) => halt),
      );
    const host = hostNumber(witness.node, run.scenario.hosts.length);
    const { causes } = tellDeath(run, host, checker === 'no-panic' ? witness.events.at(-1) : undefined);
    return causes
      .slice(0, MAX_CRASHES)
      .map((period) => examineCrash(run, host, period))
      .map((crash) => ({ ...crash, suspects: crash.calls.filter(isLost) }));
  }
  const odd = checker === 'convergence' ? findDisagreement(run, witness) : undefined;
  if (checker === 'convergence' && odd?.miss.kind !== 'lost') return [];
  const [fromTick, toTick] = [witness.events[0]?.tick ?? 0, witness.events.at(-1)?.tick ?? 0];
  const candidates = stops.filter(
    ({ from, hosts }) => fromTick <= from.tick && from.tick <= toTick && (!odd || hosts.includes(odd.host)),
  );
  const trail = findTrail(run, witness) ?? findElementTrail(run, witness);
  // The stale reads of a cluster mostly have nothing to do with its files.
  const isOfFiles = checker !== 'register' || listTargetHosts(run.scenario).length === 1;
  const crash = trail && chooseByTrail(run, trail, candidates);
  return crash
    ? [crash]
    : listFew(
        run,
        candidates.filter(({ halt }) => halt || isOfFiles),
      );
}

/** Of the hosts that go down together, one that has stopped at a crash point stands for all. */
function listFew(run: WatchedRun, periods: readonly Period[]): readonly ChosenCrash[] {
  const distinct = periods.filter((period) => {
    const together = periods.filter(({ from }) => from.tick === period.from.tick);
    return period === (together.find(({ halt }) => halt) ?? together[0]);
  });
  return distinct.length > MAX_CRASHES
    ? []
    : distinct.flatMap((period) =>
        period.hosts.map((host) => ({ ...examineCrash(run, host, period), suspects: [] })),
      );
}

function chooseByTrail(run: WatchedRun, trail: Trail, periods: readonly Period[]): ChosenCrash | undefined {
  const { call, reply } = trail.write;
  const ack = reply && locateAcknowledgement(run, reply);
  const inFiles = withoutLeftovers(trail, ack?.eventIndex ?? Infinity)
    .sightings.filter((one) => one.kind !== 'sent')
    .filter(({ host }) => periods.some(({ hosts }) => hosts.includes(host)));
  const paths = inFiles.map(({ path }) => path);
  const examine = (
    host: number,
    period: Period | undefined,
    isSuspect: (call: FileCall) => boolean,
  ): ChosenCrash | undefined => {
    const crash = period && examineCrash(run, host, period, paths);
    return crash && { ...crash, suspects: crash.calls.filter(isLost).filter(isSuspect) };
  };
  const listStops = (host: number): readonly Period[] => periods.filter(({ hosts }) => hosts.includes(host));
  const lastServedTick = findLastServedTick(run, trail);
  const keepers = listKeepers(inFiles);
  const removal =
    inFiles.findLast((one) => isRemoval(one) && !keepers.includes(one.host)) ??
    inFiles.findLast(({ kind, tick }) => kind === 'dropped' && tick >= lastServedTick);
  if (removal) {
    const { host, tick, kind, path } = removal;
    const previous = listStops(host).findLast(({ from }) => from.tick < tick);
    const next = listStops(host).find(({ from }) => from.tick >= tick);
    const sinceRestart = tick - (previous?.to?.tick ?? -Infinity);
    const untilStop = (next?.halt?.tick ?? next?.from.tick ?? Infinity) - tick;
    const period =
      sinceRestart < Math.min(RECOVERY_MS, untilStop)
        ? previous
        : untilStop <= INTERRUPTION_MS
          ? next
          : undefined;
    const crash = examine(
      host,
      period,
      ({ event, damage }) => kind !== 'dropped' || event.path === path || damage?.path === path,
    );
    if (!keepers.includes(host) || (crash && isOvertaken(crash))) return crash;
  }
  // The value is still in its file, so the store may have lost what leads to it, such as the entry of an index.
  return [...new Set(keepers)]
    .map((host) =>
      examine(
        host,
        listStops(host).find(({ condition }) => condition === 'crashed'),
        ({ event }) => call.tick <= event.tick && event.tick <= (ack?.tick ?? 0),
      ),
    )
    .find((crash) => crash && crash.suspects.length > 0 && crash.period.from.tick >= lastServedTick);
}

/** The loss of a second copy, such as a temporary file, is harmless unless a later call has survived. */
function isOvertaken({ calls, suspects: [first] }: ChosenCrash): boolean {
  return (
    first !== undefined &&
    calls.slice(calls.indexOf(first)).some((call) => !isLost(call) && call.event.file !== first.event.file)
  );
}

/** A crash after which the value was still served has not lost it. */
function findLastServedTick(run: WatchedRun, trail: Trail): number {
  const accesses = listRunAccesses(run);
  const write = accesses.find(({ call }) => call.event === trail.write.call);
  return accesses.findLast((read) => read.key === write?.key && shows(read, write))?.call.event.tick ?? 0;
}
