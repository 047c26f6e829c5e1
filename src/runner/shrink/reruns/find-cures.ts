/**
 * Proves which lost change a failure depends on. A run repeats, so this ends it after the last fault that the failure
 * needs, and then lets one file survive one power failure. A rerun can take another course, and so pass by luck. It
 * therefore counts only if all crashes keep their points, and the latest power failure is tried first.
 */

import { catchError } from '../../../base/lib/attempt.ts';
import { joinWithAnd } from '../../../base/lib/words.ts';
import { groupBy } from '../../../check/collections.ts';
import type { TraceWitness } from '../../../check/trace/witness.ts';
import { DEFAULT_RECOVERY_TICKS } from '../../../sim/scenario/rounds/failover.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import {
  type DroppedFile,
  formatDroppedFile,
  isRuntimeFile,
  type Rescue,
} from '../../../sim/trace/disk-event.ts';
import { sanitize } from '../../../sim/trace/format/name.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import { type Observation, watchRun } from '../../explain/observe-run.ts';
import { type Crash, examineCrash, type FileCall, isLost } from '../../explain/trail/file-calls.ts';
import { listPeriods } from '../../explain/trail/periods.ts';
import { createWording } from '../../run/create-wording.ts';
import type { JudgedRow } from '../../run/judge.ts';
import { playRun, type RunRecord } from '../../run/judge-run.ts';
import { runUntilFailure } from '../../run/run-until-failure.ts';
import { CRASH_KINDS, findLastNeededFault } from '../crash-points.ts';
import { ddmin, minimizeNumber } from '../ddmin.ts';

/** The same loss on each host that has it, since one fix changes all hosts. */
export type Loss = readonly (DroppedFile & { readonly host: number })[];

export interface Cure extends Rescue {
  readonly files: Loss;
  readonly text: string;
}

/** A failing run uses all its time for recovery. So the search for its last fault allows less, and its result is confirmed. */
const MAX_RECOVERY_FAILOVERS = 8;
const MAX_POWER_FAILURES = 12;
/** Up to so many files are each tried alone, which finds every cure. Of more, one smallest set is found. */
const MAX_SINGLE_FILES = 4;

export class Reruns {
  /** The shortest beginning of the run that is known to fail in the same way. */
  run: Observation;
  needsCrash = true;
  /** The latest power failure at which a rescue has passed, but with other crashes afterwards. */
  doubtfulTick: number | undefined;
  isOutOfBudget = false;
  #isCut = false;
  readonly #checker: string;
  readonly #witness: TraceWitness;
  readonly #mayRun: () => boolean;

  /** @param mayRun is asked before each run */
  constructor(run: Observation, checker: string, witness: TraceWitness, mayRun: () => boolean) {
    [this.run, this.#checker, this.#witness, this.#mayRun] = [run, checker, witness, mayRun];
  }

  /** Whether a rerun shows that the check holds. An error, another failure and the end of the budget show nothing. */
  passes(scenario: Scenario): boolean {
    return this.#holds(this.#rerun(() => playRun(scenario)));
  }

  #holds(run: RunRecord | undefined): boolean {
    const own = listRows(run).filter(({ checker }) => checker === this.#checker);
    return own.length > 0 && own.every(({ verdict, vacuous }) => verdict === 'holds' && !vacuous);
  }

  #failsAlike(run: RunRecord | undefined): boolean {
    const toHost = (node = 1): number => hostNumber(node, this.run.scenario.hosts.length);
    const { kind, cause, node, lostCount, events } = this.#witness;
    // Another write may be lost to another bug, and servers may die for several reasons in one run. Of the hosts that
    // stay down, a witness names only the first, so one that names a later host shows that this one has started.
    return listRows(run).some(
      ({ checker, witness }) =>
        checker === this.#checker &&
        witness?.kind === kind &&
        (!lostCount || witness.events[0]?.tick === events[0]?.tick) &&
        (checker === 'no-panic' ? `${witness.cause}` === `${cause}` : toHost(witness.node) <= toHost(node)),
    );
  }

