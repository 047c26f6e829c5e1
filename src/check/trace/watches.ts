import type { Key } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import { count } from '../../lib/words.ts';
import type { RareEvent } from '../../trace/event.ts';
import type { Verdict } from '../verdict.ts';
import { broken, holds, undecided } from '../verdict.ts';
import type { Copy } from './survey.ts';
import { findCopiesByKey, findNewestCopy, toSurveyEvent } from './survey.ts';
import type { TraceIndex } from './trace-index.ts';
import type { Judgement, TraceWitness } from './witness.ts';
import { compareVersions, formatVersion } from './writes.ts';
import { WrittenValues } from './written-values.ts';

type WatchOpened = Extract<RareEvent, { readonly kind: 'watch-opened' }>;
type Notification = Extract<RareEvent, { readonly kind: 'watch-told' }>;
type Change = Extract<Notification['told'], { readonly kind: 'changed' }>;

/** A change that a watcher received. */
interface ReceivedChange {
  readonly event: Notification;
  readonly change: Change;
}

/** A watching client. It may open several watches in turn, on different nodes. */
interface Watcher {
  readonly opened: WatchOpened;
  /** The changes that the client received, by key, in order. */
  readonly received: Map<Key, ReceivedChange[]>;
}

/**
 * Checks the change notifications that watching clients receive. For each watcher and key:
 *
 * - The key matches the watcher's selection.
 * - A delete without a version follows a value.
 * - Versions never decrease, and come from writes that did not fail.
 * - No received change is lost: at the end of the run, some node has that version or a newer version.
 * - If the run healed all faults, the last change received is the newest version on any node.
 */
export function checkWatches(trace: TraceIndex): Judgement {
  const watchers = collectWatchers(trace);
  const changes = [...watchers.values()].flatMap(({ received }) => [...received.values()].flat());
  const seen = `${count(changes.length, 'change')} sent to ${count(watchers.size, 'watcher')}`;
  if (changes.length === 0) return { verdict: undecided('no watcher received a change'), seen };
  return { verdict: judge(trace, [...watchers.values()]), seen };
}

function collectWatchers(trace: TraceIndex): ReadonlyMap<number, Watcher> {
  const watchers = new Map<number, Watcher>();
  const watcherByWatch = new Map<number, Watcher>();
  for (const { event } of trace.watches) {
    if (event.kind === 'watch-opened') {
      const watcher = watchers.get(event.client) ?? { opened: event, received: new Map() };
      watchers.set(event.client, watcher);
      watcherByWatch.set(event.watch, watcher);
    }
    if (event.kind !== 'watch-told' || event.told.kind !== 'changed') continue;
    const received = watcherByWatch.get(event.watch)?.received;
    const { key } = event.told;
    received?.set(key, [...(received.get(key) ?? []), { event, change: event.told }]);
  }
  return watchers;
}

function judge(trace: TraceIndex, watchers: readonly Watcher[]): Verdict<TraceWitness> {
  const writtenValues = new WrittenValues(trace);
  const copies = findCopiesByKey(trace);
  for (const watcher of watchers) {
    for (const [key, received] of watcher.received) {
      const violation =
        findUnselectedKey(watcher, key, received) ??
        findPhantomDeletion(key, received) ??
        findDecreasingVersion(key, received) ??
        findFabrication(writtenValues, key, received) ??
        findLostChange(key, received, copies.get(key) ?? []);
      if (violation !== undefined) return broken(violation);
    }
    // Without healing, a change may never reach the watched node.
    if (trace.healed === undefined) continue;
    for (const [key, keyCopies] of copies) {
      const missedChange = findMissedChange(watcher, key, findNewestCopy(keyCopies));
      if (missedChange !== undefined) return broken(missedChange);
    }
  }
  return holds;
}

function findUnselectedKey(
  { opened }: Watcher,
  key: Key,
  [firstChange]: readonly ReceivedChange[],
): TraceWitness | undefined {
  if (firstChange === undefined || isSelected(key, opened.selection)) return undefined;
  return createWitness('a key that is not watched', `the watcher did not select ${key}`, [
    opened,
    firstChange.event,
  ]);
}

/**
 * A node reports a delete without a version if it has no record of the key. That is legal only right after a
 * value.
 */
