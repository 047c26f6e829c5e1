import type { Json } from '../../lib/json.ts';
import { isList } from '../../lib/json.ts';
import { growBytes, growFloats, growInts } from '../collections.ts';
import type { EventType, ProcessName } from './event.ts';
import { ABSENT, ValueTable } from './value-table.ts';

/** The types of events as numbers, for the column `type`. */
export const eventCode = { invoke: 0, ok: 1, fail: 2, info: 3 } as const satisfies Record<EventType, number>;
export const eventTypes: readonly EventType[] = ['invoke', 'ok', 'fail', 'info'];

/** The number of the verb or key of an event that has none. */
export const UNNAMED = 0;

/** Initial capacity; doubled as needed. */
const INITIAL_ROWS = 16;

/**
 * The events of clients as columns: row i of each is event i, in order. Operations, keys, processes and values
 * are numbers that refer to tables.
 */
export class EventTable {
  readonly values = new ValueTable();
  readonly verbs: string[] = [''];
  readonly keys: (string | undefined)[] = [undefined];
  /** Concurrent operations of one client are separate processes with the same name. */
  readonly processes: ProcessName[] = [];
  readonly #verbNumbers = new Map<string | undefined, number>([[undefined, UNNAMED]]);
  readonly #keyNumbers = new Map<string | undefined, number>([[undefined, UNNAMED]]);
  readonly #processNumbers = new Map<ProcessName, number>();
  size = 0;
  /** The first and last time, once `freeTimes` has deleted the times; NaN if an event had none. */
  timeSpan: readonly [number, number] = [Number.NaN, Number.NaN];
  /** Whether the times determine the order of the events, not their rows. */
  isOrderedByTime = false;
  /** Whether a `fail` repeats the value of its call if it was refused, and has none after an error, as in logs of Jepsen. */
  hasValuesInFailures = false;
  /** Whether the file ends within a record, which is left out. */
  isTruncated = false;
  /** Assumptions that were made while reading, one sentence each. */
  readonly notes = new Set<string>();
  /** Rows of Maelstrom's final reads, which must see everything. */
  finalReads = new Set<number>();
  /** Column of `eventCode`s. */
  type = new Uint8Array(INITIAL_ROWS);
  process = new Int32Array(INITIAL_ROWS);
  verb = new Int32Array(INITIAL_ROWS);
  key = new Int32Array(INITIAL_ROWS);
  value = new Int32Array(INITIAL_ROWS);
  /**
   * The first part of a value that is a pair, whose second part is in `value`; `ABSENT` for other values. Pairs are
   * a key with its value, or the expected and new value of a compare-and-set. There are too many to number them whole.
   */
  pairFirst = new Int32Array(INITIAL_ROWS);
  /** Times of the events, in any unit; NaN for an event without one. */
  time = new Float64Array(INITIAL_ROWS);
  /** Rounding errors of the times, which order equal ones; empty if there are none. */
  timeRemainder = new Float64Array(0);
  /** Lines in the file, counted from 1. */
  line = new Int32Array(INITIAL_ROWS);

  /** Adds an event. @param process a number from `findOrAddProcess` or `newProcess` */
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

  /** Less than 0 if row a was before row b, 0 if both have the same time, NaN if one has none. */
  compareTimes(a: number, b: number): number {
    const difference = (this.time[a] ?? Number.NaN) - (this.time[b] ?? Number.NaN);
    return difference === 0 ? (this.timeRemainder[a] ?? 0) - (this.timeRemainder[b] ?? 0) : difference;
  }

  /** The value of an event; undefined if it has none. */
  valueAt(row: number): Json | undefined {
    const value = this.values.at(this.value[row] ?? ABSENT);
    const pairFirst = this.values.at(this.pairFirst[row] ?? ABSENT);
    return pairFirst === undefined || value === undefined ? value : [pairFirst, value];
  }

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
    // Transactions are never compared as a whole, and may be long.
    else if (typeof pairSecond === 'object' && this.verbs[this.verb[row] ?? 0] === 'txn')
      this.value[row] = this.values.addUnindexed(pairSecond);
    else this.value[row] = this.values.intern(pairSecond);
  }

  /** The number of an event's whole value, even if it is a pair. */
  valueNumberAt(row: number): number {
    if (this.pairFirst[row] === ABSENT) return this.value[row] ?? ABSENT;
    return this.values.intern(this.valueAt(row) ?? null);
  }

  /** The number of the process with this name. */
  findOrAddProcess(name: ProcessName): number {
    const knownNumber = this.#processNumbers.get(name);
    if (knownNumber !== undefined) return knownNumber;
    const number = this.newProcess(name);
    this.#processNumbers.set(name, number);
    return number;
  }

  /** Events that are added from now on belong to new processes, even if their names are known. */
  renewProcesses(): void {
    this.#processNumbers.clear();
  }

  /** A new process, even if others have the same name. */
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

  /** Frees the memory of the times, a quarter of the table, once the order is settled. */
  freeTimes(): void {
    this.timeSpan = measureTimeSpan(this.time.subarray(0, this.size));
    this.time = new Float64Array(0);
    this.timeRemainder = new Float64Array(0);
  }

  /** Marks the last event as part of a final read. */
  markFinal(): void {
    this.finalReads.add(this.size - 1);
  }

  /** Changes the order of the rows. @param rows for each new row its old one */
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

  /** Allocates memory for this many events at once. */
  reserve(rows: number): void {
    if (rows <= this.type.length) return;
    this.type = growBytes(this.type, rows);
    this.process = growInts(this.process, rows);
    this.verb = growInts(this.verb, rows);
    this.key = growInts(this.key, rows);
    this.value = growInts(this.value, rows);
    this.pairFirst = growInts(this.pairFirst, rows);
    this.time = growFloats(this.time, rows);
    this.line = growInts(this.line, rows);
  }
}

function pickInts(column: Int32Array, rows: Int32Array): Int32Array<ArrayBuffer> {
  return Int32Array.from(rows, (row) => column[row] ?? 0);
}

function measureTimeSpan(times: Float64Array): readonly [number, number] {
  let from = Number.POSITIVE_INFINITY;
  let to = Number.NEGATIVE_INFINITY;
  for (const time of times) {
    from = Math.min(from, time);
    to = Math.max(to, time);
  }
  return [from, to];
}
