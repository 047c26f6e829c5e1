import { ChurnMap } from '../../../../base/lib/churn-map.ts';
import type { Key, NodeId } from '../../../../base/model/ids.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import { isNewer } from '../../../../base/model/record.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { KeyVersion, Version } from '../../../../base/model/version.ts';
import { compareVersion, formatVersion } from '../../../../base/model/version.ts';
import type { CoreEffects } from '../effect.ts';
import type { CoreMessage, CoreMessageOf, WriteJudgement } from '../message.ts';
import type { CoreNote } from '../note.ts';
import { createReadNote } from '../note.ts';
import type { CoreSettings } from '../settings.ts';
import { getRetryFactor } from '../stabilizer/pending-offers.ts';
import type { Records } from './records.ts';

type Replicate = CoreMessageOf<'replicate'>;

/**
 * A node's side toward coordinators and stabilizers.
 *
 * - `fetch`: returns the durable record of a key.
 * - `replicate`: applies a client write if its version is the newest and its precondition holds.
 * - `offer` and `store`: tell another node which records are missing here, and then store them.
 *
 * Invariants: an acknowledgement is sent only after the record is durable. A record is never replaced by an older version.
 */
export class Replica {
  protected readonly store: Records;
  readonly #settings: CoreSettings;
  /** When each missing record was last requested, to avoid requesting it from several nodes at once. */
  protected readonly requestedAt = new ChurnMap<Key, Tick>();
  readonly #refusals = new RecentRefusals();

  constructor(store: Records, settings: CoreSettings) {
    this.store = store;
    this.#settings = settings;
  }

  /** Replies to a read with the durable record, and returns the reply. */
  onFetch(from: NodeId, { request, key }: CoreMessageOf<'fetch'>, effects: CoreEffects): CoreMessage {
    const record = this.store.getDurable(key);
    const reply: CoreMessage = { kind: 'fetched', request, record };
    const notes = [createReadNote(request, key, record)];
    this.store.log.sendWithoutSync({ to: from, message: reply, notes, keys: [key] }, effects);
    return reply;
  }

  /** Applies or refuses a client's write, and replies when the result is durable. Returns the reply. */
  onReplicate(from: NodeId, message: Replicate, effects: CoreEffects): CoreMessage {
    const { request, record, verb } = message;
    const { key, value, version } = record;
    const storedRecord = this.store.getNewest(key);
    const judgement = this.#refusals.find(record) ?? this.judge(message, storedRecord);
    const success = judgement === 'applied';
    if (!success) this.#refusals.add(record, judgement);
    // A duplicate counts as applied without being stored.
    else if (isNewer(record, storedRecord)) this.store.put(record, effects, storedRecord);
    const newest = success ? version : this.findHigherVersion(record, judgement);
    const reply: CoreMessage = { kind: 'replicated', request, judgement, version: newest };
    const note: CoreNote = { kind: 'operation-judged', request, verb, success, key, value, version };
    this.store.log.sendWhenDurable({ to: from, message: reply, keys: [key], notes: [note] }, effects);
    return reply;
  }

  /** Stores the records of a read repair or a stabilization that are newer than the local ones. */
  onStore(from: NodeId, { request, records }: CoreMessageOf<'store'>, effects: CoreEffects): void {
    for (const record of records) {
      this.requestedAt.delete(record.key);
      if (this.lacks(record)) this.store.put(record, effects);
    }
    if (request === undefined) {
      const held = records.map(({ key, version }) => ({ key, version }));
      return this.store.log.sendWhenDurable(
        { to: from, message: { kind: 'offered', held, wanted: [] } },
        effects,
      );
    }
    const keys = records.map(({ key }) => key);
    this.store.log.sendWhenDurable({ to: from, message: { kind: 'stored', request }, keys }, effects);
  }

