/** A start that leaves a torn record in its log loses nothing yet. Only the next start misses what was appended behind it. */

import type { Key } from '../../../base/model/ids.ts';
import type { CrashPoint } from '../../scenario/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { Stage } from '../generator.ts';
import { getFile, isDangerous } from '../tried-points.ts';

const MAX_TEARS = 3;
const MAX_READS = 16;

/** Cuts the power again after one write. The point stays untried if none comes in time, or a compaction repairs the file first. */
export function* restartAfterTear(stage: Stage, hosts: readonly number[], lastTick: number): Ticks {
  const { context, nemesis, crashPoints } = stage;
  const [tear, tearTick] = [crashPoints.lastHitPoint, context.tick];
  const keys = context.listDoubtfulKeys().slice(-MAX_READS);
  const listCallsSince = (tick: number): readonly CrashPoint[] =>
    crashPoints.listPassedSince(tick).filter((point) => getFile(point) === getFile(tear));
  // Until the file is written again, a truncation is the start's own repair.
  yield* context.wait(
    lastTick,
    () => !crashPoints.isRecovering || listCallsSince(tearTick + 1).some(isWrite),
  );
  const writeTick = context.tick - 1;
  yield* context.wait(lastTick, () => !crashPoints.isRecovering);
  yield* readKeys(stage, keys, Math.min(lastTick, context.tick + context.stepTicks));
  const isLate = context.tick >= lastTick;
  const isCompacted = listCallsSince(writeTick).some(isDangerous);
  if (isLate || (isCompacted && tear.crashCount < MAX_TEARS)) tear.tried = [];
  if (!isLate) nemesis.inject({ kind: 'crash', loses: 'all' }, hosts, context.tick + 1);
}

function isWrite({ name }: CrashPoint): boolean {
  return name.startsWith('write ');
}

/** A start may serve half of a value, which the next crash would wipe out unseen. */
function* readKeys({ context, client, crashPoints }: Stage, keys: readonly Key[], until: number): Ticks {
  let requests = [...new Set(client.canSend ? keys : [])].map((key) => {
    const request = client.nextRequest;
    client.read(context.lastWrite?.host ?? 0, key);
    return request;
  });
  crashPoints.holdsWrites = true;
  yield* context.wait(until, () => {
    requests = requests.filter((request) => context.findOutcome(request) === undefined);
    return requests.length === 0;
  });
  crashPoints.holdsWrites = false;
}
