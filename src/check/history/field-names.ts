/** Maps field names in third-party histories to canonical ones: `op`, `f` and `method` to `operation`. */
import type { Json } from '../../base/lib/json.ts';

/** A record as parsed, with its original field names: an event, a whole operation, or its arguments. */
export type RawRecord = {
  readonly [name: string]: Json;
} & { readonly [N in 'type' | 'process' | 'operation' | 'f' | 'key' | 'value' | 'time']?: Json };

/** Lists the aliases of a duration field with these unit suffixes, such as `durationms` and `latencyms`. */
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
  // Durations, by the unit in the field name. The empty suffix means that the name gives no unit.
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

/** Strips case and punctuation, so that `ClientId`, `client_id` and `client id` compare equal. */
function normalizeName(name: string): string {
  return name.replace(/[^\p{L}\p{N}]/gu, '').toLowerCase();
}

/** Returns the canonical name of a column or field, or undefined if the name is not recognized. */
export function findCanonicalName(name: string): CanonicalName | undefined {
  return findNameEntry(name)?.[0];
}

function findNameEntry(name: string): readonly [CanonicalName, number] | undefined {
  // Try the exact name first, which saves the regular expression for the usual spellings.
  return entriesByAlias.get(name) ?? entriesByAlias.get(normalizeName(name));
}

/** Returns a record's recognized fields under their canonical names. The alias listed first wins a clash. */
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
