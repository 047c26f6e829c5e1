/**
 * Crashes around work that no load brings about: an operator's action, or a slow timer. The first run for an action lists
 * its points, repeats it while a peer is down, and then restarts both hosts. Each later run brings the work about again
 * for each crash. A store that has just restarted may put the work off, so a missed point is tried again after growing pauses.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { RECOVERY_FAILOVERS, type RoundLimits } from '../../plan/rounds/limits.ts';
import type { CrashPoint, RareWork, Round, Step } from '../../plan/rounds/scripts.ts';
import type { Context, Ticks } from '../context.ts';
import type { Plan, Stage } from '../generator.ts';
import { createRanking } from '../next-crash.ts';
import { getPause, isDangerous, listOpenForms } from '../tried-points.ts';
import { PointCrasher } from './point-crasher.ts';

const WRITES_BEFORE_WORK = 16;
/** The others get this long to elect a leader, before an action runs without a host. */
const AWAY_FAILOVERS = 2;
/** A run has time for so many crashes at points, and waits for them for about this long in all. */
const [MAX_CRASHES, MAX_WAIT_TICKS] = [12, 1_800_000];

/** A timer may have jitter, and an action may be slower on a store with more data. */
function extendWait(ticks: number, { failoverTicks }: RoundLimits): number {
  return Math.ceil(1.25 * ticks + failoverTicks / 2);
}

function findLongestWait(points: readonly CrashPoint[]): number {
  return Math.max(...points.map(({ waitTicks = 0 }) => waitTicks));
}

function hasActionEnded({ events }: Context, phase: 'succeeded' | 'failed'): boolean {
  return events.some(
    (event) => event.kind === 'noted' && event.note.kind === 'action' && event.note.phase === phase,
  );
}

/** Returns the other members of a host's service, unless that is spared. */
function listPeers(host: number, { groups }: RoundLimits): readonly number[] {
  return groups.find(({ members }) => members.includes(host))?.members.filter((peer) => peer !== host) ?? [];
}

export function planRareWork(
  { kind, action, ticks }: RareWork,
  { limits, recoveryTicks, crashPoints = [] }: Plan,
): Step {
  const { keepsMajority, exposed, failoverTicks } = limits;
  const open = crashPoints.flatMap((point) =>
    listOpenForms(point, kind)
      .slice(0, 2)
      .map(() => point),
  );
  const waits = open
    .filter((point) => getPause(point, limits) <= recoveryTicks)
    .slice(0, MAX_CRASHES)
    .map((point) => getPause(point, limits) + extendWait(point.waitTicks ?? 0, limits));
  // Only a run after a miss pays for pauses. All those of one point take less than twice the longest.
  const retryTicks = open.some(({ missCount }) => missCount) ? 2 * recoveryTicks : 0;
  const waitTicks = Math.min(
    MAX_WAIT_TICKS,
    waits.reduce((sum, wait) => sum + wait, retryTicks),
  );
  const restFailovers = (waits.length + 2) * (keepsMajority ? RECOVERY_FAILOVERS + 1 : 1.5);
  const isListing = action !== undefined && crashPoints.length === 0;
  const hasOutage = isListing && listPeers(action.host, limits).length > 0;
  const outageFailovers =
    AWAY_FAILOVERS + recoveryTicks / failoverTicks + (keepsMajority ? 2 : 1) * (RECOVERY_FAILOVERS + 1);
  const workTicks = (isListing ? 2 : 1) * extendWait(ticks, limits);
  const victim = action && exposed.includes(action.host) ? action.host : 'leader';
  return {
    kind,
    target: isListing || keepsMajority ? victim : 'all',
    form: 'plain',
    play: 'rare-work',
    failovers: (workTicks + waitTicks) / failoverTicks + restFailovers + (hasOutage ? outageFailovers : 0),
    isSlow: true,
  };
}

export function* playRareWork(stage: Stage, round: Round): Ticks {
  yield* stage.context.wait(round.at);
  const crasher = new PointCrasher(stage, round);
  const search = new RareWorkSearch(crasher, round);
  yield* crasher.accompany(search.play(), () => search.needsWrites);
}