  /** @param suspectTick when the harm was probably done, as the scenario counts */
  cutLaterFaults(suspectTick: number): void {
    const { scenario } = this.run;
    if (!scenario.acts.some(({ kind }) => CRASH_KINDS.includes(kind))) return;
    const recoveryTicks = Math.min(
      scenario.recoveryTicks ?? DEFAULT_RECOVERY_TICKS,
      MAX_RECOVERY_FAILOVERS * (scenario.roundLimits?.failoverTicks ?? Infinity),
    );
    let shortest = scenario;
    const fails = (candidate: Scenario): boolean => {
      const hasFailed = this.#failsAlike(this.#rerun(() => playRun({ ...candidate, recoveryTicks })));
      if (hasFailed) shortest = candidate;
      return hasFailed;
    };
    const fault = findLastNeededFault(scenario, fails, suspectTick);
    const run = shortest === scenario ? this.run : this.#rerun(() => watchRun(shortest));
    if (run && !this.isOutOfBudget && this.#failsAlike(run))
      [this.run, this.needsCrash, this.#isCut] = [run, fault !== undefined, run !== this.run];
  }

  /** Returns the cures at the latest power failure that has any. One that only finishes the last writes yields to others. */
  findCures(): readonly Cure[] {
    const failures = this.run.disks
      .filter((event) => event.kind === 'power-failure')
      .flatMap(({ tick, host, dropped }) => dropped.map((file) => ({ ...file, tick, host })))
      .filter(({ path }) => this.needsCrash && !isRuntimeFile(path));
    for (const [tick, files] of [...groupBy(failures, (file) => file.tick)]
      .slice(-MAX_POWER_FAILURES)
      .reverse()) {
      const cures = this.#findCuresAt(tick, joinHosts(files));
      const fixable = cures.filter((cure) => !isUnfinished(this.run, cure));
      if (cures.length > 0) return fixable.length > 0 ? fixable : cures;
    }
    return [];
  }

  #findCuresAt(tick: number, losses: readonly Loss[]): readonly Cure[] {
    // One run clears a power failure that has nothing to do with the failure.
    const all = losses.length > 1 ? this.#rescue(tick, losses) : undefined;
    if (all === 'fails') return [];
    const name = this.#findCuringName(tick, losses);
    // To keep a file is to keep the changes of names before its own, which may be the whole cure.
    const written = losses
      .filter((loss) => loss.some(({ byteCount }) => byteCount > 0))
      .filter((loss) => !name || getRank(loss) < getRank(name.files));
    const alone = written.length <= MAX_SINGLE_FILES ? written.map((loss) => this.#rescue(tick, [loss])) : [];
    const cures = [name, ...alone].filter((cure) => typeof cure === 'object');
    if (cures.length > 0 || typeof all !== 'object') return cures;
    let fewest = all;
    ddmin(losses, (some) => {
      const cure = some.length > 0 && this.#rescue(tick, some);
      if (typeof cure === 'object') fewest = cure;
      return typeof cure === 'object';
    });
    return this.isOutOfBudget ? [] : [fewest];
  }

  /** Names and sizes survive in their order, so only the first whose rescue helps is a cure. */
  #findCuringName(tick: number, losses: readonly Loss[]): Cure | undefined {
    const names = losses.filter(getRank).sort((a, b) => getRank(a) - getRank(b));
    let first: Cure | undefined;
    const cures = (index: number): boolean => {
      const cure = this.#rescue(
        tick,
        [(names[index] ?? []).map((file) => ({ ...file, byteCount: 0 }))],
        true,
      );
      if (typeof cure === 'object') first = cure;
      return typeof cure === 'object';
    };
    if (names.length > 0 && cures(names.length - 1)) minimizeNumber(names.length - 1, 0, cures);
    return this.isOutOfBudget ? undefined : first;
  }

