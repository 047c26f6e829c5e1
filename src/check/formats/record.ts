import { isList, type Json } from '../../base/lib/json.ts';
import type { EventType, ProcessName } from '../history/event.ts';
import { type EventTable, eventTypes } from '../history/event-table.ts';
import { canonicalizeFields, type RawRecord } from '../history/field-names.ts';
import { isCas, isProcess, parseKey, toCasPair } from '../history/field-values.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import { isReadVerb } from '../history/verb.ts';
import { isPresent } from '../json-shapes.ts';
import { hasDuration } from './interval.ts';
import { addOperation } from './operation-record.ts';
import { isError, parseStatus } from './status.ts';
import { readTime, readTimeRemainder } from './time.ts';

const EVENT_TYPES_BY_NAME = new Map<Json | undefined, EventType>([
  ...eventTypes.map((type) => [type, type] as const),
  ['invocation', 'invoke'],
  ['call', 'invoke'],
  ['return', 'ok'],
  ['response', 'ok'],
]);

/**
 * Adds one parsed record to the table. Called by the JSON, EDN and CSV readers. A record is either a single
 * event with a `type`, or a whole operation with start and end times.
 * @param line the record's line number, for error messages
 * @throws HistoryError if the record is neither
 */
export function addRecord(table: EventTable, record: RawRecord, line: number): void {
  const type = EVENT_TYPES_BY_NAME.get(record.type) ?? EVENT_TYPES_BY_NAME.get(normalizeWord(record.type));
  if (type !== undefined) return addEvent(table, record, type, line);
  const fields = canonicalizeFields(record);
  const hasInterval = isPresent(fields.callTime) || (isPresent(fields.time) && hasDuration(fields));
  if (!hasInterval) throw new HistoryError(line, describeUnknownRecord(record));
  addOperation(table, fields, line);
}

function addEvent(table: EventTable, record: RawRecord, type: EventType, line: number): void {
  // Most files use the standard field names, so resolve aliases (which is slow) only if one is missing.
  let { process, key, value, time } = record;
  let verbField = record.operation ?? record.f;
  if (process === undefined || (verbField === undefined && type === 'invoke')) {
    const fields = canonicalizeFields(record);
    process ??= fields.process;
    verbField ??= fields.operation;
    key ??= fields.key;
    value ??= fields.value;
    time ??= fields.time;
  }
  // Jepsen's nemesis injects faults and is not a client.
  if (process === 'nemesis') return;
  // A compare-and-set may give `from` and `to` as fields of their own, instead of a pair.
  if (!Array.isArray(value) && typeof verbField === 'string' && isCas(verbField))
    value = toCasPair(canonicalizeFields(record)) ?? value;
  requireProcess(process, value, line);
  const verb = parseVerb(verbField, type, value, line);
  const eventType = type === 'ok' ? parseEndType(record, verb, line) : type;
  const parsedTime = readTime(time, line);
  const processIndex = table.findOrAddProcess(process);
  table.add(
    eventType,
    processIndex,
    verb,
    parseKey(key, line),
    value,
    parsedTime,
    line,
    readTimeRemainder(time),
  );
  // Maelstrom marks the reads that it sends after all faults have healed.
  if (record['final?'] === true) table.markFinal();
}

/** Throws unless `process` is a valid process name. `value` serves only the error message. */
function requireProcess(
  process: Json | undefined,
  value: Json | undefined,
  line: number,
): asserts process is ProcessName {
  if (isProcess(process)) return;
  const problem =
    process === undefined && isTransaction(value)
      ? `the transaction ${formatShortValue(value)} has no process; expected one, such as "process": 0`
      : `process ${formatShortValue(process)}; expected a whole number from 0 or a text`;
  throw new HistoryError(line, problem);
}

/** Returns the real type of an `ok`, `return` or `response`. An error makes it `info`: outcome unknown. */
function parseEndType(record: RawRecord, verb: string | undefined, line: number): EventType {
  // An explicit `ok` stands, unless the record has an error and no value.
  if (normalizeWord(record.type) === 'ok')
    return isError(record['error']) && !isPresent(record.value) ? 'info' : 'ok';
  const { outcome, error } = canonicalizeFields(record);
  if (outcome === undefined) return isError(error) ? 'info' : 'ok';
  const endType = parseStatus(outcome, line);
  if (endType !== 'not-found') return endType;
  // "Not found" is a valid result of a read. For any other operation, the outcome counts as unknown.
  return isReadVerb(verb) ? 'ok' : 'info';
}

function normalizeWord(word: Json | undefined): string | undefined {
  return typeof word === 'string' ? word.trim().toLowerCase() : undefined;
}

function describeUnknownRecord(record: RawRecord): string {
  if (record.type !== undefined)
    return `unknown type ${formatShortValue(record.type)}; expected one of ${eventTypes.join(', ')}`;
  return `${formatShortValue(record)} has neither a type nor a time of its call; expected an event such as {"type":"invoke","process":0,"f":"read"}`;
}

function parseVerb(
  verbField: Json | undefined,
  type: EventType,
  value: Json | undefined,
  line: number,
): string | undefined {
  if (typeof verbField === 'string') return verbField;
  // A completion may omit the verb, since its call has it.
  if (verbField === undefined && type !== 'invoke') return undefined;
  if (verbField === undefined && isTransaction(value)) return 'txn';
  throw new HistoryError(
    line,
    `unknown operation ${formatShortValue(verbField)}; expected a word such as read or write`,
  );
}

/**
 * Returns true for a list of lists such as `[["append", 3, 1], ["r", 4, null]]`. Elle's test data gives such
 * transactions no verb.
 */
function isTransaction(value: Json | undefined): boolean {
  return value !== undefined && isList(value) && value.every(isList);
}
