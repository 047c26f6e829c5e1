/** The number of an entry of a `PackedMap`. It stays while the key does, and is then given to another key. */
export type Row = number;

/** 256 KiB. A full chunk is never copied. */
const CHUNK_BITS = 15;
const CHUNK_MASK = (1 << CHUNK_BITS) - 1;
const MIN_LENGTH = 8;

/** A number for each row, which is 0 at first. */
export class Column {
  readonly #chunks: Float64Array[] = [];

  get(row: Row): number {
    return this.#chunks[row >>> CHUNK_BITS]?.[row & CHUNK_MASK] ?? 0;
  }

  set(row: Row, value: number): void {
    const index = row & CHUNK_MASK;
    let chunk = this.#chunks[row >>> CHUNK_BITS];
    if (chunk === undefined || index >= chunk.length) {
      const longer = new Float64Array(Math.min(CHUNK_MASK + 1, Math.max(MIN_LENGTH, 4 * row)));
      if (chunk !== undefined) longer.set(chunk);
      chunk = longer;
      this.#chunks[row >>> CHUNK_BITS] = chunk;
    }
    chunk[index] = value;
  }
}
