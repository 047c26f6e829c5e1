import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import type { EventTable } from '../history/event-table.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import type { CanonicalFields } from './field-names.ts';
import { canonicalizeFields } from './field-names.ts';
import { isCas, isProcess, parseKey, toCasPair } from './field-values.ts';
import { parseInterval } from './interval.ts';
import type { Status } from './status.ts';
import { isError, parseStatus } from './status.ts';

/** Numeric operation codes from the key-value example of Porcupine, a Go linearizability checker. */
const porcupineVerbs = ['get', 'put', 'append'];

/**
 * Adds a record that describes a whole operation, with start and end times, to the table as a call event and
 * a completion event. The outcome is unknown if the operation never returned or ended with an ambiguous
 * error.
 */
export function addOperation(table: EventTable, record: CanonicalFields, line: number): void {
  const interval = parseInterval(record, line);
  const request = toFields(record.input);
  const key = parseKey(request.key ?? record.key, line);
  const verb = parseVerb(request.operation ?? record.operation, line);
  const response = toFields(record.output);
  // Each operation gets a process of its own, because a client's operations may overlap in these formats.
  // A record without a process name is named after its line.
  const process = table.newProcess(isProcess(record.process) ? record.process : line);
  const casPair = isCas(verb) ? (toCasPair(request) ?? toCasPair(record)) : undefined;
  const input = casPair ?? request.value ?? record.value;
  table.add(
    'invoke',
    process,
    verb,
    key,
    isReadVerb(verb) ? undefined : input,
    interval.start.time,
    line,
    interval.start.remainder,
  );
  table.isOrderedByTime = true;
  // Without a start field, `parseInterval` has used the record's only timestamp as the start.
  if ((record.callTime ?? undefined) === undefined)
    table.notes.add('the time of an operation with a duration is taken for that of its call');
  if (interval.end === undefined) return;
  // Formats without an output field put a read's result into `value`.
  const result = isReadVerb(verb) && record.output === undefined ? record.value : response.value;
  const outcome = parseOutcome(verb, record, response, line);
  const value = response.found === false || outcome === 'missing' ? undefined : result;
  // Reading a missing key succeeds with no value. Any other operation on a missing key fails.
  const typeIfMissing = isReadVerb(verb) ? 'ok' : 'fail';
  table.add(
    outcome === 'missing' ? typeIfMissing : outcome,
    process,
    verb,
    key,
    // A register always has a value, so a `read` of nothing returns `null`. A `get` returns no value.
    verb === 'read' ? (value ?? null) : value,
    interval.end.time,
    line,
    interval.end.remainder,
  );
}

function isReadVerb(verb: string): boolean {
  return verb === 'get' || verb === 'read';
}

/**
 * Determines how the operation ended from its status and error fields. A compare-and-set that returned false
 * failed.
 */
function parseOutcome(
  verb: string,
  record: CanonicalFields,
  response: CanonicalFields,
  line: number,
): Status {
  if (response.unknown === true) return 'info';
  if (isCas(verb) && (response.value === false || response.outcome === false || record.outcome === false))
    return 'fail';
  // Ignore a boolean in the response: Porcupine's `ok` field is false for everything but a compare-and-set.
  const responseStatus = typeof response.outcome === 'boolean' ? undefined : response.outcome;
  const { outcome = responseStatus } = record;
  return outcome === undefined && (isError(record.error) || isError(response.error))
    ? 'info'
    : parseStatus(outcome, line);
}

/** Returns the fields of an input or output. A bare value is treated as `{ value }`. */
function toFields(value: Json | undefined): CanonicalFields {
  if (value === undefined) return {};
  if (value === null || typeof value !== 'object' || isList(value)) return { value };
  return canonicalizeFields(value);
}

function parseVerb(verbOrNumber: Json | undefined, line: number): string {
  const verb = typeof verbOrNumber === 'number' ? porcupineVerbs[verbOrNumber] : verbOrNumber;
  if (typeof verb === 'string') return verb.toLowerCase();
  throw new HistoryError(
    line,
    `unknown operation ${formatShortValue(verbOrNumber)}; expected a word such as get or put`,
  );
}
