/** What follows a crash at a point. A start that mishandles its files often loses nothing yet, until the power fails again. */

import type { Key } from '../../../base/model/ids.ts';
import type { CrashPoint } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { CrashStage } from '../generator.ts';
import { isDangerous, isWrite } from '../tried-points.ts';

const MAX_TEARS = 3;
const MAX_READS = 16;
/** Among so many writes, `keepWriting` changes a key that is older than the last crash. */
const WRITES_PER_CHANGE = 48;

/**
 * Cuts the power again after one write, which a start may have appended behind a torn record. Returns false if none
 * comes in time, or a compaction repairs the file first.
 */
export function* restartAfterTear(stage: CrashStage, tear: CrashPoint): Ticks<boolean> {
  const { context, nemesis, crashPoints, hosts, lastTick } = stage;
  const [keys, tearTick] = [context.listDoubtfulKeys(), context.tick];
  const listCallsSince = (tick: number): readonly CrashPoint[] =>
    crashPoints.listPassedSince(tick).filter(({ file }) => file === tear.file);
  // Until the file is written again, a truncation is the start's own repair.
  yield* context.wait(
    lastTick,
    () => !crashPoints.isRecovering || listCallsSince(tearTick + 1).some(isWrite),
  );
  const writeTick = context.tick - 1;
  yield* context.wait(lastTick, () => !crashPoints.isRecovering);
  yield* readOnceUp(stage, keys);
  if (context.tick >= lastTick) return false;
  nemesis.inject({ kind: 'crash', loses: 'all' }, hosts, context.tick + 1);
  return tear.crashCount >= MAX_TEARS || !listCallsSince(writeTick).some(isDangerous);
}

/** A recovery may leave its repair unsynced, but drop the journal from which it came. */
export function* cutPowerAfterRecovery(stage: CrashStage): Ticks {
  const { context, nemesis, crashPoints, hosts, lastTick, stopped } = stage;
  const { length } = nemesis.outages;
  yield* context.wait(lastTick, () => hosts.every((host) => nemesis.isUp(host)));
  if (context.tick >= lastTick || stopped.size > 0 || nemesis.outages.length > length) return;
  if (hosts.some((host) => crashPoints.hasUnsyncedData(host)))
    nemesis.inject({ kind: 'crash', loses: 'contents' }, hosts, context.tick + 1);
}

/** A start may let old values beat new ones. Only another start shows that, and a compaction before it would hide it. */
export function* restartAfterChanges(stage: CrashStage): Ticks {
  const { context, nemesis, crashPoints, hosts, lastTick, stopped } = stage;
  const [{ length }, lastCount] = [nemesis.outages, context.writtenKeys.length + WRITES_PER_CHANGE];
  const isDue = (): boolean =>
    stopped.size === 0 && crashPoints.stopping.length === 0 && nemesis.outages.length === length;
  yield* context.wait(lastTick, () => !isDue() || context.writtenKeys.length > lastCount);
  if (context.tick < lastTick && isDue()) nemesis.inject({ kind: 'kill' }, hosts, context.tick + 1);
}

/** A start may serve half of a value, or one that is not synced. The next crash would wipe that out unseen. */
export function* readOnceUp(stage: CrashStage, keys: readonly Key[]): Ticks {
  const { context, nemesis, client, hosts, lastTick } = stage;
  stage.holdsWrites = true;
  yield* context.wait(lastTick, () => hosts.every((host) => nemesis.isUp(host)));
  let requests = [...new Set(client.canSend ? keys.slice(-MAX_READS) : [])].map((key) => {
    const request = client.nextRequest;
    client.read(context.lastWrite?.host ?? 0, key);
    return request;
  });
  yield* context.wait(Math.min(lastTick, context.tick + context.stepTicks), () => {
    requests = requests.filter((request) => context.findOutcome(request) === undefined);
    return requests.length === 0;
  });
  stage.holdsWrites = false;
}
