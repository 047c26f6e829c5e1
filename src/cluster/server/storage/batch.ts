import type { FileHandle } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import { unlessThrown } from '../../../base/lib/attempt.ts';
import { logEntryField } from '../../../store/format/log-entry.ts';
import type { LogEntry } from '../../../store/node/log-entry.ts';
import { CorruptDataError, Reader } from '../codec/reader.ts';
import { ShortKeyWriter } from '../codec/short-key-writer.ts';
import { FileWindow } from './file-window.ts';

/** Log entries that are written to disk together. `firstIndex` is the log index of the first entry. */
export interface Batch {
  readonly firstIndex: number;
  readonly entries: readonly LogEntry[];
}

/** The header: a CRC-32 of the rest of the batch, and the payload length. Both are little-endian uint32. */
const HEADER_BYTES = 8;
const LENGTH_OFFSET = 4;
/** Enough bytes for the header and the longest possible varint of `firstIndex`. */
const PEEK_BYTES = HEADER_BYTES + 8;
/** The default read buffer: 2 MiB, enough for two snapshot chunks with small values. */
const WINDOW_BYTES = 2 * 1024 * 1024;

const writer = new ShortKeyWriter();

/** Encodes a batch for a log or snapshot file: `crc32, length, firstIndex (varint), entries...`. */
export function encodeBatch({ firstIndex, entries }: Batch): Buffer {
  // Placeholders for the checksum and the length.
  writer.int32(0);
  writer.int32(0);
  writer.uint(firstIndex);
  for (const entry of entries) logEntryField.write(writer, entry);
  const encoded = writer.take();
  encoded.writeUInt32LE(encoded.length - HEADER_BYTES, LENGTH_OFFSET);
  encoded.writeUInt32LE(crc32(encoded.subarray(LENGTH_OFFSET)), 0);
  return encoded;
}

const ZEROS = Buffer.alloc(4096);

/**
 * Yields the intact batches of a file in order. After corrupt data, it scans forward byte by byte for the
 * next valid batch. Memory use is bounded by `windowBytes`, or by one batch if that is larger.
 * @param firstIndex the log index of the file's first entry, taken from the file name
 * @returns whether the file ends with a torn (partly written) batch. Trailing zeros are preallocated space,
 * not a tear.
 */
export async function* readBatches(
  file: FileHandle,
  firstIndex: number,
  windowBytes = WINDOW_BYTES,
): AsyncGenerator<Batch, boolean> {
  const { size } = await file.stat();
  const window = new FileWindow(file, size, Math.max(windowBytes, PEEK_BYTES));
  // The file offset after the last valid batch, and the log index that should come next.
  let lastBatchEnd = 0;
  let nextIndex = firstIndex;
  let isTorn = false;
  for (let offset = 0; offset < size;) {
    const header = window.peek(offset, PEEK_BYTES) ?? (await window.load(offset, PEEK_BYTES));
    const payloadBytes = header.length > HEADER_BYTES ? header.readUInt32LE(LENGTH_OFFSET) : 0;
    const batchEnd = offset + HEADER_BYTES + payloadBytes;
    // Right after a valid batch, the next is expected. Elsewhere, a cheap check precedes the checksum.
    const isCandidate =
      payloadBytes > 0 &&
      batchEnd <= size &&
      (offset === lastBatchEnd || hasPlausibleIndex(header, nextIndex, offset - lastBatchEnd));
    // Read now, because loading the batch may overwrite the buffer behind `header`.
    const isNonZero = header[0] !== 0;
    const batch = isCandidate ? await loadBatch(window, offset, batchEnd - offset) : undefined;
    if (batch === undefined) {
      isTorn ||= isNonZero;
      // No batch has a header of zeros, so preallocated space is skipped in blocks.
      const isBlank = payloadBytes === 0 && window.peek(offset, ZEROS.length)?.equals(ZEROS);
      offset += isBlank ? ZEROS.length - HEADER_BYTES : 1;
      continue;
    }
    yield batch;
    offset = batchEnd;
    lastBatchEnd = batchEnd;
    nextIndex = batch.firstIndex + batch.entries.length;
    isTorn = false;
  }
  return isTorn;
}

/**
 * A cheap filter for scanning corrupt data: whether a batch with this header could follow the last valid one,
 * given that each lost entry took at least one byte. Computing a checksum at every byte of a large file would
 * take hours.
 */
function hasPlausibleIndex(header: Buffer, nextIndex: number, skippedBytes: number): boolean {
  try {
    const firstIndex = new Reader(header.subarray(HEADER_BYTES)).uint();
    return firstIndex >= nextIndex && firstIndex <= nextIndex + skippedBytes;
  } catch (error) {
    if (error instanceof CorruptDataError) return false;
    throw error;
  }
}

async function loadBatch(window: FileWindow, offset: number, batchBytes: number): Promise<Batch | undefined> {
  // A corrupt length could be gigabytes, so verify the checksum in chunks before loading the whole batch.
  if (batchBytes > window.capacity && !(await hasValidChecksum(window, offset, batchBytes))) return undefined;
  return parseBatch(window.peek(offset, batchBytes) ?? (await window.load(offset, batchBytes)));
}

async function hasValidChecksum(window: FileWindow, offset: number, batchBytes: number): Promise<boolean> {
  const expectedChecksum = (await window.load(offset, LENGTH_OFFSET)).readUInt32LE(0);
  const end = offset + batchBytes;
  let checksum = 0;
  for (let chunkStart = offset + LENGTH_OFFSET; chunkStart < end; chunkStart += window.capacity)
    checksum = crc32(await window.load(chunkStart, Math.min(window.capacity, end - chunkStart)), checksum);
  return checksum === expectedChecksum;
}

/** Decodes a batch. Returns undefined if it is corrupt. */
function parseBatch(encoded: Buffer): Batch | undefined {
  if (crc32(encoded.subarray(LENGTH_OFFSET)) !== encoded.readUInt32LE(0)) return undefined;
  const reader = new Reader(encoded.subarray(HEADER_BYTES));
  return unlessThrown(CorruptDataError, () => {
    const firstIndex = reader.uint();
    const entries: LogEntry[] = [];
    while (!reader.atEnd) entries.push(logEntryField.read(reader));
    return { firstIndex, entries };
  });
}
