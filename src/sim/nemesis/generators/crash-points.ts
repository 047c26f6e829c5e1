/**
 * Ends the hosts at each step of their work on files. It waits for several points at once, the rare ones first, and
 * writes between two crashes. A point is awaited only after it has been passed, since the first snapshot has no
 * predecessor to destroy. The same script goes on with the points that an earlier run has left.
 */

import { must } from '../../../base/lib/assert.ts';
import { hashText } from '../../../base/lib/hash.ts';
import { rotate } from '../../../base/lib/order.ts';
import type { CrashForm, CrashPoint, Round } from '../../scenario/rounds/scripts.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Ticks } from '../context.ts';
import { isPlainWrite, listCrashForms, MAX_CRASH_POINTS } from '../crash-point-watch.ts';
import { type FaultGenerator, LONG, type Stage } from '../generator.ts';
import { type Crashes, keepBursting, keepWriting, readUnderLeader } from './crash-requests.ts';

/** Small stores often compact their logs after a hundred entries. After so many writes without any news, the script ends. */
const PATIENT_WRITES = 128;
/** A first run has about this many writes. If they do not bring a known point back, it depends on a timer or on chance. */
const MAX_IDLE_WRITES = 512;
const WRITES_PER_FAILOVER = 64;
/** A point is rare if another has been passed more than so many times as often. */
const RARITY = 4;
const DOWN_TICKS = 4;
const SHORT_STEP_TICKS = 16;
const LAG_WRITES = 64;
const CATCH_UP_STEPS = 3;
const MAX_FAILOVERS = 30;
/** A crash is repeated up to so many times for a point of its recovery, which may need a certain damage. */
const MAX_TRIGGERS = 3;
/** Each interrupted recovery can show new points, which must not keep those under load waiting. */
const MAX_RECOVERY_CRASHES = 2;
const MAX_SPORADIC_PASSES = 3;
const STEPS_PER_WIDENING = 3;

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
    const openCount = crashPoints.reduce(
      (count, { tried }) => count + listCrashForms(kind).length - tried.length,
      0,
    );
    return [
      {
        ...step,
        failovers: Math.min(MAX_FAILOVERS, 4 + 2 * openCount),
        ...(limits.busy && { isSlow: true }),
      },
    ];
  };
}

export function* playCrashPoints(stage: Stage, round: Round): Ticks {
  const { context, crashPoints } = stage;
  // A point that comes only once may come with the first writes.
  yield* context.wait(round.at, () => crashPoints.isContinued && crashPoints.hasBegun);
  const search = new CrashPointSearch(stage, round);
  const writes = stage.client.canSend ? keepWriting(stage, search) : keepBursting(stage);
  for (const _ of search.play()) {
    if (context.limits.hasDefaultPace && search.needsWrites()) writes.next();
    yield;
  }
}

function isEnd(event: RareEvent): boolean {
  return event.kind === 'host-crashed' || (event.kind === 'noted' && event.note.kind === 'process-killed');
}

class CrashPointSearch implements Crashes {
  readonly stopped = new Set<number>();
  crashCount = 0;
  readonly #stage: Stage;
  readonly #round: Round;
  readonly #victims: readonly number[];
  /** The forms and points that need another crash although they have had one, and those that have had a second one. */
  readonly #repeats = new Map<string, 'due' | 'done'>();
  readonly #triggerCounts = new Map<string, number>();
  readonly #lastTick: number;
  readonly #lastWrite: number;
  /** How many points are awaited at once. It grows while none comes. */
  #width = 2;
  #idleSteps = 0;
  /** Set while a host catches up, which needs no further writes. */
  #isWatching = false;
  /** How many crashes in a row have come at points of the recovery. */
  #recoveryCrashCount = 0;
  #lastNews = { news: '', writeCount: 0 };

