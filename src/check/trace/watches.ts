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

/** A watching client. It may have had several watches, at one node after the other. */
interface Watcher {
  readonly opened: WatchOpened;
  /** All changes that it received, by key, in order. */
  readonly received: Map<Key, ReceivedChange[]>;
}

/**
 * Four rules apply to the changes of a key that a watcher receives. The watcher selected the key. The first change is no
 * deletion. The versions increase and come from writes that did not fail. And no change is lost: at the end a node has its
 * version or a newer one.
 *
 * After the end of all faults, the last change that each watcher received for a key is the newest version of any node.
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
        findDisorder(key, received) ??
        findFabrication(writtenValues, key, received) ??
        findVanished(key, received, copies.get(key) ?? []);
      if (violation !== undefined) return broken(violation);
    }
    if (trace.healed === undefined) continue;
    for (const [key, keyCopies] of copies) {
      const missed = findMissed(watcher, key, findNewestCopy(keyCopies));
      if (missed !== undefined) return broken(missed);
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

/** If no node has a trace of a key, only a watcher that knew its value can be notified of the deletion. */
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

function findDisorder(key: Key, received: readonly ReceivedChange[]): TraceWitness | undefined {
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
 * A received version that is newer than that of any node at the end. If no node has a record of the key, it was
 * deleted, and its tombstone purged.
 */
function findVanished(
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

function findMissed(
  { opened, received }: Watcher,
  key: Key,
  newestCopy: Copy | undefined,
): TraceWitness | undefined {
  if (newestCopy === undefined || !isSelected(key, opened.selection)) return undefined;
  const lastChange = received.get(key)?.at(-1);
  const version = lastChange?.change.version;
  if (version !== undefined && compareVersions(version, newestCopy.record.version) === 0) return undefined;
  // No change is reported for a tombstone that the watched node had purged.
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
 * Whether a watch selects a key. Nodes have a function like this, but checkers must not depend on the code that they
 * check.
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
