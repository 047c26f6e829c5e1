/**
 * Recognizes the fields of foreign histories, whatever a program calls them: `op`, `f` and `method` are one purpose.
 */
import type { Json } from '../../lib/json.ts';

/** An event, an operation with its result, or the arguments of an operation, with the field names of its file. */
export type RawRecord = {
  readonly [name: string]: Json;
} & { readonly [N in 'type' | 'process' | 'operation' | 'f' | 'key' | 'value' | 'time']?: Json };

/** Names of a duration with a unit: `durationms`, `latencyms` … */
function listDurationNames(...units: readonly string[]): readonly string[] {
  return ['duration', 'latency', 'elapsed', 'took'].flatMap((name) => units.map((unit) => name + unit));
}

/** The purposes of fields, with the names that programs use for them; the first one that is present counts. */
const namesByPurpose = {
  type: ['type'],
  process: ['process', 'client', 'clientid', 'worker', 'thread', 'session', 'pid'],
  operation: [
    'operation',
    'f',
    'op',
    'method',
    'action',
    'verb',
    'command',
    'cmd',
    'func',
    'function',
    'kind',
  ],
  key: ['key', 'k', 'register', 'object'],
  value: ['value', 'v', 'val', 'arg', 'args', 'argument'],
  time: ['time', 'timestamp', 'ts'],
  callTime: [
    'call',
    'calltime',
    'callat',
    'start',
    'starttime',
    'startedat',
    'invoke',
    'invoketime',
    'invokedat',
    'begin',
  ],
  returnTime: [
    'return',
    'returntime',
    'returnat',
    'end',
    'endtime',
    'endedat',
    'finish',
    'finishtime',
    'complete',
    'completetime',
    'completedat',
    'stop',
  ],
  duration: listDurationNames(''),
  nanoseconds: listDurationNames('ns', 'nanos', 'nanoseconds'),
  microseconds: listDurationNames('us', 'µs', 'micros', 'microseconds'),
  milliseconds: listDurationNames('ms', 'millis', 'milliseconds'),
  seconds: listDurationNames('s', 'sec', 'secs', 'seconds'),
  input: ['input', 'request'],
  output: ['output', 'result', 'response', 'returned', 'answer'],
  found: ['found', 'exists'],
  unknown: ['unknown', 'timedout', 'timeout'],
  outcome: ['outcome', 'status', 'ok', 'success'],
  error: ['error', 'err', 'exception', 'errormessage'],
  from: ['from', 'old', 'expected', 'expect', 'oldvalue'],
  to: ['to', 'new', 'newvalue', 'desired'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type Purpose = keyof typeof namesByPurpose;

/** The fields of a record, by what they mean instead of by their names. */
export type FieldsByPurpose = { readonly [P in Purpose]?: Json };

const purposes = Object.keys(namesByPurpose) as Purpose[];
/** By name, its purpose and its rank among the names for that purpose. */
const entriesByName = new Map<string, readonly [Purpose, number]>(
  purposes.flatMap((purpose) =>
    namesByPurpose[purpose].map((name, rank) => [name, [purpose, rank] as const] as const),
  ),
);

/** `ClientId`, `client_id` and `client id` are the same name. */
function normalizeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
}

/** The purpose of a column or field, if it is known. */
export function findPurpose(name: string): Purpose | undefined {
  return findNameEntry(name)?.[0];
}

function findNameEntry(name: string): readonly [Purpose, number] | undefined {
  return entriesByName.get(name) ?? entriesByName.get(normalizeName(name));
}

/** Groups the fields of a record by purpose. If several have the same purpose, the first in the list of names counts. */
export function groupByPurpose(record: RawRecord): FieldsByPurpose {
  const fields: { [P in Purpose]?: Json } = {};
  const ranks = new Map<Purpose, number>();
  for (const [name, value] of Object.entries(record)) {
    const entry = findNameEntry(name);
    if (entry === undefined) continue;
    const [purpose, rank] = entry;
    if (rank >= (ranks.get(purpose) ?? Number.POSITIVE_INFINITY)) continue;
    ranks.set(purpose, rank);
    fields[purpose] = value;
  }
  return fields;
}