  /**
   * Replies to an offer with two lists: the records that are durable here in the same or a newer version
   * (`held`), and the records to send (`wanted`). Records already requested from another node are in neither
   * list, so they will be offered again.
   * @param held what the caller has confirmed already
   */
  onOffer(
    from: NodeId,
    { entries }: CoreMessageOf<'offer'>,
    now: Tick,
    effects: CoreEffects,
    held: KeyVersion[] = [],
  ): void {
    const wanted: KeyVersion[] = [];
    for (const entry of entries) {
      if (this.holds(entry)) {
        this.requestedAt.delete(entry.key);
        held.push(entry);
      } else if (this.#markRequested(entry.key, now)) wanted.push(entry);
    }
    this.store.log.sendWhenDurable({ to: from, message: { kind: 'offered', held, wanted } }, effects);
  }

  /** Returns the entries that have not been requested recently, and marks them as requested. */
  takeUnrequested(entries: readonly KeyVersion[], now: Tick): readonly KeyVersion[] {
    return entries.filter(({ key }) => this.#markRequested(key, now));
  }

  protected judge({ verb, record }: Replicate, storedRecord: StoredRecord | undefined): WriteJudgement {
    return judgeWrite(verb, record, storedRecord);
  }

  /** Returns the version that the coordinator must exceed when it retries a refused write. */
  protected findHigherVersion({ key }: StoredRecord, _judgement: WriteJudgement): Version | undefined {
    return this.store.getNewestVersion(key);
  }

  protected lacks(record: StoredRecord): boolean {
    return isNewer(record, this.store.getNewest(record.key));
  }

  /** Returns whether the record is durable here in this or a newer version. */
  protected holds(entry: KeyVersion): boolean {
    const record = this.store.getOutline(entry.key);
    if (record === undefined) return false;
    return compareVersion(record.version, entry.version) >= 0;
  }

  /** How long to wait for a requested record before requesting it again, perhaps from another node. */
  get #requestTimeoutTicks(): number {
    const { offerRetryTicks, offersAtOnce } = this.#settings;
    return offerRetryTicks * getRetryFactor(this.requestedAt.size, offersAtOnce);
  }

  /** Marks a key as requested. Returns false if an earlier request for it has not timed out yet. */
  #markRequested(key: Key, now: Tick): boolean {
    const lastRequestedAt = this.requestedAt.get(key);
    if (lastRequestedAt !== undefined && now - lastRequestedAt < this.#requestTimeoutTicks) return false;
    this.requestedAt.set(key, now);
    return true;
  }
}

/** Checks a write against the stored record. A duplicate of an applied write counts as applied. */
export function judgeWrite(
  verb: Replicate['verb'],
  record: StoredRecord,
  storedRecord: StoredRecord | undefined,
): WriteJudgement {
  // Positive if the write is newer than what is stored.
  const order = storedRecord === undefined ? 1 : compareVersion(record.version, storedRecord.version);
  if (order === 0) return 'applied';
  const exists = storedRecord !== undefined && storedRecord.value !== null;
  if (verb === 'create' && exists) return 'exists';
  if ((verb === 'update' || verb === 'delete') && !exists) return 'absent';
  return order > 0 ? 'applied' : 'superseded';
}

/** The number of refusals to remember. Far more than can occur while one message is in flight. */
const MAX_REFUSALS = 1024;

/**
 * Remembers recently refused writes. A duplicate of such a write must be refused again even if the key has
 * changed since, because the client may already have been told that it failed. This state need not be
 * durable: a write targets one incarnation of the replica, so duplicates are ignored after a restart.
 */
class RecentRefusals {
  readonly #judgements = new Map<string, WriteJudgement>();

  /** Returns the earlier judgement if this write was refused before. */
  find(record: StoredRecord): WriteJudgement | undefined {
    return this.#judgements.size === 0 ? undefined : this.#judgements.get(formatWriteId(record));
  }

  add(record: StoredRecord, judgement: WriteJudgement): void {
    this.#judgements.set(formatWriteId(record), judgement);
    if (this.#judgements.size <= MAX_REFUSALS) return;
    const [oldestKey] = this.#judgements.keys();
    if (oldestKey !== undefined) this.#judgements.delete(oldestKey);
  }
}

function formatWriteId({ key, version }: StoredRecord): string {
  return `${formatVersion(version)} ${key}`;
}
