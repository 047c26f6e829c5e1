import type { Effects } from '../effect.ts';
import type { Key, NodeId } from '../ids.ts';
import type { Message, WriteJudgement } from '../message.ts';
import type { Note } from '../note.ts';
import { createReadNote } from '../note.ts';
import type { StoredRecord } from '../record.ts';
import { isNewer } from '../record.ts';
import type { Tick } from '../time.ts';
import type { KeyVersion, Version } from '../version.ts';
import { compareVersion, formatVersion } from '../version.ts';
import type { RecordStore } from './record-store.ts';
import type { KnownVersions, PurgeGuard } from './version-check.ts';
import { checkVersion, findKnownVersions, highestKnownVersion } from './version-check.ts';

type Replicate = Extract<Message, { kind: 'replicate' }>;

/**
 * The replica: judges the writes of clients by its own records, answers reads, and stores newer copies from
 * other replicas.
 */
export class Replica {
  readonly #store: RecordStore;
  readonly #requestTimeoutTicks: number;
  readonly #bindingPromise: (key: Key) => Version | undefined;
  /** When each record was last requested from some node. */
  readonly #requestedAt = new Map<Key, Tick>();
  readonly #refusals = new RecentRefusals();
  readonly #purgeGuard: PurgeGuard;

  /**
   * @param requestTimeoutTicks how long a requested record is not requested from another node
   * @param bindingPromise the ballot below which this replica must refuse, for a key
   */
  constructor(
    store: RecordStore,
    requestTimeoutTicks: number,
    purgeGuard: PurgeGuard,
    bindingPromise: (key: Key) => Version | undefined,
  ) {
    this.#store = store;
    this.#bindingPromise = bindingPromise;
    this.#requestTimeoutTicks = requestTimeoutTicks;
    this.#purgeGuard = purgeGuard;
  }

  /** Applies or refuses a client's write, and replies when the result is durable. */
  replicate(from: NodeId, message: Replicate, effects: Effects): void {
    const { request, record, verb } = message;
    const { key, value, version } = record;
    const knownVersions = this.#findKnownVersions(record);
    const judgement = this.#refusals.find(record) ?? judge(message, knownVersions);
    const success = judgement === 'applied';
    if (!success) this.#refusals.add(record, judgement);
    else if (checkVersion(version, knownVersions) === 'storable') this.#store.put(record, effects);
    const newest = success ? version : findHigherVersion(knownVersions, judgement);
    const reply: Message = { kind: 'replicated', request, judgement, version: newest };
    const note: Note = { kind: 'operation-judged', request, verb, success, key, value, version };
    this.#store.acknowledge({ to: from, message: reply, keys: [key], notes: [note] }, effects);
  }