  constructor(stage: Stage, round: Round) {
    const { context, nemesis } = stage;
    [this.#stage, this.#round, this.#victims] = [stage, round, nemesis.choose(round.target)];
    this.#lastTick = round.until - 2 * context.stepTicks - 2 * DOWN_TICKS;
    // A request costs more in a cluster, and other seeds draw the points that a mixed round leaves.
    const share = round.isMixed && context.limits.servers.length > 1 ? 0.5 : 1;
    this.#lastWrite = context.writeCount + share * WRITES_PER_FAILOVER * must(round.failovers, 'a length');
  }

  /** A point must come once before it is awaited, so the count of idle writes starts over with each new point. */
  needsWrites(): boolean {
    const { context, crashPoints } = this.#stage;
    const news = `${this.crashCount} ${crashPoints.passes.size}`;
    if (news !== this.#lastNews.news) this.#lastNews = { news, writeCount: context.writeCount };
    const lastWrite = this.#lastNews.writeCount + MAX_IDLE_WRITES;
    return !this.#isWatching && (context.writeCount < lastWrite || this.stopped.size > 0);
  }

  get #hasTime(): boolean {
    const { tick, writeCount, limits } = this.#stage.context;
    return tick < this.#lastTick && (writeCount < this.#lastWrite || !limits.hasDefaultPace);
  }

  *play(): Ticks {
    const { context, nemesis, crashPoints } = this.#stage;
    if (crashPoints.isContinued) this.#width = MAX_CRASH_POINTS >> 1;
    // A mixed round has too few writes for a second lag.
    else yield* this.#round.isMixed ? this.#letHostLag() : this.#interruptCatchUp();
    yield* this.#tryPoints();
    // What is left may belong to catching up, or need more writes. A run that was made for it uses all its time.
    for (let before = -1; this.#hasTime && (before < this.crashCount || crashPoints.isContinued); ) {
      before = this.crashCount;
      if (
        listCrashForms(this.#round.kind).every((form) =>
          this.#listOpen(form).every((point) => point.isOfRecovery && nemesis.listMembers().length === 1),
        )
      )
        break;
      yield* this.#letHostLag();
      yield* this.#tryPoints();
    }
    this.#forgetFirstPasses();
    // A second start reads what the last recovery has made of the files.
    yield* context.wait(this.#lastTick, () => !crashPoints.isRecovering);
    nemesis.inject({ kind: this.#round.kind, loses: 'all' }, this.#victims, context.tick + 1);
  }

  /** The others write meanwhile, which also shows the points that only many writes reach. */
  *#letHostLag(writeCount = LAG_WRITES): Ticks<readonly number[]> {
    const { context, nemesis, crashPoints } = this.#stage;
    const hosts = this.#round.target === 'all' ? nemesis.choose('all-but-leader').slice(0, 1) : this.#victims;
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
    this.#isWatching = true;
    yield* context.wait(this.#lastTick, () => nemesis.isUp(host));
    const usual = crashPoints.listPassedSince(lagTick);
    yield* context.wait(Math.min(this.#lastTick, context.tick + CATCH_UP_STEPS * context.stepTicks));
    this.#isWatching = false;
    const points = crashPoints
      .listPassedSince(lagTick)
      .filter((point) => !usual.includes(point) && !isPlainWrite(point));
    if (points.length === 0 || !this.#hasTime) return;
    // A compaction that is due just then would repair the loss, so the seed varies the lag.
    const extraCount = (hashText('lag', context.scenario.seed) >>> 0) % (LAG_WRITES / 2);
    const lagging = yield* this.#letHostLag(LAG_WRITES + extraCount);
    this.#isWatching = true;
    const [form = 'kill'] = listCrashForms(this.#round.kind);
    for (let since = context.tick; this.#hasTime && context.tick < since + context.limits.failoverTicks; ) {
      const open = points.filter(({ tried }) => tried.length === 0);
      if (open.length === 0) break;
      if (yield* this.#crashAt(open, form)) since = context.tick;
    }
    if (this.crashCount > 0 && context.soleWriter)
      yield* readUnderLeader(this.#stage, { ...this.#round, until: this.#lastTick }, lagging);
    this.#isWatching = false;
  }

  *#tryPoints(): Ticks {
    const { context, crashPoints } = this.#stage;
    const countNews = (): number => this.crashCount + crashPoints.passes.size;
    let [news, since] = [-1, 0];
    while (this.#hasTime) {
      if (news !== countNews()) [news, since] = [countNews(), context.writtenKeys.length];
      if (context.writtenKeys.length > since + PATIENT_WRITES) return;
      const forms = rotate(
        listCrashForms(this.#round.kind),
        this.crashCount + this.#width + context.scenario.seed,
      );
      const [form, points = []] =
        forms.map((one) => [one, this.#choosePoints(one)] as const).find(([, some]) => some.length > 0) ?? [];
      const wasRecovering = crashPoints.isRecovering;
      if (form === undefined) yield* context.wait(context.tick + SHORT_STEP_TICKS);
      else if (yield* this.#crashAt(points, form)) this.#idleSteps = 0;
      // An odd step also gives the other form its turn.
      else if (!wasRecovering && ++this.#idleSteps % STEPS_PER_WIDENING === 0)
        this.#width += 2 * Math.min(this.#width, crashPoints.points.size) + 1;
    }
  }

  /** A crash at the first pass of a point counts only if the point has not come again. */
  #forgetFirstPasses(): void {
    const { points, passes } = this.#stage.crashPoints;
    for (const point of points.values())
      if ([...(passes.get(point.name)?.counts.values() ?? [])].some((count) => count > 1))
        point.tried = point.tried.filter(
          (form) => this.#repeats.get(form + point.name) !== 'due' || !point.hasStoppedAll,
        );
  }

  /** The rare ones come first, and of those the untried ones, in an order that the seed decides. */
  #listOpen(form: CrashForm): readonly CrashPoint[] {
    const rank = ({ name }: CrashPoint): number => hashText(name, this.#stage.context.scenario.seed);
    const isRare = this.#testRarity();
    return [...this.#stage.crashPoints.points.values()]
      .filter(({ name, tried }) => !tried.includes(form) || this.#repeats.get(form + name) === 'due')
      .sort(
        (a, b) =>
          Number(isRare(b)) - Number(isRare(a)) || a.tried.length - b.tried.length || rank(a) - rank(b),
      );
  }

  #testRarity(): (point: CrashPoint) => boolean {
    const most = Math.max(...[...this.#stage.crashPoints.points.values()].map(({ passes }) => passes));
    return ({ passes }) => RARITY * passes < most;
  }

  #choosePoints(form: CrashForm): readonly CrashPoint[] {
    const { context, crashPoints } = this.#stage;
    const open = this.#listOpen(form);
    // All replicas get the time to pass a point for the first time.
    const isPassed = ({ name }: CrashPoint): boolean =>
      (crashPoints.passes.get(name)?.firstTick ?? Infinity) + context.stepTicks <= context.tick;
    const served = open.filter((point) => !point.isOfRecovery && isPassed(point));
    // Any crash may lead to a sporadic point, so the triggers wait until no new point comes.
    const isStuck = served.length === 0 || this.#idleSteps >= STEPS_PER_WIDENING;
    if (!isStuck && this.#recoveryCrashCount >= MAX_RECOVERY_CRASHES)
      return crashPoints.isRecovering ? [] : served.slice(0, this.#width);
    // Such a point may come only once, or only with what a certain crash has left behind.
    const sporadic = open.filter(
      ({ name, passes, tried, isOfRecovery }) =>
        isOfRecovery ||
        (passes <= MAX_SPORADIC_PASSES && !crashPoints.passes.has(name) && !tried.includes(form)),
    );
    const triggers = sporadic
      .filter(({ name }) => isStuck && (this.#triggerCounts.get(name) ?? 0) < MAX_TRIGGERS)
      .flatMap((point) => crashPoints.listTriggers(point));
    if (crashPoints.isRecovering)
      return [
        ...sporadic,
        ...triggers.filter(({ name, isOfRecovery }) => isOfRecovery && name !== crashPoints.lastHit),
      ];
    return [...new Set([...served.slice(0, this.#width), ...triggers, ...sporadic])];
  }

  /** Waits for the points during one step, and returns whether the hosts were ended at one of them. */
  *#crashAt(points: readonly CrashPoint[], form: CrashForm): Ticks<boolean> {
    const { context, nemesis, crashPoints } = this.#stage;
    const { tick: at, stepTicks, limits } = context;
    // Other points are due as soon as the recovery is over, and each write until then is wasted.
    const until = Math.min(at + (crashPoints.isRecovering ? SHORT_STEP_TICKS : stepTicks), this.#lastTick);
    const numbers = nemesis.permit(this.#round, this.#victims);
    // The other hosts may need a new leader before they come to a rare point. Hosts that start together need no time.
    const waitTicks = Math.min(
      !crashPoints.isRecovering && points.some(this.#testRarity()) ? limits.failoverTicks >> 1 : stepTicks,
      this.#lastTick + stepTicks - until,
    );
    const fields = { at, until, points: points.map(({ name }) => name), waitTicks, downTicks: DOWN_TICKS };
    const effect = {
      effect: form === 'kill' ? form : 'crash',
      ...(form === 'all' && { unsynced: 'lost' as const }),
    } as const;
    const [act] =
      numbers.length > 0
        ? nemesis.log.add({ kind: 'crash-at', hosts: { kind: 'numbers', numbers }, ...fields, ...effect })
        : [];
    const wasPassed = new Set(crashPoints.passes.keys());
    let name: string | undefined;
    const countStops = (): number => {
      for (const event of context.events)
        if (event.kind === 'crash-point-reached') {
          name = event.point;
          this.stopped.add(context.toHost(event.node));
        }
      return this.stopped.size;
    };
    do yield;
    while (countStops() === 0 && context.tick < until);
    const point = points.find((one) => one.name === name);
    if (act && !point) nemesis.log.idle.add(act);
    if (!act || !point) return false;
    // The saved act waits longer, since shrinking moves the point. It still ends before the heal.
    nemesis.log.replace(act, {
      ...act,
      ...{ points: [point.name], until: Math.min(this.#lastTick, at + LONG * limits.failoverTicks) },
    });
    yield* context.wait(this.#round.until, () => countStops() > 0 && context.events.some(isEnd));
    const holders = numbers.filter((host) => crashPoints.passes.get(point.name)?.counts.has(host));
    const hasStoppedAll = holders.every((host) => this.stopped.has(host));
    this.#countCrash(point, form, hasStoppedAll, wasPassed.has(point.name));
    nemesis.record(this.#round, numbers, context.tick + 1);
    this.stopped.clear();
    return true;
  }

  #countCrash(point: CrashPoint, form: CrashForm, hasStoppedAll: boolean, wasPassed: boolean): void {
    const { nemesis, crashPoints } = this.#stage;
    const key = form + point.name;
    if (point.tried.includes(form) && this.#repeats.get(key) !== 'due')
      for (const other of crashPoints.points.values())
        if (crashPoints.listTriggers(other).includes(point))
          this.#triggerCounts.set(other.name, (this.#triggerCounts.get(other.name) ?? 0) + 1);
    point.hasStoppedAll ||= hasStoppedAll;
    // A host may have been starting alone, or may have passed the point just before it was awaited.
    const mayStopAll = point.isOfRecovery
      ? nemesis.outages.at(-1)?.hosts.length !== this.#victims.length
      : this.stopped.size > 1 && this.#testRarity()(point);
    const isWeak = (!wasPassed && !point.isOfRecovery) || (!point.hasStoppedAll && mayStopAll);
    this.#repeats.set(key, isWeak && !point.tried.includes(form) ? 'due' : 'done');
    // The pass that has just been interrupted has left nothing to destroy.
    if (!wasPassed) crashPoints.passes.delete(point.name);
    point.tried = [...new Set([...point.tried, form])];
    crashPoints.lastHit = point.name;
    this.crashCount += 1;
    this.#recoveryCrashCount = point.isOfRecovery ? this.#recoveryCrashCount + 1 : 0;
  }
}
