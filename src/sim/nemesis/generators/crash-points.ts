/**
 * Ends the hosts at each step of their work on files, in the order of `chooseNextCrash`, and writes between two crashes.
 * The same script goes on with the points that an earlier run has left.
 */

import { must } from '../../../base/lib/assert.ts';
import { hashText } from '../../../base/lib/hash.ts';
import type { CrashPoint, Round } from '../../scenario/rounds/scripts.ts';
import type { CrashForm } from '../../trace/crash-form.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Ticks } from '../context.ts';
import { type CrashStage, type FaultGenerator, LONG, type Stage } from '../generator.ts';
import { type Candidate, chooseNextCrash, countMisses, type NextCrash, testRarity } from '../next-crash.ts';
import { isTearable, isTried, isWrite, listOpenForms } from '../tried-points.ts';
import { cutPowerAfterRecovery, readOnceUp, restartAfterChanges, restartAfterTear } from './after-crash.ts';
import { keepBursting, keepWriting, readUnderLeader } from './crash-requests.ts';

/** Small stores often compact their logs after a hundred entries. After so many writes without any news, the script ends. */
const PATIENT_WRITES = 128;
/** A first run has about this many writes. If they do not bring a known point back, it depends on a timer or on chance. */
const MAX_IDLE_WRITES = 512;
const WRITES_PER_FAILOVER = 64;
const DOWN_TICKS = 4;
const SHORT_STEP_TICKS = 16;
const LAG_WRITES = 64;
const CATCH_UP_STEPS = 3;
const MAX_FAILOVERS = 30;
const MAX_SPORADIC_PASSES = 3;
const CRASHES_PER_LAG = 4;

/** Where a majority must stay up, it ends one host at a time. */
export function atEachCrashPoint(kind: 'kill' | 'crash'): FaultGenerator {
  return ({ limits, baseline, crashPoints }) => {
    const step = {
      kind,
      target: limits.keepsMajority ? 'leader' : 'all',
      form: 'plain',
      play: 'crash-points',
    } as const;
    if (crashPoints === undefined)
      return baseline.writesFiles === false ? [] : [{ ...step, failovers: 2 * LONG, rest: 1 }];
    const open = crashPoints.flatMap((point) => listOpenForms(point, kind).slice(0, 2));
    // Small records need hundreds of writes to cross the end of a block.
    const spareFailovers = open.includes('torn') ? 10 : 4;
    return [
      {
        ...step,
        failovers: Math.min(MAX_FAILOVERS, spareFailovers + 2 * open.length),
        ...(limits.busy && { isSlow: true }),
      },
    ];
  };
}

export function* playCrashPoints(stage: Stage, round: Round): Ticks {
  const { context, nemesis, client, crashPoints } = stage;
  // A point that comes only once may come with the first writes.
  yield* context.wait(round.at, () => crashPoints.isContinued && crashPoints.hasBegun);
  const [hosts, lastTick] = [
    nemesis.choose(round.target),
    round.until - 2 * (context.stepTicks + DOWN_TICKS),
  ];
  const own: CrashStage = { ...stage, hosts, lastTick, stopped: new Set(), holdsWrites: false };
  const search = new CrashPointSearch(own, round);
  const writes = client.canSend ? keepWriting(own) : keepBursting(own);
  for (const _ of search.play()) {
    search.asides = search.asides.filter((aside) => !aside.next().done);
    if (context.limits.hasDefaultPace && search.needsWrites()) writes.next();
    yield;
  }
}

function isEnd(event: RareEvent): boolean {
  return (
    event.kind === 'host-crashed' ||
    (event.kind === 'noted' && event.note.kind === 'process-killed' && event.note.signal === 'SIGKILL')
  );
}

/** The misses of a point count anew for each form, and when another way leads to it. */
function toMissKey({ name, way, tried }: Omit<Candidate, 'misses'>): string {
  return `${way} ${tried} ${name}`;
}

interface Crash {
  readonly point: CrashPoint;
  /** The forms that the disks of the stopped hosts have had. */
  readonly forms: readonly CrashForm[];
  /** Whether it has tested too little. */
  readonly isWeak: boolean;
}

