/** Rolls back the transaction that a killed process has left in a file of SQLite. Source: its "Database File Format", section 3. */

const MAGIC = Buffer.from('d9d505f920a163d7', 'hex');
const HEADER_BYTES = 28;

/** The build of SQLite that reads the file takes its own lock for that of a writer, and so leaves the journal alone. */
export function rollBack(database: Buffer, journal: Buffer): Buffer {
  const isHeader = (at: number): boolean =>
    at + HEADER_BYTES <= journal.length && MAGIC.equals(journal.subarray(at, at + MAGIC.length));
  if (!isHeader(0)) return database;
  const [pageCount = 0, sectorBytes = 0, pageBytes = 0] = [16, 20, 24].map((at) => journal.readUInt32BE(at));
  if (sectorBytes < HEADER_BYTES || pageCount * pageBytes > database.length + journal.length) return database;
  const restored = Buffer.concat([database], pageCount * pageBytes);
  for (let at = 0; isHeader(at); at = Math.ceil(at / sectorBytes) * sectorBytes) {
    const [recordCount, nonce] = [journal.readUInt32BE(at + 8), journal.readUInt32BE(at + 12)];
    at += sectorBytes;
    for (
      let left = recordCount;
      left > 0 && at + pageBytes + 8 <= journal.length;
      left -= 1, at += pageBytes + 8
    ) {
      const [number, page] = [journal.readUInt32BE(at), journal.subarray(at + 4, at + 4 + pageBytes)];
      let sum = nonce;
      for (let index = pageBytes - 200; index > 0; index -= 200) sum += page[index] ?? 0;
      if (number === 0 || sum >>> 0 !== journal.readUInt32BE(at + 4 + pageBytes)) return restored;
      if (number <= pageCount) page.copy(restored, (number - 1) * pageBytes);
    }
  }
  return restored;
}
