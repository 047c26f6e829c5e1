import { formatCount } from '../../base/lib/words.ts';
import type { RequestId } from '../../base/model/ids.ts';
import { type ExpectedAnswer, writtenValue } from '../../base/model/operation.ts';
import { broken, holds, undecided, vacuous } from '../verdict.ts';
import type { EventOf, TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

/** Checks that scripted operations get the answers that the scenario states, by their deadlines. */
export function checkExpectedAnswers(
  trace: TraceIndex,
  expected: ReadonlyMap<RequestId, ExpectedAnswer>,
): Judgement {
  const seen = formatCount(expected.size, 'operation');
  let verdict: Judgement['verdict'] = expected.size === 0 ? vacuous('no operation states its answer') : holds;
  for (const [id, { answer, within = Infinity }] of expected) {
    const { requested = [], replied = [] } = trace.requests.get(id) ?? {};
    const [request, reply] = [requested[0]?.event, replied[0]?.event];
    if (request === undefined || (!reply && within !== Infinity && request.tick + within > trace.lastTick)) {
      verdict = undecided(`operation ${id} ${request ? 'has its deadline after the end' : 'was never sent'}`);
      continue;
    }
    const actual = reply?.outcome.kind ?? 'no answer';
    // A node that gives up has not refused the operation.
    const hasGivenUp =
      answer === 'failed' && reply?.outcome.kind === 'failed' && reply.outcome.reason === 'unavailable';
    const isRight = reply !== undefined && actual === (answer ?? actual) && !hasGivenUp;
    if (isRight && reply.tick - request.tick <= within) continue;
    const wanted = `${hasGivenUp ? 'a refusal' : (answer ?? 'an answer')}${within === Infinity ? '' : ` within ${formatCount(within, 'tick')}`}`;
    const reason = reply && reply.outcome.kind !== 'ok' ? ` (${reply.outcome.reason})` : '';
    const delay = reply ? ` after ${formatCount(reply.tick - request.tick, 'tick')}` : '';
    const why = `the ${request.operation.kind} of ${request.operation.key} at tick ${request.tick} should get ${wanted}, and got ${actual}${reason}${delay}`;
    const wrongKind = isRight
      ? 'a late answer'
      : `${hasGivenUp ? 'unavailable' : actual}${reply ? ` instead of ${answer}` : ''}`;
    // If shrinking has removed a write on which the answer depends, the failure is of another kind.
    const kind =
      answer && contradictsWrites(trace, request, answer) ? 'not prepared by earlier writes' : wrongKind;
    return { verdict: broken({ kind, why, events: reply ? [request, reply] : [request] }), seen };
  }
  return { verdict, seen };
}

/** Whether the key's last acknowledged write calls for the opposite answer. */
function contradictsWrites(
  trace: TraceIndex,
  { operation: { kind, key }, tick }: EventOf<'requested'>,
  answer: ExpectedAnswer['answer'],
): boolean {
  if (kind === 'put' || kind === 'cas') return false;
  const last = [...trace.requests.values()]
    .flatMap(({ requested, replied }) => (replied[0]?.event.outcome.kind === 'ok' ? requested : []))
    .findLast(
      ({ event }) => event.tick < tick && event.operation.key === key && event.operation.kind !== 'read',
    );
  const exists = last !== undefined && writtenValue(last.event.operation) !== null;
  return (answer === 'ok') !== (kind === 'create' ? !exists : exists);
}
