import type { Lineage, StoredRecord } from '../../core/record.ts';
import type { NodeIncarnation } from '../../core/replication/target-incarnations.ts';
import type { KeyVersion, Version } from '../../core/version.ts';
import { absorb, hashText } from '../../lib/hash.ts';
import { text, trueIfPresent, uint } from './basic.ts';
import { list, omittedFromJson, optional } from './compound.ts';
import type { Field } from './field.ts';
import { key, node, tick } from './ids.ts';
import type { Fields } from './object.ts';
import { object } from './object.ts';

// Fields of versions and stored records.

export const version = object<Version>(
  { counter: uint, writer: node, incarnation: uint, expired: optional(trueIfPresent) },
  { digest: (h, value) => absorb(h, hashVersion(value)) },
);

export function hashVersion({ counter, writer, incarnation, expired }: Version): number {
  const hash = absorb(absorb(absorb(1, counter), writer), incarnation);
  // Inverted, so that the tombstone of an expired value has another hash than the value. Recorded digests depend on it.
  return expired === true ? ~hash : hash;
}

/** The value of a record: a text, or null for a tombstone. */
export const value: Field<string | null> = {
  write: (writer, content) => {
    writer.byte(content === null ? 0 : 1);
    if (content !== null) writer.text(content);
  },
  read: (reader) => (reader.byte() === 0 ? null : reader.text()),
  digest: (h, content) => hashText(content ?? '', absorb(h, content === null ? 1 : 0)),
  toJson: (content) => content,
};

const lineage = object<Lineage>({
  recent: list(object({ id: text, version })),
  forgotten: optional(version),
});

export const RECORD_FIELDS: Fields<StoredRecord> = {
  key,
  version,
  value,
  expires: optional(tick),
  lineage: optional(lineage),
};

export const storedRecord = object<StoredRecord>(RECORD_FIELDS, {
  digest: (h, value) => absorb(h, hashRecord(value)),
});

/** Hashes a record without its lineage, which follows from the rest. */
export function hashRecord({ key, version, value, expires }: StoredRecord): number {
  const keyAndValueHash = hashText(key, hashText(value ?? '', value === null ? 1 : 0));
  const hash = absorb(keyAndValueHash, hashVersion(version));
  return expires === undefined ? hash : absorb(hash, expires);
}

export const keyVersion = object<KeyVersion>({ key, version });

/** The incarnations that a request is addressed to. */
export const targetIncarnations = optional(
  omittedFromJson(list(object<NodeIncarnation>({ node, incarnation: uint }))),
);