class RareWorkSearch {
  needsWrites = false;
  readonly #crasher: PointCrasher;
  readonly #round: Round;
  readonly #work: RareWork;
  readonly #recoveryTicks: number;
  /** Where the action has last succeeded. */
  #host: number;

  constructor(crasher: PointCrasher, round: Round) {
    [this.#crasher, this.#round] = [crasher, round];
    this.#work = must(crasher.stage.context.limits.scripts?.row?.rare, 'rare work');
    this.#recoveryTicks = must(crasher.stage.context.scenario.recoveryTicks, 'a time for recovery');
    this.#host = this.#work.action?.host ?? 0;
  }

  /** The work is first done whole, since the first snapshot has no predecessor to destroy. */
  *play(): Ticks {
    const { context, nemesis, crashPoints, hosts, lastTick } = this.#crasher.stage;
    const restart = (downTicks: number, victims = hosts): void =>
      void nemesis.inject({ kind: this.#round.kind, loses: 'all' }, victims, context.tick + downTicks);
    yield* this.#workWhole();
    // Another action could repair what the restart has spoiled, so none follows.
    if (!crashPoints.isContinued && this.#work.action) {
      yield* this.#workWhole();
      const workers = this.#round.target === 'leader' ? hosts : [this.#host];
      const peers = yield* this.#workWithoutPeer();
      // The action may have repaired what the peer had replayed at its first start, so it restarts too.
      for (const victims of context.limits.keepsMajority ? [workers, peers] : [[...workers, ...peers]]) {
        yield* context.wait(lastTick, () => nemesis.permit(this.#round, victims).length === victims.length);
        restart(context.stepTicks, victims);
      }
      return;
    }
    // These writes may go to a file whose new name is not synced.
    yield* this.#write();
    restart(1);
    yield* this.#tryPoints();
    yield* context.wait(lastTick, () => hosts.every((host) => nemesis.isUp(host)));
    restart(1);
  }

  *#workWhole(): Ticks {
    const { context, crashPoints, lastTick } = this.#crasher.stage;
    yield* this.#write();
    const [known, startTick] = [new Set(crashPoints.points.keys()), context.tick];
    const peers = [this.#host, ...listPeers(this.#host, context.limits)].sort((a, b) => a - b);
    const hasFailed = (): boolean => hasActionEnded(context, 'failed');
    // Only a leader may accept the action, and each seed may elect another.
    for (const host of rotate(peers, peers.indexOf(this.#host))) {
      const until = Math.min(lastTick, context.tick + extendWait(this.#work.ticks, context.limits));
      this.#startAction(host);
      yield;
      yield* context.wait(until, hasFailed);
      if (hasFailed()) continue;
      this.#host = host;
      // No later run could reach what only the first action does, such as creating a folder. But a store may also
      // put off a second compaction, so what can destroy data stays listed.
      const repeated = crashPoints.listPassedSince(startTick);
      for (const point of crashPoints.isContinued ? [] : crashPoints.listRarePoints())
        if (!repeated.includes(point) && !isDangerous(point)) crashPoints.dropRarePoint(point);
      break;
    }
    for (const [name, { firstTick }] of crashPoints.isContinued ? [] : crashPoints.passes)
      if (!known.has(name)) must(crashPoints.points.get(name), 'a point').waitTicks = firstTick - startTick;
  }

  /** Keeps a peer away until the action has ended, and lets it catch up. Returns the peer, if one may fail. */
  *#workWithoutPeer(): Ticks<readonly number[]> {
    const { context, nemesis, lastTick } = this.#crasher.stage;
    const { limits } = context;
    const others = listPeers(this.#host, limits);
    if (others.length === 0) return [];
    // Without its leader, a store that elects no other could not do the action at all.
    const leader = context.findLeader([this.#host, ...others]);
    const peer = others.findLast((host) => host !== leader) ?? leader;
    const startTick = context.tick + AWAY_FAILOVERS * limits.failoverTicks;
    const deadline = startTick + this.#recoveryTicks;
    context.lacksActionInOutage = true;
    const outage = nemesis.inject({ kind: this.#round.kind, loses: 'all' }, [peer], deadline);
    if (!outage) return [];
    yield* context.wait(startTick);
    for (const host of [this.#host, ...others.filter((other) => other !== peer)]) {
      this.#startAction(host);
      yield;
      yield* context.wait(
        deadline - 1,
        () => hasActionEnded(context, 'succeeded') || hasActionEnded(context, 'failed'),
      );
      context.lacksActionInOutage = !hasActionEnded(context, 'succeeded');
      if (!hasActionEnded(context, 'failed')) break;
    }
    // What the action has set off may still be on its way to the peer.
    yield* context.wait(Math.min(deadline, context.tick + limits.failoverTicks));
    nemesis.end(outage);
    yield* context.wait(Math.min(lastTick, context.tick + RECOVERY_FAILOVERS * limits.failoverTicks + 1));
    return [peer];
  }

  *#tryPoints(): Ticks {
    const { stage } = this.#crasher;
    const { context, crashPoints, lastTick } = stage;
    const [{ kind }, { limits }] = [this.#round, context];
    for (;;) {
      yield* this.#write();
      const points = crashPoints.listRarePoints();
      const rank = createRanking(points);
      const open = points.filter(
        (point) =>
          listOpenForms(point, kind).length > 0 &&
          getPause(point, limits) <= this.#recoveryTicks &&
          context.tick + getPause(point, limits) + extendWait(point.waitTicks ?? 0, limits) < lastTick,
      );
      const compare = (a: CrashPoint, b: CrashPoint): number =>
        getPause(a, limits) - getPause(b, limits) || rank(a) - rank(b);
      const [first] = open.toSorted(compare);
      const [form] = first ? listOpenForms(first, kind) : [];
      if (!first || !form) return;
      const aims = open.filter((one) => compare(one, first) === 0 && listOpenForms(one, kind)[0] === form);
      // A timer could fire unseen during a pause.
      if (this.#work.action) yield* context.wait(context.tick + getPause(first, limits));
      this.#startAction();
      const names = aims.map(({ name }) => name);
      const isHit = yield* this.#crasher.try(names, form, extendWait(findLongestWait(aims), limits));
      // Where only one host may fail, another may do the work, such as the leader to which it is forwarded.
      const [worker] = names.flatMap((name) => crashPoints.lastHosts.get(name) ?? []);
      if (!isHit && worker && !stage.hosts.includes(worker)) stage.hosts = [worker];
      else for (const aim of isHit ? [] : aims) aim.missCount = (aim.missCount ?? 0) + 1;
      this.#crasher.acceptWeak(() => true);
    }
  }

  /** It begins in the next tick, when a crash is already waiting for its point. */
  #startAction(host = this.#host): void {
    const { context, nemesis } = this.#crasher.stage;
    const { action } = this.#work;
    if (action === undefined) return;
    const hosts = { kind: 'numbers', numbers: [host] } as const;
    nemesis.log.add({ kind: 'action', name: action.name, at: context.tick + 1, hosts });
  }

  /** Gives the hosts something to lose, and waits until they may fail again. */
  *#write(): Ticks {
    const { context, nemesis, client, crashPoints, hosts, lastTick } = this.#crasher.stage;
    const { hasDefaultPace, failoverTicks } = context.limits;
    // While the hosts wait for a timer, the scenario's own load is all but off.
    this.needsWrites = hasDefaultPace || !this.#work.action;
    const lastCount =
      context.writtenKeys.length + (this.needsWrites && client.canSend ? WRITES_BEFORE_WORK : 0);
    const deadline = Math.min(lastTick, context.tick + (RECOVERY_FAILOVERS + 1) * failoverTicks);
    yield;
    yield* context.wait(deadline, () => !crashPoints.isRecovering && context.writtenKeys.length >= lastCount);
    this.needsWrites = false;
    yield* context.wait(deadline, () => nemesis.permit(this.#round, hosts).length > 0);
  }
}
