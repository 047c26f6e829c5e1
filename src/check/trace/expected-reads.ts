import type { RequestId } from '../../core/ids.ts';
import { count } from '../../lib/words.ts';
import { broken, holds, vacuous } from '../verdict.ts';
import type { TraceIndex } from './trace-index.ts';
import { getReadValue } from './trace-index.ts';
import type { Judgement } from './witness.ts';

/** Each read returns the value that the scenario expects. @param expected by request number; null: nothing */
export function checkExpectedReads(
  trace: TraceIndex,
  expected: ReadonlyMap<RequestId, string | null>,
): Judgement {
  if (expected.size === 0) return { verdict: vacuous('the scenario expects no value of any read'), seen: '' };
  const seen = count(expected.size, 'read');
  for (const [request, value] of expected) {
    const { requested = [], replied = [] } = trace.requests.get(request) ?? {};
    const outcome = replied[0]?.event.outcome;
    const actual = outcome === undefined ? undefined : getReadValue(outcome);
    if (actual === value) continue;
    const key = requested[0]?.event.operation.key;
    const why = `a read${key === undefined ? '' : ` of ${key}`} should find ${value ?? 'nothing'}, and found ${formatValue(actual)}`;
    const wrongValue = isWritten(trace, value) ? 'another value' : 'not written';
    const kind = actual === undefined ? 'no answer' : wrongValue;
    const events = [...requested, ...replied].map(({ event }) => event);
    return { verdict: broken({ kind, why, events }), seen };
  }
  return { verdict: holds, seen };
}

function formatValue(value: string | null | undefined): string {
  return value === undefined ? 'no answer' : (value ?? 'nothing');
}

/** Whether the value was ever written; null needs no write. */
function isWritten(trace: TraceIndex, value: string | null): boolean {
  if (value === null) return true;
  return [...trace.requests.values()].some(({ requested: [request] }) => {
    const operation = request?.event.operation;
    return operation !== undefined && 'value' in operation && operation.value === value;
  });
}
