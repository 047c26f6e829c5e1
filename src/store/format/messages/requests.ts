import { flag, oneOf, trueIfPresent, uint } from '../../../base/codec/basic.ts';
import { list, maybe, optional, orNull } from '../../../base/codec/compound.ts';
import { object } from '../../../base/codec/object.ts';
import type { KeyRange, Listing } from '../../../base/model/listing.ts';
import { key, maybeRequest, node, request } from '../../../sim/trace/fields/ids.ts';
import { listedKey, listing } from '../../../sim/trace/fields/listing.ts';
import { verb } from '../../../sim/trace/fields/operation.ts';
import { keyVersion, storedRecord, version } from '../../../sim/trace/fields/record.ts';
import { formatListing } from '../../../sim/trace/format/listing.ts';
import { formatKey, formatVersion } from '../../../sim/trace/format/name.ts';
import { formatKeyVersions, formatRecord, formatShortList } from '../../../sim/trace/format/record.ts';
import { createFullScan } from '../../node/listing/listing-message.ts';
import type { ScannedKeys } from '../../node/listing/scan-keys.ts';
import { targetIncarnations } from '../target-incarnations.ts';
import type { MessageTable } from './message-table.ts';

/**
 * What a replica did with a write: applied it, or refused it because the key is `absent` or `exists`, or
 * because it has a newer record (`superseded`) or has `promised` a higher ballot.
 */
const judgement = oneOf(['applied', 'absent', 'exists', 'superseded', 'promised']);

const writeVerb = oneOf(['create', 'update', 'put', 'delete']);
const keyRange = object<KeyRange>({ start: maybe(key), end: maybe(key), isReversed: flag });
const replicas = list(node);
/** In a Paxos rejection: the higher ballot that the replica has already promised. */
const higher = optional(version);

/**
 * Wire codes, fields and trace texts for the messages between a coordinator and the replicas of a key: writes
 * (`replicate`), reads (`fetch`), repair (`store`), Paxos for compare-and-set (`prepare`, `accept`) and key
 * listings (`scan`, `confirm`). Each is followed by its reply. `store/node/message.ts` documents them. Codes are unique across
 * all tables of messages, so a gap here is a code of another table.
 */
