/**
 * How the events that predate the default layout are hashed. Do not change this file: recorded digests depend
 * on it. New kinds need no entry. All numbers here are arbitrary seeds.
 */

import type { LegacyHashLayouts } from '../../base/codec/table.ts';
import { hashText, mixHash } from '../../base/lib/hash.ts';
import type { Operation, OperationResult } from '../../base/model/operation.ts';
import type { WatchEvent } from '../../base/model/watch-event.ts';
import type { SimulatorEvent, UncodedField } from './event.ts';
import { hashListing, selection, watchPosition } from './fields/listing.ts';
import { hashRecord, hashVersion } from './fields/record.ts';

/** Custom hash layouts for rare (non-packet) events. The recorder hashes their kind, tick and node separately. */
export const LEGACY_EVENT_HASHES: LegacyHashLayouts<SimulatorEvent, UncodedField> = {
  'host-created': 0,
  'host-started': 0,
  'host-crashed': 0,
  'host-paused': 0,
  'host-resumed': 0,
  'host-slowed': ({ byTicks }) => byTicks,
  'clock-changed': 0,
  'disk-changed': 0,
  'disk-damaged': ({ torn, rotten }) => (torn << 16) ^ rotten,
  'fault-installed': ({ fault, name, groups = [] }) => groups.flat().reduce(mixHash, hashText(name, fault)),
  'fault-removed': ({ fault }) => fault,
  healed: 0,
  'loss-changed': ({ loss }) => loss.numerator ^ (loss.denominator << 8),
  requested: ({ operation, request }) => hashOperation(operation) ^ request,
  'gave-up': ({ request }) => request,
  replied: ({ outcome, request }) => hashOutcome(outcome) ^ request,
  'act-skipped': [0, 'reason', 'act'],
  surveyed: ({ members, records }) =>
    records.reduce(
      (hash, record) => mixHash(record.replicas.reduce(mixHash, hash), hashRecord(record)),
      members.reduce(mixHash, members.length),
    ),
  'keys-requested': ({ listing, request }) => hashListing(listing) ^ request,
  'keys-replied': ({ page, request }) => {
    if (page.kind === 'failed') return hashText(page.reason, 3) ^ request;
    const next = page.next === undefined ? 4 : hashText(page.next, 5);
    return page.keys.reduce((hash, key) => hashText(key, hash), next) ^ request;
  },
  'watch-opened': ({ selection: watchedKeys, watch, after = [] }) =>
    watchPosition.digest(selection.digest(watch, watchedKeys), after),
  'watch-told': ({ told, watch }) => hashWatchEvent(told) ^ watch,
  'watch-closed': ({ watch }) => watch,
};

function hashOperation(operation: Operation): number {
  const value = 'value' in operation ? (operation.value ?? '') : '';
  const baseHash = hashText(operation.kind, hashText(operation.key, hashText(value, 12)));
  const withExpected = operation.kind === 'cas' ? hashText(operation.expected ?? '', baseHash) : baseHash;
  const withLevel = operation.level === undefined ? withExpected : hashText(operation.level, withExpected);
  const hash = operation.sloppy === true ? mixHash(withLevel, 1) : withLevel;
  const ttl = 'ttl' in operation ? operation.ttl : undefined;
  return ttl === undefined ? hash : mixHash(hash, ttl);
}

function hashOutcome(outcome: OperationResult): number {
  const detail = outcome.kind === 'ok' ? (outcome.value ?? '') : outcome.reason;
  return hashText(outcome.kind, hashText(detail, 13));
}

function hashWatchEvent(event: WatchEvent): number {
  if (event.kind === 'reached') return watchPosition.digest(2, event.position);
  const { key, value, version } = event;
  const hash = hashText(key, hashText(value ?? '', value === null ? 1 : 0));
  return mixHash(hash, version === undefined ? 0 : hashVersion(version));
}
