/** The requests that drive a store to its crash points, and show what each crash has lost. */

import { rotate } from '../../../base/lib/order.ts';
import { NEVER } from '../../../base/lib/ratio.ts';
import type { Key } from '../../../base/model/ids.ts';
import type { Round } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { CrashStage, Stage } from '../generator.ts';
import { needsOtherLoad } from '../tried-points.ts';
import { awaitWrite } from './outages.ts';

const BATCH_SIZE = 4;
const OLD_READS = 16;

/**
 * Three writes of four go to hot keys, since many stores compact only when most of their records are dead. Others need
 * many keys, so the third and fifth runs have no hot keys if a rename, unlink or truncation is left.
 *
 * Each crash retires the keys so far, so that no later write hides a loss. Only a few are changed on both sides of it.
 */
export function* keepWriting({ context, client, nemesis, stopped }: CrashStage): Ticks {
  const { attempt = 0, crashPoints = [] } = context.limits.scripts?.row ?? {};
  const hasHotKeys = attempt < 2 || attempt % 2 === 1 || !needsOtherLoad(crashPoints);
  let [hotKeys, oldKeys, lastingKeys]: [readonly Key[], Key[], Key[]] = [[], [], []];
  let [isServed, outageCount] = [true, 0];
  for (let turn = 0; ; turn += 1) {
    if (stopped.size > 0 || outageCount < nemesis.outages.length) [hotKeys, oldKeys] = [[], []];
    outageCount = nemesis.outages.length;
    const running = context.limits.targets.filter((target) => !stopped.has(target));
    const host = (isServed && context.soleWriter) || (rotate(running, turn)[0] ?? 0);
    const [since, ackCount] = [context.writeCount, context.writtenKeys.length];
    if (isServed && turn % 8 === 0) oldKeys.push(...client.writeChangeable());
    if (turn % 8 === 2) for (const key of oldKeys.splice(0)) client.change(key, host);
    if (isServed && turn % 8 === 4) lastingKeys.push(...client.writeChangeable());
    if (isServed && turn % 8 === 6)
      for (const key of lastingKeys.splice(0, lastingKeys.length - 2)) client.change(key, host);
    if (isServed) for (const key of hotKeys) client.write(host, key);
    const newKeys = client.writeMany(host, isServed || stopped.size > 0 ? BATCH_SIZE - hotKeys.length : 1);
    if (hasHotKeys && client.mayOverwrite && hotKeys.length === 0) hotKeys = newKeys.slice(1);
    yield;
    const last = Math.max(since, context.writeCount - 1);
    yield* context.wait(context.tick + context.stepTicks, () => context.hasWritten(last));
    // A slow store acknowledges an earlier batch meanwhile.
    isServed = context.writtenKeys.length > ackCount;
  }
}

/** A follower's loss shows only while it leads. It usually wins the election if it is up to date, and all others restart. */
export function* readUnderLeader(stage: Stage, round: Round, favoured: readonly number[]): Ticks {
  const { context, nemesis, client } = stage;
  const after = (ticks: number): number => Math.min(round.until, context.tick + ticks);
  const awaitLeader = (): Ticks => awaitWrite(stage, after(context.limits.failoverTicks), () => favoured);
  yield* awaitLeader();
  yield* context.wait(after(context.stepTicks));
  const others = nemesis.listMembers().filter((host) => !favoured.includes(host));
  nemesis.inject({ kind: round.kind }, others, after(context.stepTicks));
  yield* awaitLeader();
  for (let count = 0; count < OLD_READS; count += 1) client.readRecent(favoured[0] ?? 0, Infinity);
  yield* context.wait(after(context.stepTicks));
}

/** For a workload that allows no extra client. While hosts wait for a timer, bursts are the only load, whatever its stated pace. */
export function* keepBursting({ context, nemesis }: Stage): Ticks {
  const { busy, scripts } = context.limits;
  const rare = scripts?.row?.rare;
  while (busy?.hasBursts || (rare && !rare.action)) {
    const reads = busy?.variesReads && { reads: NEVER };
    nemesis.log.add({ kind: 'burst', at: context.tick, operations: 2 * BATCH_SIZE, ...reads });
    yield* context.wait(context.tick + context.stepTicks);
  }
}
