import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import { growBytes, growFloats, growInts } from '../collections.ts';
import type { EventType, ProcessName } from './event.ts';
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
 * values are interned: the columns hold indexes into `verbs`, `keys`, `processes` and `values`.
 */
export class EventTable {
  readonly values = new ValueTable();
  // Index 0 of `verbs` and `keys` is reserved for `UNNAMED`.
  readonly verbs: string[] = [''];
  readonly keys: (string | undefined)[] = [undefined];
  /** Process names. Names may repeat: concurrent operations of one client get separate processes. */
  readonly processes: ProcessName[] = [];
  readonly #verbNumbers = new Map<string | undefined, number>([[undefined, UNNAMED]]);
  readonly #keyNumbers = new Map<string | undefined, number>([[undefined, UNNAMED]]);
  readonly #processNumbers = new Map<ProcessName, number>();
  size = 0;
  /** The earliest and latest timestamp, set by `freeTimes`. NaN if any event has no timestamp. */
  timeSpan: readonly [number, number] = [Number.NaN, Number.NaN];
  /** True if the format orders events by timestamp rather than by row. */
  isOrderedByTime = false;
  /**
   * True if a `fail` echoes its call's value when refused and has no value after an error, as in Jepsen logs.
   */
  hasValuesInFailures = false;
  /** True if the file ends mid-record. The partial record is dropped. */
  isTruncated = false;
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

  /** Appends an event. `process` is a number returned by `findOrAddProcess` or `newProcess`. */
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
    this.key[row] = this.#keyNumbers.get(key) ?? this.findOrAddKey(key ?? '');
    this.setValue(row, value);
    this.time[row] = time;
    this.line[row] = line;
    if (timeRemainder !== 0) this.#setTimeRemainder(row, timeRemainder);
    this.size = row + 1;
  }

  #setTimeRemainder(row: number, remainder: number): void {
    if (row >= this.timeRemainder.length)
      this.timeRemainder = growFloats(this.timeRemainder, this.type.length);
    this.timeRemainder[row] = remainder;
  }

  /** Compares the timestamps of two rows, like a sort comparator. Returns NaN if either is missing. */
  compareTimes(a: number, b: number): number {
    const difference = (this.time[a] ?? Number.NaN) - (this.time[b] ?? Number.NaN);
    return difference === 0 ? (this.timeRemainder[a] ?? 0) - (this.timeRemainder[b] ?? 0) : difference;
  }

  /** Returns the value of an event, reassembling pairs, or undefined if it has none. */
  valueAt(row: number): Json | undefined {
    const value = this.values.at(this.value[row] ?? ABSENT);
    const pairFirst = this.values.at(this.pairFirst[row] ?? ABSENT);
    return pairFirst === undefined || value === undefined ? value : [pairFirst, value];
  }

  /**
   * Sets the value of an event. A pair whose first element is a scalar is split across `pairFirst` and
   * `value`.
   */
  setValue(row: number, value: Json | undefined): void {
    let pairFirst: number = ABSENT;
    let pairSecond = value;
    if (typeof value === 'object' && value !== null && isList(value) && value.length === 2) {
      const [firstPart, secondPart] = value;
      if (firstPart !== undefined && (firstPart === null || typeof firstPart !== 'object')) {
        pairFirst = this.values.intern(firstPart);
        pairSecond = secondPart;
      }
    }
    this.pairFirst[row] = pairFirst;
    if (pairSecond === undefined) this.value[row] = ABSENT;
    // Transactions can be long and are never compared as a whole, so skip interning.
    else if (typeof pairSecond === 'object' && this.verbs[this.verb[row] ?? 0] === 'txn')
      this.value[row] = this.values.addUnindexed(pairSecond);
    else this.value[row] = this.values.intern(pairSecond);
  }

  /** Returns the `values` number of an event's whole value, interning it first if it is a pair. */
  valueNumberAt(row: number): number {
    if (this.pairFirst[row] === ABSENT) return this.value[row] ?? ABSENT;
    return this.values.intern(this.valueAt(row) ?? null);
  }

  /** Returns the number of the process with this name, adding the process if it is new. */
  findOrAddProcess(name: ProcessName): number {
    const knownNumber = this.#processNumbers.get(name);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.newProcess(name);
    this.#processNumbers.set(name, number);
    return number;
  }

  /** Forgets all process names, so that later events get new processes even if they reuse a name. */
  renewProcesses(): void {
    this.#processNumbers.clear();
  }

  /** Adds a process without looking up its name, and returns its number. */
  newProcess(name: ProcessName): number {
    return this.processes.push(name) - 1;
  }

  findOrAddKey(key: string): number {
    const knownNumber = this.#keyNumbers.get(key);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.keys.push(key) - 1;
    this.#keyNumbers.set(key, number);
    return number;
  }

  /** Releases the timestamp columns, a quarter of the table's memory. Call once the row order is final. */
  freeTimes(): void {
    this.timeSpan = measureTimeSpan(this.time.subarray(0, this.size));
    this.time = new Float64Array(0);
    this.timeRemainder = new Float64Array(0);
  }

  /** Marks the last event as part of a final read. */
  markFinal(): void {
    this.finalReads.add(this.size - 1);
  }

  /** Permutes the table: new row i is old row `rows[i]`. */
  reorder(rows: Int32Array): void {
    if (this.finalReads.size > 0)
      this.finalReads = new Set([...rows.keys()].filter((row) => this.finalReads.has(rows[row] ?? 0)));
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
    const number = this.verbs.push(verb) - 1;
    this.#verbNumbers.set(verb, number);
    return number;
  }

  /** Grows the columns to hold at least `rowCount` events. */
  reserve(rowCount: number): void {
    if (rowCount <= this.type.length) return;
    this.type = growBytes(this.type, rowCount);
    this.process = growInts(this.process, rowCount);
    this.verb = growInts(this.verb, rowCount);
    this.key = growInts(this.key, rowCount);
    this.value = growInts(this.value, rowCount);
    this.pairFirst = growInts(this.pairFirst, rowCount);
    this.time = growFloats(this.time, rowCount);
    this.line = growInts(this.line, rowCount);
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
