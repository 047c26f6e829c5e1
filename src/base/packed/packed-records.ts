import type { Key, NodeId } from '../model/ids.ts';
import type { Lineage, StoredRecord } from '../model/record.ts';
import type { Tick } from '../model/time.ts';
import type { Version } from '../model/version.ts';
import type { Row } from './column.ts';
import { PackedMap } from './packed-map.ts';
import type { Packer, Unpacker } from './packer.ts';

/** The parts that a record has. */
const VALUE = 1;
const EXPIRES = 2;
const LINEAGE = 4;

/** The table of a replica's records. Its marked rows are the values, as opposed to tombstones. */
export class PackedRecords extends PackedMap<Key, StoredRecord> {
  constructor() {
    super({ pack: packRecord, unpack: unpackRecord, isMarked: ({ value }) => value !== null });
  }

  /** Reads neither the key nor the value. */
  getVersionAt(row: Row): Version {
    return unpackVersion(this.openValue(row));
  }
}

export function packVersion(packer: Packer, { counter, writer, incarnation, expired }: Version): void {
  packer.number(counter);
  packer.number(writer);
  packer.number(incarnation);
  packer.number(Number(expired === true));
}

export function unpackVersion(unpacker: Unpacker): Version {
  const counter = unpacker.number();
  const writer = unpacker.number() as NodeId;
  const incarnation = unpacker.number();
  return unpacker.number() === 0
    ? { counter, writer, incarnation }
    : { counter, writer, incarnation, expired: true };
}

function packRecord(packer: Packer, { version, value, expires, lineage }: StoredRecord): void {
  packVersion(packer, version);
  packer.number(
    (value === null ? 0 : VALUE) |
      (expires === undefined ? 0 : EXPIRES) |
      (lineage === undefined ? 0 : LINEAGE),
  );
  if (value !== null) packer.text(value);
  if (expires !== undefined) packer.number(expires);
  if (lineage !== undefined) packLineage(packer, lineage);
}

function unpackRecord(unpacker: Unpacker, key: Key): StoredRecord {
  const version = unpackVersion(unpacker);
  const parts = unpacker.number();
  const value = parts & VALUE ? unpacker.text() : null;
  const record: { -readonly [Name in keyof StoredRecord]: StoredRecord[Name] } = { key, version, value };
  if (parts & EXPIRES) record.expires = unpacker.number() as Tick;
  if (parts & LINEAGE) record.lineage = unpackLineage(unpacker);
  return record;
}

function packLineage(packer: Packer, { recent, forgotten }: Lineage): void {
  packer.number(recent.length);
  for (const { id, version } of recent) {
    packer.text(id);
    packVersion(packer, version);
  }
  packer.number(Number(forgotten !== undefined));
  if (forgotten !== undefined) packVersion(packer, forgotten);
}

function unpackLineage(unpacker: Unpacker): Lineage {
  const recent: Lineage['recent'][number][] = [];
  for (let count = unpacker.number(); count > 0; count -= 1)
    recent.push({ id: unpacker.text(), version: unpackVersion(unpacker) });
  return unpacker.number() === 0 ? { recent } : { recent, forgotten: unpackVersion(unpacker) };
}
