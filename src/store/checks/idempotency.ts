import { formatCount } from '../../base/lib/words.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import { isRetry, type StoreRequest, type StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

const APPLIED_TWICE = 'a write was applied twice';

export interface IdempotencyOptions {
  /** How long the store must remember a write, also of a key that was deleted since. */
  readonly memoryTicks: number;
}

/**
 * Checks that an acknowledged write, sent again under its idempotency key, is neither applied again nor
 * refused. The reply may be `unknown` or `unavailable`. A first attempt that arrives after its retry must not be
 * applied if that retry is applied too, or refused.
 */
export function checkIdempotency(trace: StoreTrace, { memoryTicks }: IdempotencyOptions): Judgement {
  const repeats = [...trace.repeats.values()].filter(
    (repeat) => getLastTick(repeat, trace) - (repeat.original.requested[0]?.event.tick ?? 0) < memoryTicks,
  );
  const seen = formatCount(repeats.length, 'repeated write');
  for (const repeat of repeats) {
    const kind = (isRetry(repeat) ? findInRepeat : findInLateAttempt)(repeat, repeat.original);
    if (kind === undefined) continue;
    const why = `operation ${repeat.id} repeats operation ${repeat.original.id}: ${kind}`;
    const events = [repeat.original, repeat].flatMap(listRequestAndReply);
    return { verdict: broken({ kind, why, events }), seen };
  }
  const isTested = repeats.some(isAcknowledged);
  return { verdict: isTested ? holds : vacuous('no repeated write was acknowledged'), seen };
}

function getLastTick({ replied }: StoreRequest, { lastTick }: StoreTrace): number {
  return replied[0]?.event.tick ?? lastTick;
}

function findInRepeat(repeat: StoreRequest, original: StoreRequest): string | undefined {
  const isStored = repeat.replicaResults.some(({ note }) => note.success && note.verb !== 'read');
  if (isStored || haveTwoVersions(repeat, original)) return APPLIED_TWICE;
  return isRefused(repeat) ? 'an acknowledged write was refused' : undefined;
}

/** The two may have run at once, so a replica may store a proposal of either that is never chosen. */
function findInLateAttempt(attempt: StoreRequest, retry: StoreRequest): string | undefined {
  if (!isAcknowledged(attempt)) return undefined;
  if (isRefused(retry)) return 'a refused write was applied';
  return isAcknowledged(retry) && haveTwoVersions(attempt, retry) ? APPLIED_TWICE : undefined;
}

/** A write that a later one of its batch has replaced reaches no replica, and shows only by its new version. */
function haveTwoVersions(a: StoreRequest, b: StoreRequest): boolean {
  const [first, second] = [a, b].map(({ decided }) => decided[0]?.note.version);
  return first !== undefined && second !== undefined && compareVersions(first, second) !== 0;
}

function isAcknowledged({ replied }: StoreRequest): boolean {
  return replied[0]?.event.outcome.kind === 'ok';
}

function isRefused({ replied }: StoreRequest): boolean {
  const outcome = replied[0]?.event.outcome;
  return outcome?.kind === 'failed' && outcome.reason !== 'unavailable';
}
