import { formatCount } from '../../base/lib/words.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

export interface IdempotencyOptions {
  /** How long the store must remember a write, also of a key that was deleted since. */
  readonly memoryTicks: number;
}

/**
 * Checks that an acknowledged write, sent again under its idempotency key, is neither applied again nor
 * refused. The reply may be `unknown` or `unavailable`.
 */
export function checkIdempotency(trace: StoreTrace, { memoryTicks }: IdempotencyOptions): Judgement {
  const repeats = [...trace.repeats.values()].filter(
    (repeat) => getLastTick(repeat, trace) - (repeat.original.requested[0]?.event.tick ?? 0) < memoryTicks,
  );
  const seen = formatCount(repeats.length, 'repeated write');
  for (const repeat of repeats) {
    const kind = findViolation(repeat, repeat.original);
    if (kind === undefined) continue;
    const why = `operation ${repeat.id} repeats operation ${repeat.original.id}: ${kind}`;
    const events = [repeat.original, repeat].flatMap(listRequestAndReply);
    return { verdict: broken({ kind, why, events }), seen };
  }
  const isTested = repeats.some(({ replied }) => replied[0]?.event.outcome.kind === 'ok');
  return { verdict: isTested ? holds : vacuous('no repeated write was acknowledged'), seen };
}

function getLastTick({ replied }: StoreRequest, { lastTick }: StoreTrace): number {
  return replied[0]?.event.tick ?? lastTick;
}

function findViolation(
  { replicaResults, replied, decided }: StoreRequest,
  original: StoreRequest,
): string | undefined {
  // A write that a later one of its batch has replaced reaches no replica, and shows only by its new version.
  const [version, firstVersion] = [decided[0]?.note.version, original.decided[0]?.note.version];
  const hasNewVersion =
    version !== undefined && firstVersion !== undefined && compareVersions(version, firstVersion) !== 0;
  if (hasNewVersion || replicaResults.some(({ note }) => note.success && note.verb !== 'read'))
    return 'a write was applied twice';
  const outcome = replied[0]?.event.outcome;
  const isRefused = outcome?.kind === 'failed' && outcome.reason !== 'unavailable';
  return isRefused ? 'an acknowledged write was refused' : undefined;
}
