import { formatCount } from '../../base/lib/words.ts';
import type { Key } from '../../base/model/ids.ts';
import type { Version } from '../../base/model/version.ts';
import { addToList, getOrAdd } from '../../check/collections.ts';
import { listRequestAndReply } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, undecided, type Verdict } from '../../check/verdict.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { type FinalCopy, findCopiesByKey, findNewestCopy, toFinalStateEvent } from './final-copies.ts';
import type { StoreTrace } from './store-trace.ts';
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
 * - A node that has no record of the key reports a delete without a version. That must follow a value.
 * - Versions never decrease, and come from writes that did not fail.
 * - No received change is lost: at the end of the run, some node has that version or a newer version.
 * - If the run healed all faults, the last change received is the newest version on any node.
 */
export function checkWatches(trace: StoreTrace): Judgement {
  const watchers = collectWatchers(trace);
  const changes = [...watchers.values()].flatMap(({ received }) => [...received.values()].flat());
  const seen = `${formatCount(changes.length, 'change')} sent to ${formatCount(watchers.size, 'watcher')}`;
  if (changes.length === 0) return { verdict: undecided('no watcher received a change'), seen };
  return { verdict: checkEachWatcher(trace, [...watchers.values()]), seen };
}

function collectWatchers(trace: StoreTrace): ReadonlyMap<number, Watcher> {
  const watchers = new Map<number, Watcher>();
  const watcherByWatch = new Map<number, Watcher>();
  for (const { event } of trace.watches) {
    if (event.kind === 'watch-opened') {
      const watcher = getOrAdd(watchers, event.client, () => ({ opened: event, received: new Map() }));
      watcherByWatch.set(event.watch, watcher);
    }
    if (event.kind !== 'watch-told' || event.told.kind !== 'changed') continue;
    const received = watcherByWatch.get(event.watch)?.received;
    if (received !== undefined) addToList(received, event.told.key, { event, change: event.told });
  }
  return watchers;
}

function checkEachWatcher(trace: StoreTrace, watchers: readonly Watcher[]): Verdict<TraceWitness> {
  const writtenValues = new WrittenValues(trace);
  const copies = findCopiesByKey(trace);
  for (const watcher of watchers) {
    for (const [key, received] of watcher.received) {
      const violation =
        findUnselectedKey(watcher, key, received) ??
        findPhantomDeletion(key, received) ??
        findDecreasingVersion(key, received) ??
        findFabrication(writtenValues, key, received) ??
        findUndurableChange(key, received, copies.get(key) ?? []);
      if (violation !== undefined) return broken(violation);
    }
    // Without healing, a change may never reach the watched node.
    if (trace.healed === undefined) continue;
    for (const [key, keyCopies] of copies) {
      const missedChange = findUndeliveredChange(watcher, key, findNewestCopy(keyCopies));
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
  const why = `the watcher did not select ${key}`;
  return { kind: 'a key that is not watched', why, events: [opened, firstChange.event] };
}

/** Finds a delete without a version that does not follow a value. */
function findPhantomDeletion(key: Key, received: readonly ReceivedChange[]): TraceWitness | undefined {
  for (const [index, { event, change }] of received.entries()) {
    const previous = received[index - 1];
    const followsValue = previous !== undefined && previous.change.value !== null;
    if (change.version !== undefined || followsValue) continue;
    const why = `the watcher had received no value of ${key} before`;
    return {
      kind: 'a deletion of nothing',
      why,
      events: previous === undefined ? [event] : [previous.event, event],
    };
  }
  return undefined;
}

function findDecreasingVersion(key: Key, received: readonly ReceivedChange[]): TraceWitness | undefined {
  let previous: { readonly event: Notification; readonly version: Version } | undefined;
  for (const { event, change } of received) {
    const { version } = change;
    if (version === undefined) continue;
    if (previous !== undefined && compareVersions(version, previous.version) < 0) {
      const why = `${formatReceived(key, version)} after ${formatVersion(previous.version)}`;
      return { kind: 'versions out of order', why, events: [previous.event, event] };
    }
    previous = { event, version };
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
    if (version === undefined) continue;
    const fabrication = writtenValues.findFabrication(key, version, value);
    if (fabrication === undefined) continue;
    const why = formatReceived(key, version);
    if (fabrication.kind === 'never-written')
      return { kind: 'a change that nobody wrote', why, events: [event] };
    return { kind: 'a write that failed', why, events: [...listRequestAndReply(fabrication.request), event] };
  }
  return undefined;
}

/**
 * Finds a received change that is newer than every node's final record. Keys without any record are skipped,
 * since they may have been deleted and purged.
 */
function findUndurableChange(
  key: Key,
  received: readonly ReceivedChange[],
  copies: readonly FinalCopy[],
): TraceWitness | undefined {
  const newestCopy = findNewestCopy(copies);
  if (newestCopy === undefined) return undefined;
  for (const { event, change } of received) {
    if (change.version === undefined || compareVersions(change.version, newestCopy.record.version) <= 0)
      continue;
    const why = `${formatReceived(key, change.version)}, and no live node holds that or a newer version`;
    return { kind: 'a received change was lost', why, events: [event, toFinalStateEvent(newestCopy)] };
  }
  return undefined;
}

/** Returns a witness if the watcher never received the final version of a key that it watches. */
function findUndeliveredChange(
  { opened, received }: Watcher,
  key: Key,
  newestCopy: FinalCopy | undefined,
): TraceWitness | undefined {
  if (newestCopy === undefined || !isSelected(key, opened.selection)) return undefined;
  const lastChange = received.get(key)?.at(-1);
  const version = lastChange?.change.version;
  if (version !== undefined && compareVersions(version, newestCopy.record.version) === 0) return undefined;
  // Any delete will do, because the watched node may have purged the tombstone and lost its version.
  if (newestCopy.record.value === null && lastChange?.change.value === null) return undefined;
  const why = `watcher ${opened.client} never received ${key} as ${formatVersion(newestCopy.record.version)}`;
  const events = [
    opened,
    ...(lastChange === undefined ? [] : [lastChange.event]),
    toFinalStateEvent(newestCopy),
  ];
  return { kind: 'a newest version that was not sent', why, events };
}

/** Returns true if the watch covers the key. Repeats the store's logic, to keep the checker independent. */
function isSelected(key: Key, { prefix, isSingleKey }: WatchOpened['selection']): boolean {
  return isSingleKey === true ? key === prefix : key.startsWith(prefix);
}

function formatReceived(key: Key, version: Version): string {
  return `the watcher received ${key} as ${formatVersion(version)}`;
}