function findPhantomDeletion(key: Key, received: readonly ReceivedChange[]): TraceWitness | undefined {
  let previousChange: ReceivedChange | undefined;
  for (const receivedChange of received) {
    if (receivedChange.change.version === undefined && (previousChange?.change.value ?? null) === null) {
      const events =
        previousChange === undefined ? [receivedChange.event] : [previousChange.event, receivedChange.event];
      return createWitness(
        'a deletion of nothing',
        `the watcher had received no value of ${key} before`,
        events,
      );
    }
    previousChange = receivedChange;
  }
  return undefined;
}

function findDecreasingVersion(key: Key, received: readonly ReceivedChange[]): TraceWitness | undefined {
  let previousChange: ReceivedChange | undefined;
  for (const receivedChange of received) {
    const { version } = receivedChange.change;
    if (version === undefined) continue;
    const previousVersion = previousChange?.change.version;
    if (
      previousChange !== undefined &&
      previousVersion !== undefined &&
      compareVersions(version, previousVersion) < 0
    )
      return createWitness(
        'versions out of order',
        `${formatReceived(key, version)} after ${formatVersion(previousVersion)}`,
        [previousChange.event, receivedChange.event],
      );
    previousChange = receivedChange;
  }
  return undefined;
}

function findFabrication(
  writtenValues: WrittenValues,
  key: Key,
  received: readonly ReceivedChange[],
): TraceWitness | undefined {
  for (const { event, change } of received) {
    const { version, value } = change;
    const fabrication =
      version === undefined ? undefined : writtenValues.findFabrication(key, version, value);
    if (version === undefined || fabrication === undefined) continue;
    const why = formatReceived(key, version);
    if (fabrication.kind === 'never-written')
      return createWitness('a change that nobody wrote', why, [event]);
    const { requested, replied } = fabrication.request;
    const writeEvents = [...requested, ...replied].map((writeEvent) => writeEvent.event);
    return createWitness('a write that failed', why, [...writeEvents, event]);
  }
  return undefined;
}

/**
 * Finds a received change that is newer than every node's final record. Keys without any record are skipped,
 * since they may have been deleted and purged.
 */
function findLostChange(
  key: Key,
  received: readonly ReceivedChange[],
  copies: readonly Copy[],
): TraceWitness | undefined {
  const newestCopy = findNewestCopy(copies);
  const lostChange = received.find(
    ({ change: { version } }) =>
      version !== undefined &&
      newestCopy !== undefined &&
      compareVersions(version, newestCopy.record.version) > 0,
  );
  if (lostChange?.change.version === undefined || newestCopy === undefined) return undefined;
  const why = `${formatReceived(key, lostChange.change.version)}, and no live node holds that or a newer version`;
  return createWitness('a received change was lost', why, [lostChange.event, toSurveyEvent(newestCopy)]);
}

/** Returns a witness if the watcher never received the final version of a key that it watches. */
function findMissedChange(
  { opened, received }: Watcher,
  key: Key,
  newestCopy: Copy | undefined,
): TraceWitness | undefined {
  if (newestCopy === undefined || !isSelected(key, opened.selection)) return undefined;
  const lastChange = received.get(key)?.at(-1);
  const version = lastChange?.change.version;
  if (version !== undefined && compareVersions(version, newestCopy.record.version) === 0) return undefined;
  // Any delete will do, because the watched node may have purged the tombstone and lost its version.
  if (newestCopy.record.value === null && lastChange !== undefined && lastChange.change.value === null)
    return undefined;
  const why = `watcher ${opened.client} never received ${key} as ${formatVersion(newestCopy.record.version)}`;
  return createWitness('a newest version that was not sent', why, [
    opened,
    ...(lastChange === undefined ? [] : [lastChange.event]),
    toSurveyEvent(newestCopy),
  ]);
}

/**
 * Returns true if the watch covers the key. Duplicates the store's logic on purpose, to keep the checker
 * independent.
 */
function isSelected(key: Key, { prefix, isSingleKey }: WatchOpened['selection']): boolean {
  return isSingleKey === true ? key === prefix : key.startsWith(prefix);
}

function formatReceived(key: Key, version: Version): string {
  return `the watcher received ${key} as ${formatVersion(version)}`;
}

function createWitness(kind: string, why: string, events: readonly RareEvent[]): TraceWitness {
  return { kind, why, events };
}
