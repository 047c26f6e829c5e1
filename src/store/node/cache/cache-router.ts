import { unreachable } from '../../../base/lib/assert.ts';
import type { NodeId } from '../../../base/model/ids.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion } from '../../../base/model/version.ts';
import { createReadNote } from '../core/note.ts';
import type { WriteAheadLog } from '../durability/write-ahead-log.ts';
import type { Effects } from '../effect.ts';
import type { CacheMessage, Message } from '../message.ts';
import type { RecordStore } from '../replication/record-store.ts';
import type { RingView } from '../ring/ring-view.ts';
import type { Settings } from '../settings.ts';
import { Cache, type CacheParts } from './cache.ts';
import { CopyDirectory } from './copy-directory.ts';
import type { EarlierLeases } from './earlier-leases.ts';

interface CacheRouterParts extends CacheParts {
  readonly store: RecordStore;
  readonly log: WriteAheadLog;
  readonly earlierLeases: EarlierLeases;
  /** Forwards to the effects of the current step. */
  readonly effects: Effects;
  readonly now: () => Tick;
}

/**
 * Wires up both sides of caching on one node, and routes their messages: the `Cache` of records for its own
 * clients, and the `CopyDirectory` that tracks which nodes have cached its records. A cache asks a replica
 * for a record with `borrow`, gets it in `lent` or `leased`, and is told to drop it with `revoke`.
 */
export class CacheRouter {
  readonly cache: Cache;
  readonly directory: CopyDirectory;
  readonly #view: RingView;
  readonly #store: RecordStore;
  readonly #settings: Settings;
  readonly #earlierLeases: EarlierLeases;

  constructor(parts: CacheRouterParts) {
    const { settings, store, log, view, effects, now } = parts;
    this.cache = new Cache(parts);
    this.directory = new CopyDirectory({
      settings,
      send: (acknowledgement, sendEffects) => log.sendWithoutSync(acknowledgement, sendEffects),
    });
    // The directory must see every change of a record, and be able to delay replies about a leased key.
    log.interceptAcknowledgement = (acknowledgement) => this.directory.delayIfRevoking(acknowledgement);
    store.onAppended = (record) => this.directory.onRecordAppended(record, now(), effects);
    store.addListener(
      (_key, _previousRecord, record) => {
        if (record !== undefined) this.directory.onRecordDurable(record, now(), effects);
      },
      /* onCleared */ () => {},
    );
    this.#view = view;
    this.#store = store;
    this.#settings = settings;
    this.#earlierLeases = parts.earlierLeases;
  }

  receive(from: NodeId, message: CacheMessage, now: Tick, effects: Effects): void {
    switch (message.kind) {
      case 'borrow':
        return this.#lendCopy(from, message, now, effects);
      case 'lent':
      case 'leased':
        return this.cache.onLent(from, message, now, effects);
      case 'revoke':
        return this.cache.onRevoke(from, message, effects);
      case 'revoked':
        return this.directory.onRevoked(from, message, effects);
      case 'hot-keys-wanted':
        return this.cache.sendHotKeys(from, effects);
      case 'hot-keys':
        return this.cache.prefetchAll(message.keys, now, effects);
      default:
        return unreachable(message);
    }
  }

  /** Answers `borrow` with the durable record, and registers the sender for change notifications. */
  #lendCopy(from: NodeId, message: Extract<Message, { kind: 'borrow' }>, now: Tick, effects: Effects): void {
    const { queryNumber, incarnation, key, known: cachedVersion, isRead: isClientRead } = message;
    const record = this.#store.getDurable(key);
    // A record is stable unless a newer one is being written, or a ring change (`target`) is pending.
    const isRecordStable = !this.#store.isUnsynced(key) && this.#view.epoch?.target === undefined;
    const willNotify =
      this.#earlierLeases.coversNewLeases && this.directory.addHolder(from, key, isRecordStable, now);
    const isUnchanged =
      record !== undefined &&
      cachedVersion !== undefined &&
      compareVersion(record.version, cachedVersion) === 0;
    const content = isUnchanged ? { record: undefined, isUnchanged } : { record };
    const { cacheCoherence, leaseTicks } = this.#settings;
    const reply: Message =
      willNotify && cacheCoherence === 'lease'
        ? { kind: 'leased', queryNumber, incarnation, ...content, leaseTicks }
        : { kind: 'lent', queryNumber, incarnation, ...content, willNotify };
    const notes = isClientRead === true ? [createReadNote(queryNumber, key, record)] : [];
    this.#store.log.sendWithoutSync({ to: from, message: reply, keys: [key], notes }, effects);
  }
}
