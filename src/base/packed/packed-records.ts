import type { Key, NodeId } from '../model/ids.ts';
import type { Lineage, RecordOutline, StoredRecord } from '../model/record.ts';
import type { Tick } from '../model/time.ts';
import type { Version } from '../model/version.ts';
import type { Row } from './column.ts';
import { PackedMap } from './packed-map.ts';
import type { Packer, Unpacker } from './packer.ts';

/** The table of a replica's records. Its marked rows are the values, as opposed to tombstones. */
export class PackedRecords extends PackedMap<Key, StoredRecord> {
  constructor() {
    super({ pack: packRecord, unpack: unpackRecord, isMarked: ({ value }) => value !== null });
  }

  getOutline(key: Key): RecordOutline | undefined {
    const row = this.findRow(key);
    return row === undefined ? undefined : unpackOutline(this.openValue(row), key);
  }

  getOutlineAt(row: Row): RecordOutline {
    const key = this.getKeyAt(row);
    return unpackOutline(this.openValue(row), key);
  }
}

export function packVersion(packer: Packer, { counter, writer, incarnation, expired }: Version): void {
  packer.number(counter);
  packer.number(writer);
  packer.number(incarnation);
  packer.flag(expired === true);
}

export function unpackVersion(unpacker: Unpacker): Version {
  const counter = unpacker.number();
  const writer = unpacker.number() as NodeId;
  const incarnation = unpacker.number();
  return unpacker.flag() ? { counter, writer, incarnation, expired: true } : { counter, writer, incarnation };
}

function packRecord(packer: Packer, { version, value, expires, lineage }: StoredRecord): void {
  packVersion(packer, version);
  packer.number(value === null ? 0 : 1 + value.length);
  packer.flag(expires !== undefined);
  if (expires !== undefined) packer.number(expires);
  if (value !== null) packer.text(value);
  packer.flag(lineage !== undefined);
  if (lineage !== undefined) packLineage(packer, lineage);
}

function unpackOutline(unpacker: Unpacker, key: Key): RecordOutline {
  const version = unpackVersion(unpacker);
  const size = unpacker.number();
  const expires = unpacker.flag() ? (unpacker.number() as Tick) : undefined;
  return { key, version, valueLength: size === 0 ? null : size - 1, expires };
}

function unpackRecord(unpacker: Unpacker, key: Key): StoredRecord {
  const { version, valueLength, expires } = unpackOutline(unpacker, key);
  const value = valueLength === null ? null : unpacker.text();
  const record: { -readonly [Name in keyof StoredRecord]: StoredRecord[Name] } = { key, version, value };
  if (expires !== undefined) record.expires = expires;
  if (unpacker.flag()) record.lineage = unpackLineage(unpacker);
  return record;
}

function packLineage(packer: Packer, { recent, forgotten }: Lineage): void {
  packer.number(recent.length);
  for (const { id, version } of recent) {
    packer.text(id);
    packVersion(packer, version);
  }
  packer.flag(forgotten !== undefined);
  if (forgotten !== undefined) packVersion(packer, forgotten);
}

function unpackLineage(unpacker: Unpacker): Lineage {
  const recent: Lineage['recent'][number][] = [];
  for (let count = unpacker.number(); count > 0; count -= 1)
    recent.push({ id: unpacker.text(), version: unpackVersion(unpacker) });
  return unpacker.flag() ? { recent, forgotten: unpackVersion(unpacker) } : { recent };
}
