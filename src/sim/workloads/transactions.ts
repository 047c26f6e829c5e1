/** The transactions by which the built-in store does the calls of workloads. */
import type { Script } from '../../base/lib/script.ts';
import type { AtomicResult, RevisedValue, Transaction } from '../../base/model/transaction.ts';
import type { CallOutcome, Turn } from './workload.ts';

/** One in this many turns writes without an idempotency key, so that a key or a lock holds its decision. */
const TURNS_PER_SINGLE_ATTEMPT = 3;

export function* transact(
  turn: Turn,
  parts: Partial<Transaction>,
  step = 0,
): Script<AtomicResult<'transact'>> {
  const transaction = { checks: [], reads: [], writes: [], ...parts };
  const isSentOnce = turn.plan.retries === 0 || turn.number % TURNS_PER_SINGLE_ATTEMPT === 0;
  if (isSentOnce && transaction.writes.length > 0)
    return yield* turn.send('transact', () => ({ transaction }), 0);
  const id = `turn-${turn.number}.${step}`.padEnd(8, '_');
  const createRequest = (attempt: 'first' | 'repeated') => ({ transaction, token: { id, attempt } });
  const { overtaken } = turn.plan;
  const isOvertaken =
    overtaken !== undefined &&
    transaction.writes.length > 0 &&
    turn.dice.below(overtaken.denominator) < overtaken.numerator;
  if (!isOvertaken) return yield* turn.send('transact', createRequest);
  const retried = yield* turn.send('transact', () => createRequest('repeated'));
  if (retried.kind !== 'committed') return retried;
  // The history gets the response to the late attempt, so its checker finds a refusal of what has committed.
  const late = yield* turn.send('transact', () => createRequest('first'), 0);
  return late.kind === 'conflict' ? late : retried;
}

/** Returns undefined if the keys cannot be read. */
export function* readKeys(
  turn: Turn,
  keys: readonly string[],
): Script<readonly (RevisedValue | null)[] | undefined> {
  if (keys.length === 0) return [];
  const result = yield* transact(turn, { reads: keys });
  return result.kind === 'committed' ? result.reads : undefined;
}

/** Reads keys one by one, as a client does that relies on its checks. */
export function* readEach(
  turn: Turn,
  keys: readonly string[],
): Script<readonly (RevisedValue | null)[] | undefined> {
  const values: (RevisedValue | null)[] = [];
  for (const key of keys) {
    const read = yield* readKeys(turn, [key]);
    if (read === undefined) return undefined;
    values.push(...read);
  }
  return values;
}

export const parse = <Value>(content: RevisedValue | null | undefined, missing: Value): Value =>
  content ? (JSON.parse(content.value) as Value) : missing;

export const toFailure = ({ kind }: { readonly kind: string }): CallOutcome =>
  kind === 'unknown' ? 'unknown' : 'failed';
