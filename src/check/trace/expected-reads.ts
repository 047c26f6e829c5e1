import { formatCount } from '../../base/lib/words.ts';
import type { RequestId } from '../../base/model/ids.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import { getReadValue, type TraceIndex } from './trace-index.ts';
import type { Judgement } from './witness.ts';

/**
 * Checks that reads return the values that the scenario expects.
 * @param expected the expected value by request ID; null means that the key must be missing
 */
export function checkExpectedReads(
  trace: TraceIndex,
  expected: ReadonlyMap<RequestId, string | null>,
): Judgement {
  if (expected.size === 0) return { verdict: vacuous('the scenario expects no value of any read'), seen: '' };
  const seen = formatCount(expected.size, 'read');
  for (const [request, expectedValue] of expected) {
    const { requested = [], replied = [] } = trace.requests.get(request) ?? {};
    const outcome = replied[0]?.event.outcome;
    // Null means that the read found no key, and undefined that it got no answer.
    const actualValue = outcome === undefined ? undefined : getReadValue(outcome);
    if (actualValue === expectedValue) continue;
    const key = requested[0]?.event.operation.key;
    const subject = key === undefined ? 'a read' : `a read of ${key}`;
    const why = `${subject} should find ${formatValue(expectedValue)}, and found ${formatValue(actualValue)}`;
    // If no client wrote the expected value, as when shrinking has removed the write, the failure is of
    // another kind.
    const wrongValueKind = isWritten(trace, expectedValue) ? 'another value' : 'not written';
    const kind = actualValue === undefined ? 'no answer' : wrongValueKind;
    const events = [...requested, ...replied].map(({ event }) => event);
    return { verdict: broken({ kind, why, events }), seen };
  }
  return { verdict: holds, seen };
}

function formatValue(value: string | null | undefined): string {
  if (value === '') return 'an empty value';
  return value === undefined ? 'no answer' : (value ?? 'nothing');
}

/** Returns true if any client tried to write the value. Always true for null, which needs no write. */
function isWritten(trace: TraceIndex, value: string | null): boolean {
  if (value === null) return true;
  return [...trace.requests.values()].some(({ requested: [request] }) => {
    const operation = request?.event.operation;
    return operation !== undefined && 'value' in operation && operation.value === value;
  });
}
