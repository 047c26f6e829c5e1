import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import type { EventType } from '../history/event.ts';
import type { EventTable } from '../history/event-table.ts';
import { eventTypes } from '../history/event-table.ts';
import { formatShortValue, HistoryError } from '../history/history-error.ts';
import type { RawRecord } from './field-names.ts';
import { canonicalizeFields } from './field-names.ts';
import { isCas, isProcess, parseKey, toCasPair } from './field-values.ts';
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

/** Converts one record of any format: an event, or an operation with the times of its call and return. */
export function addRecord(table: EventTable, members: RawRecord, line: number): void {
  const type = EVENT_TYPES_BY_NAME.get(members.type) ?? EVENT_TYPES_BY_NAME.get(normalizeWord(members.type));
  if (type === undefined) {
    const fields = canonicalizeFields(members);
    const isOperation =
      (fields.callTime ?? null) !== null || ((fields.time ?? null) !== null && hasDuration(fields));
    if (isOperation) addOperation(table, fields, line);
    else throw new HistoryError(line, describeUnknownRecord(members));
    return;
  }
  // Most files use these names. Resolving aliases is slow, so it is done only if one of them is missing.
  let { process, key, value, time } = members;
  let operation = members.operation ?? members.f;
  if (process === undefined || (operation === undefined && type === 'invoke')) {
    const fields = canonicalizeFields(members);
    process ??= fields.process;
    operation ??= fields.operation;
    key ??= fields.key;
    value ??= fields.value;
    time ??= fields.time;
  }
  if (process === 'nemesis') return;
  if (!isPair(value) && typeof operation === 'string' && isCas(operation))
    value = toCasPair(canonicalizeFields(members)) ?? value;
  if (process === undefined && isTransaction(value))
    throw new HistoryError(
      line,
      `the transaction ${formatShortValue(value)} has no process; expected one, such as "process": 0`,
    );
  if (!isProcess(process))
    throw new HistoryError(
      line,
      `process ${formatShortValue(process)}; expected a whole number from 0 or a text`,
    );
  const verb = parseVerb(operation, type, value, line);
  const endType = type === 'ok' ? parseEndType(members, verb, line) : type;
  const parsedTime = readTime(time, line);
  table.add(
    endType,
    table.findOrAddProcess(process),
    verb,
    parseKey(key, line),
    value,
    parsedTime,
    line,
    readTimeRemainder(time),
  );
  if (members['final?'] === true) table.markFinal();
}

/** How an operation with a response ended: the response may be an error, and so may a missing value. */
function parseEndType(members: RawRecord, verb: string | undefined, line: number): EventType {
  if (normalizeWord(members.type) === 'ok')
    return isError(members['error']) && (members.value ?? null) === null ? 'info' : 'ok';
  const { outcome, error } = canonicalizeFields(members);
  if (outcome === undefined) return isError(error) ? 'info' : 'ok';
  const endType = parseStatus(outcome, line);
  if (endType !== 'missing') return endType;
  return verb === 'get' || verb === 'read' ? 'ok' : 'info';
}

function normalizeWord(word: Json | undefined): string | undefined {
  return typeof word === 'string' ? word.trim().toLowerCase() : undefined;
}

function describeUnknownRecord(members: RawRecord): string {
  if (members.type !== undefined)
    return `unknown type ${formatShortValue(members.type)}; expected one of ${eventTypes.join(', ')}`;
  return `${formatShortValue(members)} has neither a type nor a time of its call; expected an event such as {"type":"invoke","process":0,"f":"read"}`;
}

function parseVerb(
  operation: Json | undefined,
  type: EventType,
  value: Json | undefined,
  line: number,
): string | undefined {
  if (typeof operation === 'string') return operation;
  if (operation === undefined && type !== 'invoke') return undefined;
  if (operation === undefined && isTransaction(value)) return 'txn';
  throw new HistoryError(
    line,
    `unknown operation ${formatShortValue(operation)}; expected a word such as read or write`,
  );
}

function isPair(value: Json | undefined): boolean {
  return value !== undefined && value !== null && isList(value);
}

/** Elle's test data does not label `[["append", 3, 1], ["r", 4, null]]` as a transaction. */
function isTransaction(value: Json | undefined): boolean {
  return (
    value !== undefined &&
    value !== null &&
    isList(value) &&
    value.every((part) => part !== null && isList(part))
  );
}