export const REQUEST_MESSAGES = {
  replicate: {
    code: 22,
    fields: {
      request,
      verb: writeVerb,
      record: storedRecord,
      replicas,
      atomic: optional(trueIfPresent),
      incarnations: targetIncarnations,
    },
    format: (message) => `${message.verb} ${formatRecord(message.record)} (operation ${message.request})`,
  },
  replicated: {
    code: 23,
    fields: { request, judgement, version: orNull(version) },
    format: (message) => `${message.judgement} (operation ${message.request})`,
  },
  // The reply to a `replicate` whose coordinator did not know the replica's incarnation.
  unheard: {
    code: 24,
    fields: { request, incarnation: uint },
    format: (message) => `send again to incarnation ${message.incarnation} (operation ${message.request})`,
  },
  fetch: {
    code: 25,
    fields: { request, key, incarnations: targetIncarnations },
    format: (message) => `fetch ${formatKey(message.key)} (operation ${message.request})`,
  },
  fetched: {
    code: 26,
    fields: { request, record: orNull(storedRecord), promised: optional(version) },
    format: ({ record, request }) => `fetched ${formatRecord(record)} (operation ${request})`,
  },
  store: {
    code: 27,
    // `request` is absent if the records come from rebalancing (stabilization) instead of a read repair.
    fields: { request: maybeRequest, records: list(storedRecord), incarnations: targetIncarnations },
    format: ({ records, request }) => {
      const purpose = request === undefined ? 'stabilization' : `read repair, operation ${request}`;
      return `store ${formatShortList(records.map(formatRecord))} (${purpose})`;
    },
  },
  stored: {
    code: 28,
    fields: { request, promised: optional(version) },
    format: ({ promised, request }) => {
      const result = promised === undefined ? 'stored' : 'not stored, a higher ballot is promised';
      return `${result} (read repair, operation ${request})`;
    },
  },
  prepare: {
    code: 29,
    fields: { request: maybeRequest, key, ballot: version, incarnations: targetIncarnations },
    format: (message) => `prepare ${formatKey(message.key)} under ${formatVersion(message.ballot)}`,
  },
  promised: {
    code: 30,
    fields: { request: maybeRequest, ballot: version, record: orNull(storedRecord), higher },
    format: ({ ballot, record, higher }) =>
      higher === undefined
        ? `promised ${formatVersion(ballot)}, holds ${formatRecord(record)}`
        : `no promise of ${formatVersion(ballot)}: ${formatVersion(higher)} is higher`,
  },
  accept: {
    code: 31,
    fields: { request: maybeRequest, verb, record: storedRecord, replicas, incarnations: targetIncarnations },
    format: ({ record, request }) =>
      `accept ${formatRecord(record)}${request === undefined ? '' : ` (operation ${request})`}`,
  },
  accepted: {
    code: 32,
    fields: { request: maybeRequest, ballot: version, higher },
    format: ({ ballot, higher }) =>
      higher === undefined
        ? `accepted ${formatVersion(ballot)}`
        : `not accepted ${formatVersion(ballot)}: ${formatVersion(higher)} is higher`,
  },
  scan: {
    code: 35,
    fields: { request, listing },
    format: (message) => `scan for ${formatListing(message.listing)} (listing ${message.request})`,
  },
  'scan-range': {
    code: 55,
    fields: { request, listing, range: keyRange },
    format: ({ request, listing, range }) => `${formatScan(listing, range)} (listing ${request})`,
  },
  scanned: {
    code: 36,
    fields: { request, keys: list(listedKey), done: flag },
    format: (message) => `scanned: ${formatScannedKeys(message)} (listing ${message.request})`,
  },
  'scan-sparse': {
    code: 68,
    fields: { request, attempt: uint, listing, range: maybe(keyRange), shownKeys: list(key) },
    format: ({ request, listing, range, shownKeys }) => {
      const shown = shownKeys.length === 0 ? '' : ` except ${formatShortList(shownKeys.map(formatKey))}`;
      return `${formatScan(listing, range)}, without decided tombstones${shown} (listing ${request})`;
    },
    downgrade: ({ request, listing, range }) => createFullScan(request, listing, range),
  },
  'scanned-sparse': {
    code: 69,
    fields: { request, attempt: uint, keys: list(listedKey), done: flag },
    format: (message) =>
      `scanned without decided tombstones: ${formatScannedKeys(message)} (listing ${message.request})`,
    // A node of 0.14.0 never asks for it, and would take a skipped tombstone for a missing record.
    downgrade: () => undefined,
  },
  confirm: {
    code: 70,
    fields: { tombstones: list(keyVersion) },
    format: ({ tombstones }) => `confirm the tombstones ${formatKeyVersions(tombstones)}`,
    downgrade: () => undefined,
  },
  confirmed: {
    code: 71,
    fields: { tombstones: list(keyVersion) },
    format: ({ tombstones }) => `holds the tombstones ${formatKeyVersions(tombstones)}`,
    downgrade: () => undefined,
  },
} satisfies Partial<MessageTable>;

function formatScan(selection: Listing, range: KeyRange | undefined): string {
  if (range === undefined) return `scan for ${formatListing(selection)}`;
  const bounds = [range.start, range.end].map((bound) => (bound === undefined ? 'any' : formatKey(bound)));
  return `scan ${range.isReversed ? 'backwards ' : ''}for ${formatListing(selection)}, from ${bounds.join(' to ')}`;
}

function formatScannedKeys({ keys, done }: ScannedKeys): string {
  const names = keys.map(({ key, live }) => `${formatKey(key)}${live ? '' : ' deleted'}`);
  return `${formatShortList(names)}${done ? ', no more' : ''}`;
}