  /** Returns undefined if the rerun shows nothing, or if the budget allows none. */
  #rescue(tick: number, losses: readonly Loss[], isOfNames = false): Cure | 'fails' | undefined {
    const { scenario } = this.run;
    const rescue = { tick, files: losses.flat(), isOfNames };
    const rerun = this.#rerun(() =>
      watchRun(scenario, ({ kind }) => kind === 'crash-point-reached', { rescue }),
    );
    if (rerun === undefined) return undefined;
    if (this.#failsAlike(rerun)) return 'fails';
    const rows = listRows(rerun);
    const hadPassed = listRows(this.run).flatMap(({ checker, verdict }) =>
      verdict === 'holds' ? checker : [],
    );
    const isCured =
      this.#holds(rerun) &&
      rows.every(({ checker, verdict }) => verdict !== 'broken' || !hadPassed.includes(checker));
    const hasDiverged = listPoints(rerun) !== listPoints(this.run);
    if (isCured && hasDiverged) this.doubtfulTick ??= tick;
    if (!isCured || hasDiverged) return undefined;
    const { names, time } = createWording(scenario);
    const subject = `${this.#isCut ? 'without the later faults, ' : ''}${rows.every(({ met }) => met) ? 'the run' : this.#checker}`;
    const where = `the power failure of ${names([...new Set(rescue.files.map(({ host }) => host))])} at ${time(tick)}`;
    const what = joinWithAnd(losses.flatMap((loss) => loss.slice(0, 1).map(formatDroppedFile)));
    const earlier = losses.some((loss) => getRank(loss) > 1) ? ', with the earlier changes of names' : '';
    return { ...rescue, text: sanitize(`${subject} passes if this survives ${where}: ${what}${earlier}`) };
  }

  /** An error in a rerun must not cost the report of the run itself. */
  #rerun<Run>(play: () => Run): Run | undefined {
    let run: Run | undefined;
    this.isOutOfBudget ||= !this.#mayRun();
    if (!this.isOutOfBudget) catchError(TracerError, () => runUntilFailure(() => (run = play())));
    return run;
  }
}

export function findCrash(run: Observation, { tick, files: [file] }: Cure): Crash | undefined {
  const period = listPeriods(run).find(
    ({ condition, from, hosts }) => condition === 'crashed' && from.tick === tick && hosts[0] === file?.host,
  );
  return period && file && examineCrash(run, file.host, period, [file.path]);
}

/** Whether the host has stopped amid its writes to the file, and has lost no older one. A sync could not have come sooner. */
function isUnfinished(run: Observation, cure: Cure): boolean {
  const { calls = [], paths = [], period } = findCrash(run, cure) ?? {};
  const first = calls.findIndex((call) => isLost(call) && paths.includes(call.event.path));
  const isOfLastWrites = ({ event }: FileCall): boolean =>
    event.kind === 'write' && paths.includes(event.path) && event.tick === calls.at(-1)?.event.tick;
  return period?.halt?.call === 'write' && first >= 0 && calls.slice(first).every(isOfLastWrites);
}

function getRank(loss: Loss): number {
  return Math.max(...loss.map(({ undoneRank = 0 }) => undoneRank));
}

function listRows(run: RunRecord | undefined): readonly JudgedRow[] {
  return !run || run.outcome instanceof Error ? [] : run.outcome.judged.rows;
}

function listPoints({ events }: Observation): string {
  const stops = events.filter((event) => event.kind === 'crash-point-reached');
  return [...new Set(stops.map(({ actTick, point }) => `${actTick} ${point}`))].join('\n');
}

/** The same file may have other numbers in its path on each host. */
function joinHosts(files: Loss): readonly Loss[] {
  const mask = (path: string): string => path.replaceAll(/\d+/g, '#');
  const alike = groupBy(files, ({ host, path }) => `${host} ${mask(path)}`);
  return [
    ...groupBy(
      files,
      (file) => `${alike.get(`${file.host} ${mask(file.path)}`)?.indexOf(file)} ${mask(file.path)}`,
    ).values(),
  ];
}
