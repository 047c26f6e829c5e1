/** What the readers of all stores offer. A record is a row in the reader's own encoding, and is parsed only if needed. */
import { addValue, type Row, type TableSchema } from '../traffic/stored-data.ts';
import type { Catalog } from './catalog.ts';
import type { Sequence } from './sequences.ts';

/** A table with at most this many rows is read after every run. */
export const MAX_SMALL_ROWS = 100;
/** A table with more rows is compared by buckets. */
export const MAX_KEPT_ROWS = 5000;
/** A power of two. */
export const BUCKET_COUNT = 1024;

/** It may be passed to a later reader of the same store. */
export interface StoredTable {
  readonly schema: TableSchema;
  /** These two identify it. */
  readonly database: string;
  readonly path: string;
  /** Tells people which of the tables of its name it is. */
  readonly scope: string;
  /** The expressions that select its values, if the reader needs them. */
  readonly expressions?: readonly string[];
  /** Set if its values are of a type that can be read only as bytes. */
  readonly rawType?: string | undefined;
  toRow(record: string): Row;
}

/** For each bucket that has rows, their number and the sum of their hashes. */
export type Digests = ReadonlyMap<number, { readonly count: number; readonly sum: string }>;

/** Each method may throw a `StoreError`. */
export interface StoreReader {
  /** @param since an earlier list, and all keys of Redis that have been written after it */
  listTables(since?: {
    readonly tables: readonly StoredTable[];
    readonly keys: readonly string[];
  }): readonly StoredTable[];
  /** @param limit how many records of each table are enough */
  readRecords(tables: readonly StoredTable[], limit?: number): readonly (readonly string[])[];
  /** Makes later readings of these tables cheaper. */
  warmUp?(tables: readonly StoredTable[]): void;
  /** For a store that can hash its rows. */
  readonly buckets?: {
    digest(table: StoredTable): Digests;
    read(table: StoredTable, buckets: readonly number[]): readonly string[];
  };
  readCatalog?(): Catalog;
  listSequences?(): readonly (Sequence & { restart(next: bigint): void })[];
  /** Runs SQL, or a command of MongoDB as JSON. */
  execute?(database: string, command: string): void;
  /** Returns the texts that a constraint or an enumerated type of this name allows. */
  listAllowed?(name: string): readonly string[];
  close?(): void;
}

/** @param rows each with a bucket, a count and a sum */
export function toDigests(rows: readonly (readonly (string | null)[])[]): Digests {
  return new Map(
    rows.map(([bucket, count, sum]) => [Number(bucket), { count: Number(count), sum: `${sum}` }]),
  );
}

export function zipRow(
  columns: readonly string[],
  parse: (record: string) => readonly (string | null)[],
): StoredTable['toRow'] {
  return (record) => {
    const row: Row[number][] = [];
    for (const [index, value] of parse(record).entries()) addValue(row, columns[index] ?? '', value);
    return row;
  };
}
