import type { Answer } from './answer.ts';
import type { Attempt, AttemptResult, Connections } from './connections.ts';
import { createUnansweredError, createUnreachableError, mayBeMismatch } from './errors.ts';
import { backOff, findFailure, maxBackoffMs, RETRY_RULES, type RequestKind, tellsOutcome } from './retry.ts';
import type { RingMap } from './ring-map.ts';
import { PROBE_AFTER_MS, SilenceDetector } from './silence-detector.ts';

/** A failed attempt, with its rank from `RETRY_RULES`. */
interface RankedFailure {
  readonly result: AttemptResult;
  readonly rank: number;
}

/**
 * If a node has been silent for this long during a retryable request, the client moves on to the next node. This
 * happens at most once per node and only in the first half of the timeout, which leaves the second half for a
 * slow response.
 */
export const FAILOVER_AFTER_MS = 2 * PROBE_AFTER_MS;

export interface RetriedRequest extends Pick<Attempt, 'method' | 'path' | 'headers' | 'isUnpooled'> {
  /** JSON, or a function that returns it for each attempt. */
  readonly body: string | (() => string) | undefined;
  /** How long the node may keep it waiting, in addition to the timeout. */
  readonly waitMs?: number | undefined;
  /** Leaves a node that is only slow too. For requests that are cheap to repeat, and useless when late. */
  readonly isUrgent?: boolean | undefined;
  /** Ends the current attempt, and allows no other. */
  readonly signal?: AbortSignal | undefined;
}

/** Sends a request to one node after the other, and tells the `RingMap` which of them fail. */
export class RetryingSender {
  readonly #connections: Connections;
  readonly #ring: RingMap;
  readonly #timeoutMs: number;
  readonly #silence: SilenceDetector;

  constructor(connections: Connections, ring: RingMap, timeoutMs: number) {
    this.#connections = connections;
    this.#ring = ring;
    this.#timeoutMs = timeoutMs;
    this.#silence = new SilenceDetector(connections, Math.min(PROBE_AFTER_MS, timeoutMs / 4));
  }

  /** Tries the nodes in rotation until a response is final, `RETRY_RULES` forbids a retry, or time is up. */
  async send(
    request: RetriedRequest,
    addresses: readonly string[],
    kind: RequestKind,
    startedAt = performance.now(),
  ): Promise<Answer> {
    const rules = RETRY_RULES[kind];
    // Failing over abandons an unanswered attempt, so it is only allowed if the request may be sent twice.
    const mayFailOver = rules.unanswered.mayRepeat && addresses.length > 1;
    const { waitMs = 0, signal } = request;
    const deadline = startedAt + this.#timeoutMs + waitMs;
    const halfway = (performance.now() + deadline + waitMs) / 2;
    let headers = request.headers;
    // The failure that the caller gets if no attempt succeeds.
    let mostInformative: RankedFailure | undefined;
    // The latest attempt after which a write may have happened.
    let doubtful: AttemptResult | undefined;
    for (let attempt = 0; ; attempt += 1) {
      const address = addresses[attempt % addresses.length] ?? '';
      const isFirstRound = attempt < addresses.length;
      const isFailoverArmed = mayFailOver && isFirstRound && performance.now() < halfway;
      const result = await this.#attempt({ ...request, headers }, { address, deadline, isFailoverArmed });
      const failure = findFailure(result);
      if (failure === undefined)
        return this.#getAnswerOrThrow(tellsOutcome(result) ? result : (doubtful ?? result), addresses, kind);
      if (kind !== 'read' && (failure === 'unanswered' || failure === 'unknown')) doubtful = result;

      const { mayRepeat, rank } = rules[failure];
      if (mostInformative === undefined || outranks(rank, mostInformative))
        mostInformative = { result, rank };
      if (signal?.aborted === true) break;
      // A 503 suggests that the ring has changed; no response, that the node is down.
      if (result.kind === 'answered') this.#ring.markOutdated();
      else this.#ring.markUnresponsive(address);
      // From now on, the node must check whether an earlier attempt has already taken effect.
      if (doubtful !== undefined && 'idempotency-key' in headers)
        headers = { ...headers, 'idempotency-repeated': 'true' };

      const isRoundOver = (attempt + 1) % addresses.length === 0;
      const areAllUnreachable = isRoundOver && mostInformative.result.kind === 'not-sent';
      if (!mayRepeat || areAllUnreachable || isTooLateToRetry(deadline, attempt)) break;
      // After a connection failure, the next node is tried at once, unless all have just been tried.
      if (result.kind === 'answered' || isRoundOver) await backOff(attempt);
    }
    return this.#getAnswerOrThrow(mostInformative.result, addresses, kind);
  }

  async #attempt(
    { body, signal, isUrgent, ...request }: RetriedRequest,
    {
      address,
      deadline,
      isFailoverArmed,
    }: Pick<Attempt, 'address' | 'deadline'> & { readonly isFailoverArmed: boolean },
  ): Promise<AttemptResult> {
    if (signal?.aborted === true) return { kind: 'not-sent', error: signal.reason };
    const abort = new AbortController();
    const end = () => abort.abort();
    const stopWatching = isFailoverArmed ? this.#silence.watch(address, end) : undefined;
    signal?.addEventListener('abort', end);
    const result = await this.#connections.send({
      ...request,
      body: typeof body === 'function' ? body() : body,
      address,
      abort,
      deadline:
        isFailoverArmed && isUrgent ? Math.min(deadline, performance.now() + FAILOVER_AFTER_MS) : deadline,
    });
    stopWatching?.();
    signal?.removeEventListener('abort', end);
    return result;
  }

  /** Returns the response of an attempt, or throws `UnreachableError` or `UnansweredError`. */
  #getAnswerOrThrow(result: AttemptResult, addresses: readonly string[], kind: RequestKind): Answer {
    if (result.kind === 'answered') return result.answer;
    const { mayNeedTls } = this.#connections;
    if (result.kind === 'not-sent') throw createUnreachableError(addresses, result.error, mayNeedTls);
    throw createUnansweredError(result.error, { isWrite: kind !== 'read', mayNeedTls });
  }
}

/** Whether a failure replaces the best one so far. On a tie it does, unless that suggests a mismatch. */
function outranks(rank: number, best: RankedFailure): boolean {
  if (rank !== best.rank) return rank > best.rank;
  return best.result.kind === 'answered' || !mayBeMismatch(best.result.error);
}

function isTooLateToRetry(deadline: number, attempt: number): boolean {
  return performance.now() + maxBackoffMs(attempt) >= deadline;
}
