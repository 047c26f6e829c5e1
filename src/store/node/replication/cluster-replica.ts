import { must } from '../../../base/lib/assert.ts';
import type { Key, NodeId } from '../../../base/model/ids.ts';
import type { StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import type { KeyVersion, Version } from '../../../base/model/version.ts';
import { compareVersion } from '../../../base/model/version.ts';
import type { FloorAdoption } from '../cache/floor-adoption.ts';
import type { CoreMessage, CoreMessageOf, WriteJudgement } from '../core/message.ts';
import { createReadNote } from '../core/note.ts';
import { Replica } from '../core/replica/replica.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { FLOOR_KEY } from './ballot-floor.ts';
import { hasMarks } from './lineage.ts';
import { compareRecords } from './newest-record.ts';
import type { RecordStore } from './record-store.ts';
import type { KnownVersions, PurgeGuard } from './version-check.ts';
import { checkVersion, findKnownVersions, highestKnownVersion } from './version-check.ts';

type Replicate = Extract<Message, { kind: 'replicate' }>;

/**
 * The core's replica, beside an `Acceptor`, and with records that are purged or evicted.
 *
 * Invariant: nothing is stored below a promised ballot or a purge floor, the highest version of a tombstone that was
 * purged from the key's slice (see `checkVersion`).
 */
export class ClusterReplica extends Replica {
  declare protected readonly store: RecordStore;
  readonly #getPromisedBallot: (key: Key) => Version | undefined;
  readonly #purgeGuard: PurgeGuard;
  readonly #floorAdoption: FloorAdoption | undefined;

  /** @param getPromisedBallot returns the ballot promised for a key. Lower versions must be refused. */
  constructor(
    store: RecordStore,
    settings: Settings,
    purgeGuard: PurgeGuard,
    getPromisedBallot: (key: Key) => Version | undefined,
    floorAdoption?: FloorAdoption,
  ) {
    super(store, settings);
    this.#floorAdoption = floorAdoption;
    this.#getPromisedBallot = getPromisedBallot;
    this.#purgeGuard = purgeGuard;
  }

  /**
   * Also reports a promise, and an eviction. A repeat gets the current record too, since it cannot be told from a new read
   * of a restarted coordinator. It is logged again only if the record has changed.
   */
  override onFetch(
    from: NodeId,
    message: CoreMessageOf<'fetch'>,
    effects: Effects,
    earlierReply?: Message,
  ): CoreMessage {
    const { request, key } = message;
    const { store } = this;
    const promised = this.#getPromisedBallot(key);
    const tombstone = store.evictionFloor.getTombstone(key);
    if ((promised ?? tombstone ?? earlierReply) === undefined) return super.onFetch(from, message, effects);
    const durableRecord = store.getDurable(key);
    const evicted = durableRecord === undefined ? tombstone : undefined;
    // A record that is on its way to the disk may be below the floor, and will take its place.
    const record = evicted === undefined ? durableRecord : (store.getNewest(key) ?? evicted);
    const isLogged = earlierReply?.kind === 'fetched' && compareRecords(earlierReply.record, record) === 0;
    const notes = isLogged ? [] : [createReadNote(request, key, record)];
    const reply: Message = { kind: 'fetched', request, record };
    // The spread goes last, because V8 builds such objects much faster.
    const fullReply = promised === undefined ? reply : { promised, ...reply };
    const acknowledgement = { to: from, message: fullReply, notes, keys: [key] };
    if (evicted === undefined) store.log.sendWithoutSync(acknowledgement, effects);
    else store.log.sendWhenDurable(acknowledgement, effects);
    return fullReply;
  }

  /** @returns the records that a promise or the mark of a retry has blocked. Only a consensus round can repair them. */
  override onStore(from: NodeId, message: CoreMessageOf<'store'>, effects: Effects): readonly StoredRecord[] {
    const { request, records } = message;
    const blocked = records.filter((record) => this.#isBlocked(record, request !== undefined));
    for (const { key } of records) this.requestedAt.delete(key);
    const [first] = blocked;
    if (request === undefined) {
      super.onStore(
        from,
        { ...message, records: records.filter((record) => !blocked.includes(record)) },
        effects,
      );
    } else if (first !== undefined) {
      const { key } = first;
      const promised = must(
        this.#getPromisedBallot(key) ?? this.store.getNewestVersion(key),
        'ballot of',
        key,
      );
      this.store.log.sendWhenDurable(
        { to: from, message: { kind: 'stored', request, promised }, keys: [key] },
        effects,
      );
    } else if (!records.some((record) => this.#wasDeleted(record))) super.onStore(from, message, effects);
    return blocked;
  }

  /** Stores a record that `onStore` has returned. Its sender offers it again, and is then told that it is held. */
  storeBlocked(record: StoredRecord, effects: Effects): void {
    if (this.lacks(record)) this.store.putDespitePromise(record, effects);
  }

  /** Also adopts offered promises and floors. A promise without a record is listed as held. */
  override onOffer(
    from: NodeId,
    message: Extract<Message, { kind: 'offer' }>,
    now: Tick,
    effects: Effects,
  ): void {
    const held = [...(this.#floorAdoption?.onOffer(from, message.entries, now, effects) ?? [])];
    const { promises = [] } = message;
    for (const promise of promises) {
      this.#adoptPromise(promise, effects);
      if (!message.entries.some(({ key }) => key === promise.key)) held.push(promise);
    }
    const entries = message.entries.filter(({ key }) => key !== FLOOR_KEY);
    super.onOffer(from, { kind: 'offer', entries }, now, effects, held);
  }

  protected override judge(message: Replicate, storedRecord: StoredRecord | undefined): WriteJudgement {
    return (
      judgeWithPromises(message, this.#findKnownForWrite(message.record, storedRecord)) ??
      super.judge(message, storedRecord)
    );
  }

  protected override findHigherVersion(record: StoredRecord, judgement: WriteJudgement): Version | undefined {
    const known = this.#findKnownForWrite(record);
    return judgement === 'promised'
      ? highestKnownVersion(known)
      : (known.storedRecord?.version ?? known.floor);
  }

  protected override lacks(record: StoredRecord): boolean {
    return super.lacks(record) && !this.#isPurged(record);
  }

  protected override holds(entry: KeyVersion): boolean {
    return super.holds(entry) || this.#isPurged(entry);
  }

  /**
   * The acknowledgement of a read repair confirms its version, so promises always apply. A background repair only
   * needs to check them if it would replace an older record. A plain record must not erase the marks of retries.
   */
  #isBlocked(record: StoredRecord, isReadRepair: boolean): boolean {
    const known = this.#findKnown(record);
    const check = checkVersion(record.version, known);
    if (check === 'storable') return record.lineage === undefined && hasMarks(known.storedRecord);
    return check === 'blocked-by-promise' && (isReadRepair || this.lacks(record));
  }

  /** The read repair of a value that was deleted and purged here gets no reply, so as not to help the read return it. */
  #wasDeleted(record: StoredRecord): boolean {
    return (
      record.value !== null && this.#isPurged(record) && !this.store.evictionFloor.covers(record.version)
    );
  }

  #isPurged(entry: KeyVersion): boolean {
    return this.#findKnown(entry).floor !== undefined;
  }

  #findKnownForWrite(record: StoredRecord, storedRecord?: StoredRecord): KnownVersions {
    const promised = this.store.applyBallotFloor(record.version, this.#getPromisedBallot(record.key));
    return findKnownVersions(record, this.store, this.#purgeGuard, promised, storedRecord);
  }

  #findKnown(entry: KeyVersion): KnownVersions {
    return findKnownVersions(entry, this.store, this.#purgeGuard, this.#getPromisedBallot(entry.key));
  }

  /** Adopts a promise made by a previous replica of the key, unless this replica has a higher one. */
  #adoptPromise({ key, version }: KeyVersion, effects: Effects): void {
    const ownPromise = this.store.getPromise(key);
    if (ownPromise === undefined || compareVersion(ownPromise, version) < 0)
      this.store.promise(key, version, effects);
  }
}

/** Returns the verdict that promises and floors impose on a write, if any. */
function judgeWithPromises(
  { record, atomic }: Replicate,
  knownVersions: KnownVersions,
): WriteJudgement | undefined {
  const check = checkVersion(record.version, knownVersions);
  if (check === 'blocked-by-promise') return 'promised';
  // Even above the promise, it would erase the lineage in which an open ballot looks for itself.
  if (atomic === true && check === 'storable' && knownVersions.promised !== undefined) return 'promised';
  // A purge floor covers many keys, so it does not prove that this key was overwritten.
  if (knownVersions.floor !== undefined) return 'superseded';
  // A linearizable (`atomic`) put that lost to a newer version counts as applied and then overwritten.
  return check === 'superseded' && atomic === true ? 'applied' : undefined;
}
