/** Outages that begin at an acknowledgement, when a write has the fewest copies that it will ever have. */

import { rotate } from '../../../base/lib/order.ts';
import { isTraced } from '../../../scenario/processes.ts';
import { RECOVERY_FAILOVERS } from '../../plan/rounds/limits.ts';
import type { Round } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { Stage } from '../generator.ts';
import type { Outage } from '../nemesis.ts';
import { flood } from './requests.ts';

export type Script = (stage: Stage, round: Round) => Ticks;

/** With so many writes at once, some wait in a queue of the leader, and the log of an absent host outgrows the others. */
const CONCURRENT_WRITES = 4;
/** Enough for records of 20 bytes. */
const WRITES_PER_BLOCK = 200;

/** Plays a script once a victim has acknowledged a write. Older keys change during the fault, so the victim has stale values. */
export function onAcknowledgement(script: Script): Script {
  return function* (stage, round) {
    const { context, nemesis, client } = stage;
    yield* context.wait(round.at - 3 * context.stepTicks);
    const [oldKeys, outageCount] = [[...client.writeChangeable()], nemesis.outages.length];
    yield* context.wait(round.at - 2 * context.stepTicks);
    yield* awaitWrite(
      stage,
      round.at,
      () => chooseVictims(stage, round),
      round.target === 'one' ? 1 : CONCURRENT_WRITES,
    );
    for (const _ of script(stage, round)) {
      yield;
      if (context.hasWritten(nemesis.outages[outageCount]?.since ?? Infinity))
        for (const key of oldKeys.splice(0)) client.change(key);
    }
  };
}

/** Hits the target now, and lets it miss writes. */
export function* takeDown(
  stage: Stage,
  round: Round,
  until = stage.context.tick + round.until - round.at,
): Ticks {
  const { context, nemesis, client } = stage;
  const { since = Infinity } = begin(stage, round, chooseVictims(stage, round), until) ?? {};
  // The first victim without which the others serve falls far behind.
  client.backlog ??= flood(stage);
  for (; context.tick < until - context.stepTicks; yield)
    if (round.target !== 'all' && context.hasWritten(since)) client.backlog.next();
  if (round.target !== 'all') {
    const host = context.soleWriter ?? chooseVictims(stage, { ...round, target: 'one' })[0] ?? 0;
    for (const key of client.missedKeys) client.read(host, key);
    client.missedKeys = client.writeMany(host, CONCURRENT_WRITES);
  }
  // The ordinary clients of a silent host are waiting for their timeouts by now.
  for (const host of nemesis.absentHosts) {
    client.readRecent(host, 1);
    client.write(host);
  }
  yield* context.wait(until + 1);
}

/** Hits the target at the acknowledgement of a deletion, before the sync of a later write can cover it. */
export function* takeDownAfterDeletion(stage: Stage, round: Round): Ticks {
  const { context, client } = stage;
  yield* context.wait(round.at - 3 * context.stepTicks);
  const key = client.writeChangeable().at(-1);
  yield* context.wait(round.at - 2 * context.stepTicks);
  const request = client.nextRequest;
  if (key) client.change(key);
  yield* context.wait(round.at, () => context.findOutcome(request) === 'ok');
  yield* takeDown(stage, round);
}

/** Hits each new leader at its first acknowledgement, and brings back the old one at that moment. */
export function* isolateNewLeaders(stage: Stage, round: Round): Ticks {
  const { context, nemesis, client } = stage;
  let victim: number | undefined;
  for (let count = 0; context.tick < round.until; count += 1) {
    victim = context.findLeader(nemesis.listMembers(), victim);
    const deadline = Math.min(round.until, context.tick + RECOVERY_FAILOVERS * context.limits.failoverTicks);
    const outage = begin(stage, round, [victim], deadline);
    yield* context.wait(Math.min(deadline, context.tick + 3 * context.stepTicks));
    yield* awaitWrite(stage, deadline, () => nemesis.listMembers().filter((host) => host !== victim));
    if (outage && context.hasWritten(outage.since) && context.lastWrite?.host !== victim)
      context.takeoverCount += 1;
    client.readRecent(victim, 1);
    nemesis.end(outage);
    // Sometimes the new leader gets time to overwrite the log of the old one, whose clients still wait.
    if (count % 3 === 0) yield* context.wait(context.tick + 3 * context.stepTicks);
  }
}

