import type { Json } from '../../base/lib/json.ts';
import { growArray } from '../collections.ts';
import { isPair } from '../json-shapes.ts';
import type { EventType, ProcessName } from './event.ts';
import type { Outcome } from './history.ts';
import type { HistoryError } from './history-error.ts';
import { UnreadInput } from './unread-input.ts';
import { ABSENT, ValueTable } from './value-table.ts';

/** Numeric codes for the `type` column. */
export const eventCode = { invoke: 0, ok: 1, fail: 2, info: 3 } as const satisfies Record<EventType, number>;
export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

/** The verb or key number of an event that has no verb or no key. */
export const UNNAMED = 0;

/** Initial capacity; doubled as needed. */
const INITIAL_ROWS = 16;

/**
 * The parsed events of a history, stored as typed-array columns with one row per event. The readers in
 * `formats/` fill the table and `judgeEvents` consumes it. Verbs (operation names), keys, processes and
 * values are interned: their columns hold indexes, which `verbAt`, `keyAt`, `processAt` and `valueAt`
 * resolve.
 */
export class EventTable {
  readonly valueTable = new ValueTable();
  // Index 0 of the verb and key names is reserved for `UNNAMED`.
  readonly verbNames: string[] = [''];
  readonly keyNames: (string | undefined)[] = [undefined];
  /** Process names. Names may repeat: concurrent operations of one client get separate processes. */
  readonly processNames: ProcessName[] = [];
  readonly #verbNumbers = new Map<string | undefined, number>([[undefined, UNNAMED]]);
  readonly #keyNumbers = new Map<string, number>();
  readonly #processNumbers = new Map<ProcessName, number>();
  size = 0;
  /** The earliest and latest timestamp, set by `summarizeTimes`. NaN if any event has no timestamp. */
  timeSpan: readonly [number, number] = [Number.NaN, Number.NaN];
  /** True if the format orders events by timestamp rather than by row. */
  isOrderedByTime = false;
  /** True if a refused `cas` echoes its value, as in `:fail :cas [1 2]`, unlike one that hit an error. */
  hasValuesInFailures = false;
  /** True if the file ends mid-record. The partial record is dropped. */
  isTruncated = false;
  readonly unread: UnreadInput = new UnreadInput();
  /** The error for the first time of an event that could not be read. It matters only if events are sorted. */
  unreadableTime: HistoryError | undefined;
  /** The dates so far that have their year last, and whether each leaves open which number is the month. */
  readonly yearLastDates = new Map<string, boolean>();
  /** True if an option has turned successful reads into ones with an unknown result. */
  hasIgnoredReads = false;
  /** Assumptions made while parsing, one sentence each. */
  readonly notes = new Set<string>();
  /** Rows of reads that Maelstrom marks as final. These must reflect all earlier updates. */
  finalReads = new Set<number>();
  /** Column of `eventCode`s. */
  type = new Uint8Array(INITIAL_ROWS);
  process = new Int32Array(INITIAL_ROWS);
  verb = new Int32Array(INITIAL_ROWS);
  key = new Int32Array(INITIAL_ROWS);
  value = new Int32Array(INITIAL_ROWS);
  /**
   * If the value is a pair, its first element; the second is then in `value`. `ABSENT` for other values.
   * Pairs (`[key, value]`, or `[from, to]` of a compare-and-set) are split because there are too many
   * distinct ones to intern.
   */
  pairFirst = new Int32Array(INITIAL_ROWS);
  /** Timestamps in any unit, or NaN if missing. */
  time = new Float64Array(INITIAL_ROWS);
  /** The part of each timestamp lost in rounding to a double, used to break ties. Empty if all are exact. */
  timeRemainder = new Float64Array(0);
  /** 1-based line numbers in the file. */
  line = new Int32Array(INITIAL_ROWS);

  /**
   * Appends an event. The fields are separate arguments so that readers need no object per event.
   * @param process a number returned by `findOrAddProcess` or `addProcess`
   */
  add(
    type: EventType,
    process: number,
    verb: string | undefined,
    key: string | undefined,
    value: Json | undefined,
    time: number,
    line: number,
    timeRemainder = 0,
  ): void {
    const row = this.size;
    if (row === this.type.length) this.reserve(2 * row);
    this.type[row] = eventCode[type];
    this.process[row] = process;
    this.verb[row] = this.#verbNumbers.get(verb) ?? this.#addVerb(verb ?? '');
    this.key[row] = key === undefined ? UNNAMED : this.findOrAddKey(key);
    this.setValue(row, value);
    this.time[row] = time;
    this.line[row] = line;
    if (timeRemainder !== 0) this.#setTimeRemainder(row, timeRemainder);
    this.size = row + 1;
  }

