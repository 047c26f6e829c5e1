import { isList, type Json } from '../../base/lib/json.ts';
import { type EventType, UNNAMED_PROCESS } from '../history/event.ts';
import { type EventTable, eventTypes } from '../history/event-table.ts';
import { canonicalizeFields, type RawRecord } from '../history/field-names.ts';
import { isCas, isProcess, parseKey, toCasPair } from '../history/field-values.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import { isReadVerb } from '../history/verb.ts';
import { isPresent } from '../json-shapes.ts';
import { hasDuration } from './interval.ts';
import { addOperation } from './operation-record.ts';
import { isError, isMissingKey, parseStatus } from './status.ts';
import { readEventTime, readTimeRemainder } from './time.ts';

const EVENT_TYPES_BY_NAME = new Map<Json | undefined, EventType>([
  ...eventTypes.map((type) => [type, type] as const),
  ['invocation', 'invoke'],
  ['call', 'invoke'],
  ['return', 'ok'],
  ['response', 'ok'],
]);

const STANDARD_NAMES = new Set(['type', 'process', 'operation', 'f', 'key', 'value', 'time', 'index']);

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
  let { process, key, value, time } = record;
  let verbField = record.operation ?? record.f;
  let error = record['error'];
  // Most files use the standard field names, so resolve aliases (which is slow) only if there are others.
  if (Object.keys(record).some((name) => !STANDARD_NAMES.has(name))) {
    const fields = canonicalizeFields(record);
    process ??= fields.process;
    verbField ??= fields.operation;
    key ??= fields.key;
    if (value === undefined) value = fields.value;
    if (type === 'ok' && fields.output !== undefined && !isPresent(value)) value = fields.output;
    time ??= fields.time;
    error ??= fields.error;
  }
  if (process === undefined) process = UNNAMED_PROCESS;
  // Jepsen's nemesis injects faults and is not a client.
  if (process === 'nemesis') return;
  // A compare-and-set may give `from` and `to` as fields of their own, instead of a pair.
  if (!Array.isArray(value) && typeof verbField === 'string' && isCas(verbField))
    value = toCasPair(canonicalizeFields(record)) ?? value;
  if (!isProcess(process))
    throw new HistoryError(
      line,
      `process ${formatShortValue(process)}; expected a whole number from 0 or a text`,
    );
  const verb = parseVerb(verbField, type, value, line);
  // With `jepsen.independent`, the value is `[key, value]`.
  const keyInValue = Array.isArray(value) && value.length === 2 && value[1] === null ? value[0] : undefined;
  const hasNoValue = !isPresent(value) || keyInValue !== undefined;
  const hasReadNothing =
    type !== 'invoke' && hasNoValue && isMissingKey(error, keyInValue ?? key) && isReadVerb(verb);
  // A register always has a value, so a `read` of nothing returns `null`.
  if (hasReadNothing && verb !== 'get') value ??= null;
  const eventType = hasReadNothing ? 'ok' : type === 'ok' ? parseEndType(record, verb, line) : type;
  const parsedTime = readEventTime(table, time, line);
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
  if (!isPresent(verbField) && isTransaction(value, type)) return 'txn';
  // A completion may omit the verb, since its call has it.
  if (!isPresent(verbField) && type !== 'invoke') return undefined;
  throw new HistoryError(
    line,
    `unknown operation ${formatShortValue(verbField)}; expected a word such as read or write`,
  );
}

/**
 * Returns true for a list of lists such as `[["append", 3, 1], ["r", 4, null]]`. Elle's test data gives such
 * transactions no verb.
 */
function isTransaction(value: Json | undefined, type: EventType): boolean {
  if (value === undefined || !isList(value)) return false;
  if (type === 'invoke') return value.every(isList);
  // The result of another operation may be a list of lists, too.
  return (
    value.length > 0 &&
    value.every((step) => isList(step) && step.length === 3 && /^(r|w|append)$/.test(String(step[0])))
  );
}
