/** Ends the hosts at one of the points that a script names, and records what has been tried there. */

import { must } from '../../../base/lib/assert.ts';
import { hashText } from '../../../base/lib/hash.ts';
import type { CrashForm } from '../../../sim/trace/crash-form.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { CrashPoint, Round } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import { type CrashStage, LONG, type Stage } from '../generator.ts';
import { testRarity } from '../next-crash.ts';
import { isTried } from '../tried-points.ts';
import { cutPowerAfterRecovery, readOnceUp, restartAfterChanges, restartAfterTear } from './after-crash.ts';
import { keepBursting, keepWriting } from './crash-requests.ts';

export const DOWN_TICKS = 4;
export const SHORT_STEP_TICKS = 16;
const CRASHES_PER_LAG = 4;

function isEnd(event: RareEvent): boolean {
  return (
    event.kind === 'host-crashed' ||
    (event.kind === 'noted' && event.note.kind === 'process-killed' && event.note.signal === 'SIGKILL')
  );
}

interface Crash {
  readonly point: CrashPoint;
  /** The forms that the disks of the stopped hosts have had. */
  readonly forms: readonly CrashForm[];
  /** Whether it has tested too little. */
  readonly isWeak: boolean;
}

export class PointCrasher {
  readonly stage: CrashStage;
  crashCount = 0;
  /** The scripts that go on after a crash. */
  #asides: Ticks[] = [];
  readonly #round: Round;
  /** The points whose first crash has tested too little. It counts only if no second one succeeds. */
  readonly #weak = new Map<CrashPoint, Crash>();
  /** The writes that a delayed crash has failed to lose, since the next process wrote the same block. */
  readonly #survivors = new Set<CrashPoint>();
  readonly #lastTick: number;