/** All hosts fail. A follower goes first and the target returns last, so that of three hosts only one has the latest write. */
export function* failInTurn(stage: Stage, round: Round): Ticks {
  const { context, nemesis, client } = stage;
  const followers = nemesis.choose('all-but-leader');
  const late = round.target === 'one' ? followers.slice(0, 1) : nemesis.choose(round.target);
  const early = followers.filter((host) => !late.includes(host)).slice(0, 1);
  const others = nemesis.choose('all').filter((host) => ![...early, ...late].includes(host));
  const returnTick = context.tick + (context.limits.failoverTicks >> 1) + context.stepTicks;
  begin(stage, round, early, returnTick);
  yield* awaitWrite(stage, returnTick - context.stepTicks, () => late);
  begin(stage, round, others, returnTick);
  begin(stage, round, late, round.until);
  const key = context.lastWrite?.key;
  yield* context.wait(round.until - 2 * context.stepTicks);
  if (key) for (const host of early) client.read(host, key);
  yield* context.wait(round.until + 1);
}

/** Writes until the next append of a real program needs a new block, so that the full disk takes only a part of it. */
export function* cutWriteShort(stage: Stage, round: Round): Ticks {
  const { context, client } = stage;
  const hasBlocks = context.scenario.hosts.some(({ process }) => process && isTraced(process));
  const writes = flood(stage, WRITES_PER_BLOCK, () => Math.ceil(context.watch.fittingWrites / 2));
  const lastTick = round.until - context.limits.failoverTicks;
  for (; hasBlocks && context.tick < lastTick && context.watch.fittingWrites > 0; yield) writes.next();
  yield* takeDown(stage, round, round.until);
  // The next record is joined to the broken one, so it must have a key that is never overwritten.
  client.write();
  yield* context.wait(context.tick + (context.stepTicks >> 1));
}

/** Writes at these hosts in turn, until one of them has acknowledged a new write. */
export function* awaitWrite(
  { context, nemesis, client }: Stage,
  deadline: number,
  listHosts: () => readonly number[],
  batchSize = 1,
): Ticks {
  const [firstTick, since] = [context.tick, context.writeCount];
  for (; context.tick < deadline; yield) {
    const { soleWriter, lastWrite } = context;
    const hosts = listHosts().filter((host) => context.limits.targets.includes(host));
    const isRefused =
      hosts.length === 0 || (soleWriter !== undefined && !nemesis.absentHosts.includes(soleWriter));
    const writers = isRefused ? [soleWriter ?? lastWrite?.host ?? 0] : hosts;
    if (context.hasWritten(since) && writers.some((host) => host === lastWrite?.host)) return;
    const step = (context.tick - firstTick) / context.stepTicks;
    if (Number.isInteger(step)) client.writeMany(rotate(writers, step)[0] ?? 0, batchSize);
  }
}

function begin(
  { nemesis, client }: Stage,
  round: Round,
  hosts: readonly number[],
  until: number,
): Outage | undefined {
  const outage = nemesis.inject(round, hosts, until);
  for (const host of nemesis.absentHosts) client.writeMany(host, CONCURRENT_WRITES);
  return outage;
}

/** A generator names the hosts of the other groups by their numbers. */
function chooseVictims({ context, nemesis }: Stage, { target, isWide }: Round): readonly number[] {
  return nemesis.choose(target, isWide || target === 'all-but-leader' ? undefined : context.limits.groups[0]);
}