  /** Replies to a read with the durable record. */
  fetch(from: NodeId, message: Extract<Message, { kind: 'fetch' }>, effects: Effects): void {
    const { request, key } = message;
    const record = this.#store.get(key);
    const notes = [createReadNote(request, key, record)];
    const promised = this.#bindingPromise(key);
    const reply: Message = { kind: 'fetched', request, record };
    this.#store.send(
      { to: from, message: promised === undefined ? reply : { promised, ...reply }, notes, keys: [key] },
      effects,
    );
  }

  /**
   * Stores records from read repair, stabilization or hinted handoff, where they are newer than its own.
   * @returns keys whose records were refused because of a promise, so that only a consensus operation can repair them
   */
  store(from: NodeId, message: Extract<Message, { kind: 'store' }>, effects: Effects): readonly Key[] {
    const blockedKeys: Key[] = [];
    const heldEntries: KeyVersion[] = [];
    for (const record of message.records) {
      const { key, version } = record;
      this.#requestedAt.delete(key);
      const knownVersions = this.#findKnownVersions(record);
      // A reader must know that this replica holds the version or a newer one. For a repair it is enough that
      // no older record is left.
      const { held } = knownVersions;
      const needsVersion = message.request !== undefined || isNewer(record, held);
      if (needsVersion && checkVersion(version, knownVersions) === 'blocked-by-promise') {
        blockedKeys.push(key);
        continue;
      }
      heldEntries.push({ key, version });
      if (knownVersions.floor !== undefined) {
        // The value was purged here, so it must not count for the reader.
        if (message.request !== undefined && record.value !== null) return [];
      } else if (isNewer(record, held)) this.#store.put(record, effects);
    }
    const reply = this.#createStoreReply(message, heldEntries, blockedKeys);
    const keys = message.request === undefined ? [] : message.records.map(({ key }) => key);
    this.#store.acknowledge({ to: from, message: reply, keys }, effects);
    return blockedKeys;
  }

  #createStoreReply(
    { request }: Extract<Message, { kind: 'store' }>,
    held: readonly KeyVersion[],
    [blockedKey]: readonly Key[],
  ): Message {
    if (request === undefined) return { kind: 'offered', held, wanted: [] };
    const promised = blockedKey === undefined ? undefined : this.#bindingPromise(blockedKey);
    return promised === undefined ? { kind: 'stored', request } : { kind: 'stored', request, promised };
  }

  #findKnownVersions(entry: KeyVersion): KnownVersions {
    return findKnownVersions(entry, this.#store, this.#purgeGuard, this.#bindingPromise(entry.key));
  }

  /**
   * Replies which of the offered records this replica holds durably, in that version or a newer one, and which it
   * wants. Records that were already requested from another node are in neither list, and will be offered again. A
   * promise without a record counts as held.
   */
  offer(from: NodeId, message: Extract<Message, { kind: 'offer' }>, now: Tick, effects: Effects): void {
    const held: KeyVersion[] = [];
    const wanted: KeyVersion[] = [];
    const { entries, promises = [] } = message;
    for (const promise of promises) {
      this.#adoptPromise(promise, effects);
      if (!entries.some(({ key }) => key === promise.key)) held.push(promise);
    }
    for (const entry of entries) {
      if (this.#holds(entry)) {
        this.#requestedAt.delete(entry.key);
        held.push(entry);
      } else if (this.#markRequested(entry.key, now)) wanted.push(entry);
    }
    this.#store.acknowledge({ to: from, message: { kind: 'offered', held, wanted } }, effects);
  }

  /** Takes over a promise of an earlier replica, which binds this one too. */
  #adoptPromise({ key, version }: KeyVersion, effects: Effects): void {
    const ownPromise = this.#store.promisedTo(key);
    if (ownPromise === undefined || compareVersion(ownPromise, version) < 0)
      this.#store.promise(key, version, effects);
  }

  /** Returns the records that were not requested yet, and marks them as requested. */
  takeUnrequested(entries: readonly KeyVersion[], now: Tick): readonly KeyVersion[] {
    return entries.filter(({ key }) => this.#markRequested(key, now));
  }

  /** Whether the record is held durably in this version or a newer one, or was purged. */
  #holds(entry: KeyVersion): boolean {
    const record = this.#store.get(entry.key);
    if (record === undefined) return this.#purgeGuard.getFloor(entry) !== undefined;
    return compareVersion(record.version, entry.version) >= 0;
  }

  /** @returns false if the record was requested from some node a short time ago */
  #markRequested(key: Key, now: Tick): boolean {
    const lastRequestedAt = this.#requestedAt.get(key);
    if (lastRequestedAt !== undefined && now - lastRequestedAt < this.#requestTimeoutTicks) return false;
    this.#requestedAt.set(key, now);
    return true;
  }
}

/** The version that a coordinator must exceed after its write was refused. */
function findHigherVersion(knownVersions: KnownVersions, judgement: WriteJudgement): Version | undefined {
  return judgement === 'promised'
    ? highestKnownVersion(knownVersions)
    : (knownVersions.held?.version ?? knownVersions.floor);
}

/** Judges a write by the records and promises of this replica. */
function judge({ verb, record, atomic }: Replicate, knownVersions: KnownVersions): WriteJudgement {
  const check = checkVersion(record.version, knownVersions);
  if (check === 'blocked-by-promise') return 'promised';
  // A purge floor belongs to a whole slice. It does not prove that this key has had a newer version.
  if (knownVersions.floor !== undefined) return 'superseded';
  return check === 'superseded' && atomic === true ? 'applied' : judgeWrite(verb, record, knownVersions.held);
}

/** Judges a write by the present record. A repeated message of an applied write counts as applied. */
export function judgeWrite(
  verb: Replicate['verb'],
  record: StoredRecord,
  held: StoredRecord | undefined,
): WriteJudgement {
  const order = held === undefined ? 1 : compareVersion(record.version, held.version);
  if (order === 0) return 'applied';
  const exists = held !== undefined && held.value !== null;
  if (verb === 'create' && exists) return 'exists';
  if ((verb === 'update' || verb === 'delete') && !exists) return 'absent';
  return order > 0 ? 'applied' : 'superseded';
}

/** The number of refusals to remember: many more than occur while a message is under way. */
const MAX_REFUSALS = 1024;

/**
 * Remembers which writes a replica refused lately. A repeated copy of such a message must be refused again,
 * even if the key has changed, because the client may know already that the write failed. This need not be
 * durable: a write targets one incarnation of the replica, so a copy that arrives after a restart is ignored.
 */
class RecentRefusals {
  readonly #judgements = new Map<string, WriteJudgement>();

  /** The judgement of an earlier copy, if it was refused. */
  find(record: StoredRecord): WriteJudgement | undefined {
    return this.#judgements.size === 0 ? undefined : this.#judgements.get(writeKey(record));
  }

  add(record: StoredRecord, judgement: WriteJudgement): void {
    this.#judgements.set(writeKey(record), judgement);
    if (this.#judgements.size <= MAX_REFUSALS) return;
    for (const oldest of this.#judgements.keys()) {
      this.#judgements.delete(oldest);
      return;
    }
  }
}

function writeKey({ key, version }: StoredRecord): string {
  return `${formatVersion(version)} ${key}`;
}
