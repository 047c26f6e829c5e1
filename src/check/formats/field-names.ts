/**
 * Maps the field names in third-party histories to canonical ones: `op`, `f` and `method` all become `operation`.
 */
import type { Json } from '../../lib/json.ts';

/**
 * A record with the field names used in its file: an event, an operation with its result, or the arguments of an
 * operation.
 */
export type RawRecord = {
  readonly [name: string]: Json;
} & { readonly [N in 'type' | 'process' | 'operation' | 'f' | 'key' | 'value' | 'time']?: Json };

/** Names of a duration with a unit: `durationms`, `latencyms` … */
function listDurationNames(...units: readonly string[]): readonly string[] {
  return ['duration', 'latency', 'elapsed', 'took'].flatMap((name) => units.map((unit) => name + unit));
}

/** The aliases of each canonical field name, in order of precedence. */
const ALIASES = {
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

export type CanonicalName = keyof typeof ALIASES;

/** The fields of a record under their canonical names. */
export type CanonicalFields = { readonly [P in CanonicalName]?: Json };

const canonicalNames = Object.keys(ALIASES) as CanonicalName[];
/** For each alias, its canonical name and its precedence (0 is highest). */
const entriesByAlias = new Map<string, readonly [CanonicalName, number]>(
  canonicalNames.flatMap((canonicalName) =>
    ALIASES[canonicalName].map((name, rank) => [name, [canonicalName, rank] as const] as const),
  ),
);

/** `ClientId`, `client_id` and `client id` are the same name. */
function normalizeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
}

/** The canonical name of a column or field; undefined if it is not recognized. */
export function findCanonicalName(name: string): CanonicalName | undefined {
  return findNameEntry(name)?.[0];
}

function findNameEntry(name: string): readonly [CanonicalName, number] | undefined {
  return entriesByAlias.get(name) ?? entriesByAlias.get(normalizeName(name));
}

/** Renames the fields of a record to their canonical names. If several map to one name, the earliest alias wins. */
export function canonicalizeFields(record: RawRecord): CanonicalFields {
  const fields: { [P in CanonicalName]?: Json } = {};
  const ranks = new Map<CanonicalName, number>();
  for (const [name, value] of Object.entries(record)) {
    const entry = findNameEntry(name);
    if (entry === undefined) continue;
    const [canonicalName, rank] = entry;
    if (rank >= (ranks.get(canonicalName) ?? Number.POSITIVE_INFINITY)) continue;
    ranks.set(canonicalName, rank);
    fields[canonicalName] = value;
  }
  return fields;
}
