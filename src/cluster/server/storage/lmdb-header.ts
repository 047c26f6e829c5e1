import { existsSync, fstatSync, ftruncateSync, readSync } from 'node:fs';
import { openDescriptor } from '../../../base/os/open-descriptor.ts';

// An LMDB 1.0 file, as built by lmdb-js, starts with two meta pages, of which the newer one is current. The offsets
// below are relative to a meta page. Source: lmdb-js, dependencies/lmdb/libraries/liblmdb/mdb.c.
const META_BYTES = 152;
const MAGIC = 0xbeefc0de;
const MAGIC_OFFSET = 24;
const PAGE_SIZE_OFFSET = 48;
const LAST_PAGE_OFFSET = 144;
/** Trailing pages that a healthy file may lack: a transaction can allocate and free them without writing. */
const MAX_UNWRITTEN_PAGES = 32;

/**
 * Sanity-checks an LMDB file before it is opened. LMDB memory-maps the file, so a truncated or foreign one
 * would crash the process. If only unwritten trailing pages are missing, the file is extended.
 * @returns a description of the problem, or undefined if the file is fine or does not exist yet
 */
export function checkAndPadLmdbFile(path: string): string | undefined {
  if (!existsSync(path)) return undefined;
  using file = openDescriptor(path, 'r+');
  const { size } = fstatSync(file.fd);
  if (size === 0) return undefined;
  const firstMeta = readMetaPage(file.fd, 0);
  if (firstMeta.readUInt32LE(MAGIC_OFFSET) !== MAGIC) return 'it is not an LMDB file';
  const pageSize = firstMeta.readUInt32LE(PAGE_SIZE_OFFSET);
  const secondMeta = readMetaPage(file.fd, pageSize);
  if (secondMeta.readUInt32LE(MAGIC_OFFSET) !== MAGIC) return 'its second page is corrupt';
  const lastPageNumbers = [firstMeta, secondMeta].map((meta) =>
    Number(meta.readBigUInt64LE(LAST_PAGE_OFFSET)),
  );
  const expectedSize = (Math.max(...lastPageNumbers) + 1) * pageSize;
  if (size < expectedSize - MAX_UNWRITTEN_PAGES * pageSize)
    return `${expectedSize - size} bytes are missing at its end`;
  // Pad with zeros, because reading a mapped page past the end of the file would crash the process.
  if (size < expectedSize) ftruncateSync(file.fd, expectedSize);
  return undefined;
}

/** Reads the start of a meta page. Bytes past the end of the file read as zeros. */
function readMetaPage(fd: number, position: number): Buffer {
  const meta = Buffer.alloc(META_BYTES);
  readSync(fd, meta, 0, META_BYTES, position);
  return meta;
}
