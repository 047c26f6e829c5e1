import type { NodeId } from '../../../../base/model/ids.ts';
import type { OperationResult } from '../../../../base/model/operation.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import { isNewer, recordAt } from '../../../../base/model/record.ts';
import type { Tick } from '../../../../base/model/time.ts';
import type { CoreMessage } from '../message.ts';
import type { KeyQuorum } from '../ring/key-quorum.ts';
import { recordDecision, toReadResult } from './client-reply.ts';
import type { QuorumReply } from './quorum-operation.ts';
import { QuorumOperation } from './quorum-operation.ts';

/** A finished read of a larger value does not wait to repair a late replica, since a silent one would fill the heap. */
const MAX_KEPT_CHARACTERS = 64 * 1024;

/** The reply of one replica to a read: its record, or undefined if it has none. */
export interface ReadReply {
  readonly from: NodeId;
  readonly record: StoredRecord | undefined;
}

/**
 * A read: fetch from the replicas, take the newest record of a quorum, and write it back to the stale ones (read repair).
 *
 *     asking ── R replicas have replied ──▶ repairing ── W replicas hold the record ──▶ replied
 *        │                                      │ deadline                                 ▲
 *        └── no quorum, or deadline ───────▶ refused ── not found, or unavailable ─────────┘
 *
 * Invariant: W replicas hold a record before a client sees it, so with R + W > N no later read returns an older one.
 */
export class QuorumRead extends QuorumOperation {
  /** The record that the read is about to return. */
  found: StoredRecord | undefined;
  protected replies: ReadReply[] = [];
  /** The replicas that hold `found` durably. */
  #holders: NodeId[] = [];

  ask(receivers = this.replicas): void {
    const { request, operation, targets } = this;
    const fetch: CoreMessage = {
      kind: 'fetch',
      request,
      key: operation.key,
      incarnations: targets.incarnations,
    };
    for (const replica of receivers) this.host.effects.send(replica, fetch);
  }

  override restart(keyQuorum: KeyQuorum): void {
    this.found = undefined;
    this.replies = [];
    this.#holders = [];
    super.restart(keyQuorum);
  }

  onReply(from: NodeId, reply: QuorumReply, _now: Tick): void {
    if (reply.kind === 'stored') this.#holders.push(from);
    else if (reply.kind === 'fetched') this.#onFetched({ from, record: reply.record });
    this.advance();
  }

  #onFetched(reply: ReadReply): void {
    if (!this.count(reply.from, this.isCounted(reply.record) ? 'success' : 'refusal')) return;
    this.replies.push(reply);
    if (this.found !== undefined) this.#repairIfStale(reply, this.found);
  }

  protected advance(): void {
    if (this.stage === 'asking' && this.hasQuorum) this.onQuorum(this.findNewest());
    if (this.stage === 'asking' && this.isQuorumImpossible) this.refuse();
    // No later reply changes `not-found`.
    if (this.stage === 'refused' && this.#isAbsent) this.reply(this.failure);
    if (this.stage === 'repairing' && this.keyQuorum.forWrites.isReachedBy(this.#holders))
      this.reply(toReadResult(this.found));
    if (this.stage === 'repairing') return;
    // The read stays open for the other replies, in order to repair their senders too.
    if (this.isComplete || (this.found?.value?.length ?? 0) > MAX_KEPT_CHARACTERS) this.finish();
  }

  protected onQuorum(newest: StoredRecord | undefined): void {
    if (newest !== undefined && this.host.settings.readWriteBack) return this.repair(newest);
    this.found = newest;
    this.reply(toReadResult(newest));
  }

  /** A value that had expired when the read arrived is returned as its tombstone. */
  protected findNewest(): StoredRecord | undefined {
    let newest: StoredRecord | undefined;
    for (const { record } of this.replies)
      if (record !== undefined && this.isCounted(record) && isNewer(record, newest)) newest = record;
    return recordAt(newest, this.host.clock.readDate(this.receivedAt));
  }

  protected repair(newest: StoredRecord): void {
    this.stage = 'repairing';
    this.found = newest;
    for (const reply of this.replies) this.#repairIfStale(reply, newest);
  }

  #repairIfStale({ from, record }: ReadReply, found: StoredRecord): void {
    const { request, targets } = this;
    if (isNewer(found, record))
      this.host.effects.send(from, { kind: 'store', request, records: [found], ...targets });
    else this.#holders.push(from);
  }

  /** By the course's rules, only a replica with a value counts toward the quorum. */
  protected isCounted(record: StoredRecord | undefined): boolean {
    return this.host.settings.readCountsAnswers || hasValue(record);
  }

  protected get isComplete(): boolean {
    return this.awaitedCount === 0;
  }

  protected get failure(): OperationResult {
    return { kind: 'failed', reason: this.#isAbsent ? 'not-found' : 'unavailable' };
  }

  /** Whether a quorum has no value for the key. */
  get #isAbsent(): boolean {
    return this.keyQuorum.isReachedBy(this.refused);
  }

  protected noteDecision(success: boolean): void {
    const { found } = this;
    recordDecision(
      this,
      { success, value: found?.value ?? null, version: found?.version },
      this.host.effects,
    );
  }
}

/** Returns whether the record exists and is not a tombstone. */
export function hasValue(record: StoredRecord | undefined): boolean {
  return record !== undefined && record.value !== null;
}