  constructor(stage: Stage, round: Round) {
    [this.#round, this.#lastTick] = [round, round.until - 2 * (stage.context.stepTicks + DOWN_TICKS)];
    const hosts = stage.nemesis.choose(round.target);
    this.stage = { ...stage, hosts, lastTick: this.#lastTick, stopped: new Set(), holdsWrites: false };
  }

  /** Plays a script, and beside it the writes and what follows each crash. */
  *accompany(script: Ticks, needsWrites: () => boolean): Ticks {
    const writes = (this.stage.client.canSend ? keepWriting : keepBursting)(this.stage);
    for (const _ of script) {
      this.#asides = this.#asides.filter((aside) => !aside.next().done);
      if (needsWrites()) writes.next();
      yield;
    }
  }

  /**
   * Plays a crash with all that belongs to it, and returns whether the hosts came to one of the points.
   * @param ticks how long it waits for them. By default, it waits for one step
   */
  *try(names: readonly string[], form: CrashForm, ticks?: number): Ticks<boolean> {
    const crash = yield* this.#crashAt(names, form, ticks);
    if (!crash) return false;
    const { point } = crash;
    let isComplete = true;
    if (form === 'delayed') isComplete = yield* this.#cutPowerBeforeSync(point);
    // A tear that has been tried is repeated only for the points of its recovery.
    else if (form === 'torn' && !isTried(point)) isComplete = yield* restartAfterTear(this.stage, point);
    else this.#asides.push((form === 'kill' ? restartAfterChanges : cutPowerAfterRecovery)(this.stage));
    if (isComplete) this.#markTried(crash);
    return true;
  }

  isWeak(point: CrashPoint): boolean {
    return this.#weak.has(point);
  }

  /** Lets the crashes at these points count, although they have tested too little. */
  acceptWeak(isAccepted: (point: CrashPoint) => boolean): void {
    for (const [point, crash] of this.#weak) if (isAccepted(point)) this.#markTried(crash);
  }

  #markTried(crash: Crash): void {
    const { point, forms, isWeak } = crash;
    const hasKills = this.#round.kind === 'kill' || this.stage.context.limits.scripts?.row?.hasKills;
    if (!this.#weak.delete(point) && isWeak && point.tried.length === 0) this.#weak.set(point, crash);
    else point.tried = [...new Set([...point.tried, ...forms, ...(hasKills ? [] : (['delayed'] as const))])];
  }

  /**
   * Ends a delayed crash, and returns whether the write is lost or had been synced. The power fails just before the file is
   * synced after all, or at any point once the hosts serve. The newest write survives, unless that would keep this one too.
   * A second kill first leaves one more commit unsynced, so that the newest write overtakes a whole one.
   */
  *#cutPowerBeforeSync(write: CrashPoint): Ticks<boolean> {
    const { context, crashPoints } = this.stage;
    const keepsNext = write.call === 'write' && write.part !== 'end' && !this.#survivors.has(write);
    const forms: CrashForm[] = keepsNext ? ['delayed', 'newest'] : ['metadata'];
    crashPoints.delayed = write;
    this.#asides.push(readOnceUp(this.stage, context.listDoubtfulKeys()));
    while (forms[0] && context.tick < this.#lastTick) {
      const others = crashPoints.isRecovering ? [] : crashPoints.points.keys();
      if (yield* this.#crashAt([`sync ${write.file}`, ...others], forms[0])) forms.shift();
    }
    crashPoints.delayed = undefined;
    const isKept = [...crashPoints.losses.values()].some(({ keepsInherited }) => keepsInherited);
    if (isKept) this.#survivors.add(write);
    return forms.length === 0 && !isKept;
  }

  /** Waits for the points, and ends the hosts at the first one. */
  *#crashAt(names: readonly string[], form: CrashForm, ticks?: number): Ticks<Crash | undefined> {
    const { context, nemesis, crashPoints, stopped } = this.stage;
    const { tick: at, stepTicks, limits } = context;
    // Other points are due as soon as the recovery is over, and each write until then is wasted.
    const until = Math.min(
      at + (ticks ?? (crashPoints.isRecovering ? SHORT_STEP_TICKS : stepTicks)),
      this.#lastTick,
    );
    const numbers = nemesis.permit(this.#round, this.stage.hosts);
    const points = names.flatMap((name) => crashPoints.points.get(name) ?? []);
    // The other hosts may need a new leader before they come to a rare point. Hosts that start together need no time.
    const waitTicks = Math.min(
      !crashPoints.isRecovering && points.some((point) => this.#isRare(point))
        ? limits.failoverTicks >> 1
        : stepTicks,
      this.#lastTick + stepTicks - until,
    );
    // Hosts that return alone can elect one of their own, and so spread a loss that the others would have repaired.
    const mayLag =
      numbers.length > 1 &&
      !crashPoints.delayed &&
      points[0]?.crashCount === 0 &&
      until + waitTicks + limits.failoverTicks < this.#lastTick;
    const lagTicks =
      mayLag && hashText(`${at}`, context.scenario.seed) % CRASHES_PER_LAG === 0 ? limits.failoverTicks : 0;
    // No write may still be on its way: a torn record may destroy only the next one, and after a kill the reads come first.
    const extraTicks = form === 'torn' || form === 'delayed' ? stepTicks : 0;
    const fields = {
      at,
      // The hosts run in the last tick before the next act is armed.
      until: until + 1,
      points: names,
      waitTicks,
      downTicks: DOWN_TICKS + extraTicks,
      ...(lagTicks > 0 && { lagTicks }),
    };
    const isKill = form === 'kill' || form === 'delayed';
    const effect = {
      effect: isKill ? 'kill' : 'crash',
      ...(!isKill && form !== 'drawn' && { unsynced: form }),
    } as const;
    const [act] =
      numbers.length > 0 && names.length > 0
        ? nemesis.log.add({ kind: 'crash-at', hosts: { kind: 'numbers', numbers }, ...fields, ...effect })
        : [];
    crashPoints.losses.clear();
    const wasPassed = new Set(crashPoints.passes.keys());
    let name: string | undefined;
    const countStops = (): number => {
      for (const event of context.events)
        if (event.kind === 'crash-point-reached') {
          name = event.point;
          stopped.add(context.toHost(event.node));
        }
      return stopped.size;
    };
    do yield;
    while (countStops() === 0 && context.tick < until);
    const reached = names.find((one) => one === name);
    if (act?.kind === 'crash-at' && !reached) nemesis.log.cancel(act, context.tick);
    if (!act || !reached) return undefined;
    // The saved act waits longer, since shrinking moves the point. It still ends before the heal.
    nemesis.log.replace(act, {
      ...act,
      ...{
        points: [reached],
        until: Math.min(this.#lastTick + 1, at + (ticks ?? 0) + LONG * limits.failoverTicks),
      },
    });
    yield* context.wait(this.#round.until, () => countStops() > 0 && context.events.some(isEnd));
    const point = crashPoints.delayed ?? must(crashPoints.points.get(reached), 'the awaited point');
    const losses = [...stopped].map((host) => crashPoints.losses.get(host));
    const isWeak = !crashPoints.delayed && this.#countCrash(point, form, wasPassed.has(reached));
    crashPoints.unsynced.clear();
    nemesis.record(this.#round, numbers, context.tick + extraTicks + 1);
    const others = lagTicks > 0 ? numbers.filter((host) => !stopped.has(host)) : [];
    stopped.clear();
    crashPoints.stopping = [];
    if (others.length > 0)
      yield* context.wait(nemesis.record(this.#round, others, context.tick + extraTicks + lagTicks).until);
    const forms = losses[0]?.forms.filter((one) => losses.every((loss) => loss?.forms.includes(one))) ?? [];
    return { point, forms: isKill ? [form] : forms, isWeak };
  }

  /** Returns whether the crash has tested too little. */
  #countCrash(point: CrashPoint, form: CrashForm, wasPassed: boolean): boolean {
    const { nemesis, crashPoints, hosts, stopped } = this.stage;
    const passers = crashPoints.passes.get(point.name)?.counts;
    point.hasStoppedAll ||= hosts.every((host) => stopped.has(host) || !passers?.has(host));
    // A host may have been starting alone, or may have passed the point just before it was awaited.
    const mayStopAll = point.isOfRecovery
      ? nemesis.outages.at(-1)?.hosts.length !== hosts.length
      : stopped.size > 1 && this.#isRare(point);
    // The pass that has just been interrupted has left nothing to destroy.
    if (!wasPassed) crashPoints.passes.delete(point.name);
    point.crashCount += 1;
    crashPoints.hits = [...(point.isOfRecovery ? crashPoints.hits : []), { name: point.name, form }];
    this.crashCount += 1;
    return (!wasPassed && !point.isOfRecovery && form !== 'torn') || (!point.hasStoppedAll && mayStopAll);
  }

  #isRare(point: CrashPoint): boolean {
    return testRarity([...this.stage.crashPoints.points.values()])(point);
  }
}
