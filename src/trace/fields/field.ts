/** Writes consecutive values as bytes; implemented by the `Writer` of live nodes. */
export interface ByteWriter {
  byte(value: number): void;
  /** An integer from 0 to 2^53 − 1. */
  uint(value: number): void;
  int32(value: number): void;
  text(value: string): void;
}

/** Reads what a `ByteWriter` wrote, and rejects anything else. */
export interface ByteReader {
  byte(): number;
  uint(): number;
  int32(): number;
  text(): string;
  /** Reads the length of a list whose elements each take at least this many bytes. */
  count(leastBytes: number): number;
  /** Rejects a value that is well-formed but invalid. */
  refuse(what: string): never;
}

/**
 * How values of one type are encoded: as bytes between nodes and on disks, as a hash in digests, and as JSON in
 * `trace.ndjson`.
 */
export interface Field<T> {
  readonly write: (writer: ByteWriter, value: T) => void;
  readonly read: (reader: ByteReader) => T;
  /** Adds the value to the hash `h`. */
  readonly digest: (h: number, value: T) => number;
  /** The value for JSON.stringify. Members that are `undefined` are left out. */
  readonly toJson: (value: T) => unknown;
  /** The name of the member in JSON, if it differs from that of the field. */
  readonly jsonName?: string;
}