  #setTimeRemainder(row: number, remainder: number): void {
    if (row >= this.timeRemainder.length)
      this.timeRemainder = growArray(this.timeRemainder, this.type.length);
    this.timeRemainder[row] = remainder;
  }

  /** Compares the timestamps of two rows, like a sort comparator. Returns NaN if either is missing. */
  compareTimes(a: number, b: number): number {
    const difference = (this.time[a] ?? Number.NaN) - (this.time[b] ?? Number.NaN);
    return difference === 0 ? (this.timeRemainder[a] ?? 0) - (this.timeRemainder[b] ?? 0) : difference;
  }

  verbAt(row: number): string {
    return this.verbNames[this.verb[row] ?? UNNAMED] ?? '';
  }

  keyAt(row: number): string | undefined {
    return this.keyNames[this.key[row] ?? UNNAMED];
  }

  processAt(row: number): ProcessName {
    return this.processNames[this.process[row] ?? 0] ?? '';
  }

  /** Returns the outcome that a completion reports: unknown for an `info`, and for a negative row. */
  outcomeAt(row: number): Outcome {
    const type = row < 0 ? eventCode.info : this.type[row];
    if (type === eventCode.ok) return 'ok';
    return type === eventCode.fail ? 'failed' : 'unknown';
  }

  /** Returns the value of an event, reassembling pairs, or undefined if it has none. */
  valueAt(row: number): Json | undefined {
    const value = this.valueTable.at(this.value[row] ?? ABSENT);
    const pairFirst = this.valueTable.at(this.pairFirst[row] ?? ABSENT);
    return pairFirst === undefined || value === undefined ? value : [pairFirst, value];
  }

  /** Sets the value of an event. A pair that starts with a scalar is split across `pairFirst` and `value`. */
  setValue(row: number, value: Json | undefined): void {
    const isSplit = isPair(value) && (value[0] === null || typeof value[0] !== 'object');
    const rest = isSplit ? value[1] : value;
    this.pairFirst[row] = isSplit ? this.valueTable.intern(value[0]) : ABSENT;
    if (rest === undefined) this.value[row] = ABSENT;
    // Transactions can be long and are never compared as a whole, so skip interning.
    else if (typeof rest === 'object' && this.verbAt(row) === 'txn')
      this.value[row] = this.valueTable.addUnindexed(rest);
    else this.value[row] = this.valueTable.intern(rest);
  }

  /** Returns the `ValueTable` number of an event's whole value, interning it first if it is a pair. */
  valueNumberAt(row: number): number {
    if (this.pairFirst[row] === ABSENT) return this.value[row] ?? ABSENT;
    return this.valueTable.intern(this.valueAt(row) ?? null);
  }

  /** Returns the number of the process with this name, adding the process if it is new. */
  findOrAddProcess(name: ProcessName): number {
    const knownNumber = this.#processNumbers.get(name);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.addProcess(name);
    this.#processNumbers.set(name, number);
    return number;
  }

  /** Forgets all process names, so that later events get new processes even if they reuse a name. */
  forgetProcessNames(): void {
    this.#processNumbers.clear();
  }

  /** Adds a process without looking up its name, and returns its number. */
  addProcess(name: ProcessName): number {
    return this.processNames.push(name) - 1;
  }

  findOrAddKey(key: string): number {
    const knownNumber = this.#keyNumbers.get(key);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.keyNames.push(key) - 1;
    this.#keyNumbers.set(key, number);
    return number;
  }

  /** Reduces the timestamps, a quarter of the table's memory, to `timeSpan`. Call once the order is final. */
  summarizeTimes(): void {
    this.timeSpan = measureTimeSpan(this.time.subarray(0, this.size));
    this.time = new Float64Array(0);
    this.timeRemainder = new Float64Array(0);
  }

  /** Marks the last event as part of a final read. */
  markFinal(): void {
    this.finalReads.add(this.size - 1);
  }

  /** Rearranges the table: new row i is old row `rows[i]`. Rows may repeat. */
  reorder(rows: Int32Array): void {
    if (this.finalReads.size > 0)
      this.finalReads = new Set([...rows.keys()].filter((row) => this.finalReads.has(rows[row] ?? 0)));
    this.size = rows.length;
    this.type = Uint8Array.from(rows, (row) => this.type[row] ?? 0);
    this.process = pickInts(this.process, rows);
    this.verb = pickInts(this.verb, rows);
    this.key = pickInts(this.key, rows);
    this.value = pickInts(this.value, rows);
    this.pairFirst = pickInts(this.pairFirst, rows);
    this.line = pickInts(this.line, rows);
    this.time = Float64Array.from(rows, (row) => this.time[row] ?? Number.NaN);
    if (this.timeRemainder.length > 0)
      this.timeRemainder = Float64Array.from(rows, (row) => this.timeRemainder[row] ?? 0);
  }

  #addVerb(verb: string): number {
    const number = this.verbNames.push(verb) - 1;
    this.#verbNumbers.set(verb, number);
    return number;
  }

  /** Grows the columns to hold at least `rowCount` events. */
  reserve(rowCount: number): void {
    if (rowCount <= this.type.length) return;
    this.type = growArray(this.type, rowCount);
    this.process = growArray(this.process, rowCount);
    this.verb = growArray(this.verb, rowCount);
    this.key = growArray(this.key, rowCount);
    this.value = growArray(this.value, rowCount);
    this.pairFirst = growArray(this.pairFirst, rowCount);
    this.time = growArray(this.time, rowCount);
    this.line = growArray(this.line, rowCount);
  }
}

function pickInts(column: Int32Array, rows: Int32Array): Int32Array<ArrayBuffer> {
  return Int32Array.from(rows, (row) => column[row] ?? 0);
}

function measureTimeSpan(times: Float64Array): readonly [number, number] {
  let earliest = Number.POSITIVE_INFINITY;
  let latest = Number.NEGATIVE_INFINITY;
  for (const time of times) {
    earliest = Math.min(earliest, time);
    latest = Math.max(latest, time);
  }
  return [earliest, latest];
}