class CrashPointSearch {
  /** The scripts that go on beside the search. */
  asides: Ticks[] = [];
  crashCount = 0;
  readonly #stage: CrashStage;
  readonly #round: Round;
  /** The points whose first crash has tested too little. It counts only if no second one succeeds. */
  readonly #weak = new Map<CrashPoint, Crash>();
  /** The writes that a delayed crash has failed to lose, since the next process wrote the same block. */
  readonly #survivors = new Set<CrashPoint>();
  readonly #misses = new Map<string, number>();
  readonly #lastTick: number;
  readonly #lastWrite: number;
  #lastNews = { news: '', writeCount: 0 };

  constructor(stage: CrashStage, round: Round) {
    const { context } = stage;
    [this.#stage, this.#round, this.#lastTick] = [stage, round, stage.lastTick];
    // A request costs more in a cluster, and other seeds draw the points that a mixed round leaves.
    const share = round.isMixed && context.limits.servers.length > 1 ? 0.5 : 1;
    this.#lastWrite = context.writeCount + share * WRITES_PER_FAILOVER * must(round.failovers, 'a length');
  }

  /** A point must come once before it is awaited, so the count of idle writes starts over with each new point. */
  needsWrites(): boolean {
    const { context, crashPoints, holdsWrites, stopped } = this.#stage;
    const news = `${this.crashCount} ${crashPoints.passes.size}`;
    if (news !== this.#lastNews.news) this.#lastNews = { news, writeCount: context.writeCount };
    const lastWrite = this.#lastNews.writeCount + MAX_IDLE_WRITES;
    return !holdsWrites && (context.writeCount < lastWrite || stopped.size > 0);
  }

  get #hasTime(): boolean {
    const { tick, writeCount, limits } = this.#stage.context;
    return tick < this.#lastTick && (writeCount < this.#lastWrite || !limits.hasDefaultPace);
  }

  *play(): Ticks {
    const { context, nemesis, crashPoints } = this.#stage;
    // A mixed round has too few writes for a second lag.
    if (!crashPoints.isContinued) yield* this.#round.isMixed ? this.#letHostLag() : this.#interruptCatchUp();
    if (context.limits.scripts?.row?.hasShutdowns) yield* this.#shutDown();
    yield* this.#tryPoints();
    // What is left may belong to catching up, or need more writes. A run that was made for it uses all its time.
    for (let before = -1; this.#hasTime && (before < this.crashCount || crashPoints.isContinued); ) {
      before = this.crashCount;
      const isAlone = nemesis.listMembers().length === 1;
      const needsNoWrites = (point: CrashPoint): boolean =>
        isTried(point) ||
        point.isOfShutdown ||
        (point.isOfRecovery && isAlone && point.trigger?.form !== 'torn');
      if (this.#listCandidates().every(needsNoWrites)) break;
      yield* this.#letHostLag();
      yield* this.#tryPoints();
    }
    // A crash at the first pass of a point counts if the point has not come again.
    for (const [point, crash] of this.#weak) {
      const counts = [...(crashPoints.passes.get(point.name)?.counts.values() ?? [])];
      if (!point.hasStoppedAll || counts.every((count) => count <= 1)) this.#markTried(crash);
    }
    // A second start reads what the last recovery has made of the files.
    yield* context.wait(this.#lastTick, () => !crashPoints.isRecovering);
    nemesis.inject({ kind: this.#round.kind, loses: 'all' }, this.#stage.hosts, context.tick + 1);
  }

  /** The others write meanwhile, which also shows the points that only many writes reach. */
  *#letHostLag(writeCount = LAG_WRITES): Ticks<readonly number[]> {
    const { context, nemesis, crashPoints } = this.#stage;
    const hosts =
      this.#round.target === 'all' ? nemesis.choose('all-but-leader').slice(0, 1) : this.#stage.hosts;
    const [since, until] = [
      context.writeCount,
      Math.min(this.#lastTick, context.tick + context.limits.failoverTicks),
    ];
    if (hosts.length === 0 && (this.crashCount > 0 || crashPoints.isContinued)) return [];
    const outage = nemesis.inject({ kind: this.#round.kind }, hosts, until);
    yield* context.wait(until, () => context.hasWritten(since + writeCount));
    nemesis.end(outage);
    return hosts;
  }

  /** Watches one host catch up. If that takes more than appending, the next host is interrupted at each of those steps. */
  *#interruptCatchUp(): Ticks {
    const { context, nemesis, crashPoints } = this.#stage;
    const lagTick = context.tick;
    const [host] = yield* this.#letHostLag();
    if (host === undefined || this.#round.target !== 'all') return;
    this.#stage.holdsWrites = true;
    yield* context.wait(this.#lastTick, () => nemesis.isUp(host));
    const usual = crashPoints.listPassedSince(lagTick);
    yield* context.wait(Math.min(this.#lastTick, context.tick + CATCH_UP_STEPS * context.stepTicks));
    this.#stage.holdsWrites = false;
    const points = crashPoints
      .listPassedSince(lagTick)
      .filter((point) => !usual.includes(point) && !isWrite(point) && point.call !== 'sync');
    if (points.length === 0 || !this.#hasTime) return;
    // A compaction that is due just then would repair the loss, so the seed varies the lag.
    const extraCount = (hashText('lag', context.scenario.seed) >>> 0) % (LAG_WRITES / 2);
    const lagging = yield* this.#letHostLag(LAG_WRITES + extraCount);
    this.#stage.holdsWrites = true;
    const form = this.#round.kind === 'kill' ? 'kill' : 'lost';
    for (let since = context.tick; this.#hasTime && context.tick < since + context.limits.failoverTicks; ) {
      const open = points.filter(({ crashCount }) => crashCount === 0).map(({ name }) => name);
      if (open.length === 0) break;
      if (yield* this.#try(open, form)) since = context.tick;
    }
    if (this.crashCount > 0 && context.soleWriter)
      yield* readUnderLeader(this.#stage, { ...this.#round, until: this.#lastTick }, lagging);
    this.#stage.holdsWrites = false;
  }

  *#tryPoints(): Ticks {
    const { context, crashPoints } = this.#stage;
    const countNews = (): number => this.crashCount + crashPoints.passes.size;
    let [news, since] = [-1, 0];
    while (this.#hasTime) {
      if (news !== countNews()) [news, since] = [countNews(), context.writtenKeys.length];
      if (context.writtenKeys.length > since + PATIENT_WRITES) return;
      const { isRecovering, hits } = crashPoints;
      const next = chooseNextCrash(this.#listCandidates(), {
        kind: this.#round.kind,
        seed: context.scenario.seed,
        isRecovering,
        lastHit: hits.at(-1),
      });
      if (next === undefined) {
        yield* context.wait(context.tick + SHORT_STEP_TICKS);
        continue;
      }
      const isHit = yield* next.aims[0]?.way === 'shutdown'
        ? this.#shutDown(next)
        : this.#try(next.names, next.form);
      if (isRecovering && !isHit) continue;
      for (const aim of next.aims) this.#misses.set(toMissKey(aim), aim.misses + countMisses(aim, isHit));
    }
  }

  /** Plays a crash with all that belongs to it, and returns whether the hosts came to one of the points. */
  *#try(names: readonly string[], form: CrashForm): Ticks<boolean> {
    const crash = yield* this.#crashAt(names, form);
    if (!crash) return false;
    const { point } = crash;
    let isComplete = true;
    if (form === 'delayed') isComplete = yield* this.#cutPowerBeforeSync(point);
    // A tear that has been tried is repeated only for the points of its recovery.
    else if (form === 'torn' && !isTried(point)) isComplete = yield* restartAfterTear(this.#stage, point);
    else this.asides.push((form === 'kill' ? restartAfterChanges : cutPowerAfterRecovery)(this.#stage));
    if (isComplete) this.#markTried(crash);
    return true;
  }

  #markTried(crash: Crash): void {
    const { point, forms, isWeak } = crash;
    const hasKills = this.#round.kind === 'kill' || this.#stage.context.limits.scripts?.row?.hasKills;
    if (!this.#weak.delete(point) && isWeak && point.tried.length === 0) this.#weak.set(point, crash);
    else point.tried = [...new Set([...point.tried, ...forms, ...(hasKills ? [] : (['delayed'] as const))])];
  }

  /**
   * Ends a delayed crash, and returns whether the write is lost or had been synced. The power fails just before the file is
   * synced after all, or at any point once the hosts serve. The newest write survives, unless that would keep this one too.
   * A second kill first leaves one more commit unsynced, so that the newest write overtakes a whole one.
   */
  *#cutPowerBeforeSync(write: CrashPoint): Ticks<boolean> {
    const { context, crashPoints } = this.#stage;
    const keepsNext = write.call === 'write' && write.part !== 'end' && !this.#survivors.has(write);
    const forms: CrashForm[] = keepsNext ? ['delayed', 'newest'] : ['metadata'];
    crashPoints.delayed = write;
    this.asides.push(readOnceUp(this.#stage, context.listDoubtfulKeys()));
    while (forms[0] && context.tick < this.#lastTick) {
      const others = crashPoints.isRecovering ? [] : crashPoints.points.keys();
      if (yield* this.#crashAt([`sync ${write.file}`, ...others], forms[0])) forms.shift();
    }
    crashPoints.delayed = undefined;
    const isKept = [...crashPoints.losses.values()].some(({ keepsInherited }) => keepsInherited);
    if (isKept) this.#survivors.add(write);
    return forms.length === 0 && !isKept;
  }

  #listCandidates(): readonly Candidate[] {
    const { context, crashPoints } = this.#stage;
    const findWay = (point: CrashPoint): Candidate['way'] => {
      const { firstTick = Infinity } = crashPoints.passes.get(point.name) ?? {};
      if (point.isOfShutdown) return 'shutdown';
      if (point.isOfRecovery) return 'crash';
      if (firstTick === Infinity && point.passes <= MAX_SPORADIC_PASSES && !this.#weak.has(point))
        return 'chance';
      if (isTearable(point)) return 'load';
      // All replicas get the time to pass a point for the first time.
      return firstTick + context.stepTicks <= context.tick ? 'load' : 'later';
    };
    return [...crashPoints.points.values()].map((point) => {
      const candidate = { ...point, way: findWay(point) };
      return { ...candidate, misses: this.#misses.get(toMissKey(candidate)) ?? 0 };
    });
  }

  /** Sends SIGTERM, and returns whether the hosts were ended at one of the points. They restart in any case. */
  *#shutDown(next?: NextCrash): Ticks<boolean> {
    const { context, nemesis, crashPoints } = this.#stage;
    yield* context.wait(this.#lastTick, () => crashPoints.hasBegun && !crashPoints.isRecovering);
    const numbers = nemesis.permit(this.#round, this.#stage.hosts);
    yield;
    if (numbers.length === 0 || !this.#hasTime) return false;
    const hosts = { kind: 'numbers', numbers } as const;
    nemesis.log.add({ kind: 'signal', name: 'SIGTERM', at: context.tick + 1, hosts });
    crashPoints.stopping = numbers;
    const until = Math.min(this.#lastTick, context.tick + context.limits.failoverTicks);
    let isHit = false;
    while (!isHit && context.tick < until && crashPoints.stopping.length > 0)
      isHit = yield* this.#try(next?.names ?? [], next?.form ?? 'kill');
    crashPoints.hasShutDown ||= isHit || crashPoints.stopping.length === 0;
    crashPoints.stopping = [];
    if (!isHit) nemesis.inject({ kind: this.#round.kind, loses: 'all' }, numbers, context.tick + DOWN_TICKS);
    return isHit;
  }

  /** Waits for the points during one step, and ends the hosts at the first one. */
  *#crashAt(names: readonly string[], form: CrashForm): Ticks<Crash | undefined> {
    const { context, nemesis, crashPoints, stopped } = this.#stage;
    const { tick: at, stepTicks, limits } = context;
    // Other points are due as soon as the recovery is over, and each write until then is wasted.
    const until = Math.min(at + (crashPoints.isRecovering ? SHORT_STEP_TICKS : stepTicks), this.#lastTick);
    const numbers = nemesis.permit(this.#round, this.#stage.hosts);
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
      ...{ points: [reached], until: Math.min(this.#lastTick + 1, at + LONG * limits.failoverTicks) },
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
    const { nemesis, crashPoints, hosts, stopped } = this.#stage;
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
    return testRarity([...this.#stage.crashPoints.points.values()])(point);
  }
}
