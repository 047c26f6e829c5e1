/**
 * Ends the hosts at each step of their work on files, in the order of `chooseNextCrash`, and writes between two crashes.
 * The same script goes on with the points that an earlier run has left.
 */

import { must } from '../../../base/lib/assert.ts';
import { hashText } from '../../../base/lib/hash.ts';
import type { CrashPoint, Round } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import { type CrashStage, type FaultGenerator, LONG, type Stage } from '../generator.ts';
import { type Candidate, chooseNextCrash, countMisses, type NextCrash } from '../next-crash.ts';
import { isTearable, isTried, isWrite, listOpenForms } from '../tried-points.ts';
import { readUnderLeader } from './crash-requests.ts';
import { DOWN_TICKS, PointCrasher, SHORT_STEP_TICKS } from './point-crasher.ts';

/** Small stores often compact their logs after a hundred entries. After so many writes without any news, the script ends. */
const PATIENT_WRITES = 128;
/** A first run has about this many writes. If they do not bring a known point back, it depends on a timer or on chance. */
const MAX_IDLE_WRITES = 512;
const WRITES_PER_FAILOVER = 64;
const LAG_WRITES = 64;
const CATCH_UP_STEPS = 3;
const MAX_FAILOVERS = 30;
const MAX_SPORADIC_PASSES = 3;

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
  const { context, crashPoints } = stage;
  // A point that comes only once may come with the first writes.
  yield* context.wait(round.at, () => crashPoints.isContinued && crashPoints.hasBegun);
  const crasher = new PointCrasher(stage, round);
  const search = new CrashPointSearch(crasher, round);
  yield* crasher.accompany(search.play(), () => context.limits.hasDefaultPace && search.needsWrites());
}

/** The misses of a point count anew for each form, and when another way leads to it. */
function toMissKey({ name, way, tried }: Omit<Candidate, 'misses'>): string {
  return `${way} ${tried} ${name}`;
}

class CrashPointSearch {
  readonly #stage: CrashStage;
  readonly #round: Round;
  readonly #crasher: PointCrasher;
  readonly #misses = new Map<string, number>();
  readonly #lastTick: number;
  readonly #lastWrite: number;
  #lastNews = { news: '', writeCount: 0 };

  constructor(crasher: PointCrasher, round: Round) {
    const { stage } = crasher;
    const { context } = stage;
    [this.#crasher, this.#stage, this.#round, this.#lastTick] = [crasher, stage, round, stage.lastTick];
    // A request costs more in a cluster, and other seeds draw the points that a mixed round leaves.
    const share = round.isMixed && context.limits.servers.length > 1 ? 0.5 : 1;
    this.#lastWrite = context.writeCount + share * WRITES_PER_FAILOVER * must(round.failovers, 'a length');
  }

  /** A point must come once before it is awaited, so the count of idle writes starts over with each new point. */
  needsWrites(): boolean {
    const { context, crashPoints, holdsWrites, stopped } = this.#stage;
    const news = `${this.#crasher.crashCount} ${crashPoints.passes.size}`;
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
    for (let before = -1; this.#hasTime && (before < this.#crasher.crashCount || crashPoints.isContinued);) {
      before = this.#crasher.crashCount;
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
    this.#crasher.acceptWeak(({ name, hasStoppedAll }) => {
      const counts = [...(crashPoints.passes.get(name)?.counts.values() ?? [])];
      return !hasStoppedAll || counts.every((count) => count <= 1);
    });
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
    if (hosts.length === 0 && (this.#crasher.crashCount > 0 || crashPoints.isContinued)) return [];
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
    for (let since = context.tick; this.#hasTime && context.tick < since + context.limits.failoverTicks;) {
      const open = points.filter(({ crashCount }) => crashCount === 0).map(({ name }) => name);
      if (open.length === 0) break;
      if (yield* this.#crasher.try(open, form)) since = context.tick;
    }
    if (this.#crasher.crashCount > 0 && context.soleWriter)
      yield* readUnderLeader(this.#stage, { ...this.#round, until: this.#lastTick }, lagging);
    this.#stage.holdsWrites = false;
  }

  *#tryPoints(): Ticks {
    const { context, crashPoints } = this.#stage;
    const countNews = (): number => this.#crasher.crashCount + crashPoints.passes.size;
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
        : this.#crasher.try(next.names, next.form);
      if (isRecovering && !isHit) continue;
      for (const aim of next.aims) this.#misses.set(toMissKey(aim), aim.misses + countMisses(aim, isHit));
    }
  }

  #listCandidates(): readonly Candidate[] {
    const { context, crashPoints } = this.#stage;
    const findWay = (point: CrashPoint): Candidate['way'] => {
      const { firstTick = Infinity } = crashPoints.passes.get(point.name) ?? {};
      if (point.isOfShutdown) return 'shutdown';
      if (point.isOfRecovery) return 'crash';
      if (firstTick === Infinity && point.passes <= MAX_SPORADIC_PASSES && !this.#crasher.isWeak(point))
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
      isHit = yield* this.#crasher.try(next?.names ?? [], next?.form ?? 'kill');
    crashPoints.hasShutDown ||= isHit || crashPoints.stopping.length === 0;
    crashPoints.stopping = [];
    if (!isHit) nemesis.inject({ kind: this.#round.kind, loses: 'all' }, numbers, context.tick + DOWN_TICKS);
    return isHit;
  }
}
