import { assert } from '../../../../base/lib/assert.ts';
import type { NodeId } from '../../../../base/model/ids.ts';
import type { OperationResult } from '../../../../base/model/operation.ts';
import { writtenValue } from '../../../../base/model/operation.ts';
import type { StoredRecord } from '../../../../base/model/record.ts';
import { createRecord } from '../../../../base/model/record.ts';
import type { Tick } from '../../../../base/model/time.ts';
import { compareVersion } from '../../../../base/model/version.ts';
import type { CoreMessage, CoreMessageOf, WriteJudgement } from '../message.ts';
import type { KeyQuorum } from '../ring/key-quorum.ts';
import { recordDecision } from './client-reply.ts';
import type { ClientRequest } from './client-request.ts';
import { useExtraTicks } from './client-request.ts';
import type { OperationHost, QuorumReply } from './quorum-operation.ts';
import { QuorumOperation } from './quorum-operation.ts';

type Replicated = CoreMessageOf<'replicated'>;

/**
 * A write: give the record a new version, send it to all replicas, and succeed once a quorum has applied it.
 *
 *        ┌──┐ a replica has a newer version: a put starts again above it
 *        ▼  │
 *       asking ── W replicas have applied it ────────────────────────────────▶ replied
 *        └── no quorum, or deadline ──▶ refused ── all replies, or deadline ─────┘
 *
 * Invariant: the result is `failed` only if no replica has applied the write or ever will, and otherwise `unknown`.
 */
export class QuorumWrite extends QuorumOperation {
  record: StoredRecord;
  /** Whether a replica may have applied the write without acknowledging it in this round. */
  #mayBeApplied = false;
  #firstRefusal: WriteJudgement | undefined;

  constructor(host: OperationHost, clientRequest: ClientRequest, keyQuorum: KeyQuorum, now: Tick) {
    super(host, clientRequest, keyQuorum);
    this.record = this.#createRecord(now);
  }

  ask(receivers = this.replicas): void {
    const { request, verb, record, replicas } = this;
    const { incarnations } = this.targets;
    const replicate: CoreMessage = { kind: 'replicate', request, verb, record, replicas, incarnations };
    for (const replica of receivers) this.host.effects.send(replica, replicate);
  }

  override restart(keyQuorum: KeyQuorum): void {
    this.#mayBeApplied = true;
    super.restart(keyQuorum);
  }

  onReply(from: NodeId, reply: QuorumReply, now: Tick): void {
    if (reply.kind !== 'replicated' || isReplyToEarlierAttempt(reply, this.record)) return;
    // Other verbs are not retried, since their precondition could fail on their own first attempt.
    if (isOvertaken(reply) && this.verb === 'put' && this.stage === 'asking') {
      this.record = this.#createRecord(now);
      return this.restart(this.keyQuorum);
    }
    const { judgement, version } = reply;
    if (!this.count(from, judgement === 'applied' ? 'success' : 'refusal')) return;
    if (judgement !== 'applied') this.#firstRefusal ??= judgement;
    // The replica may have applied a duplicate of this write, and stored a newer record since.
    if (version !== undefined && compareVersion(version, this.record.version) > 0) this.#mayBeApplied = true;
    this.advance();
  }

  override onTimer(now: Tick): void {
    if (this.stage !== 'asking' || !useExtraTicks(this, this.host.effects)) super.onTimer(now);
  }

  protected advance(): void {
    if (this.stage === 'asking' && this.hasQuorum) this.onQuorum();
    if (this.stage === 'asking' && this.isQuorumImpossible) this.refuse();
    // A refused write waits, since a silent replica may have applied it.
    if (this.awaitedCount === 0) this.finish();
  }

  protected onQuorum(): void {
    this.reply({ kind: 'ok', value: writtenValue(this.operation) });
  }

  protected get failure(): OperationResult {
    if (this.#mayBeApplied || this.copies > 0) return { kind: 'unknown', reason: 'partial-write' };
    // A replica that did not reply may have applied the write, or may still do so.
    if (this.refused.length < this.replicas.length) return { kind: 'unknown', reason: 'timeout' };
    if (this.#firstRefusal === 'absent') return { kind: 'failed', reason: 'not-found' };
    return { kind: 'failed', reason: this.#firstRefusal === 'exists' ? 'exists' : 'unavailable' };
  }

  protected noteDecision(success: boolean): void {
    const { version } = this.record;
    recordDecision(this, { success, value: writtenValue(this.operation), version }, this.host.effects);
  }

  /** How many replicas have applied the write. */
  get copies(): number {
    return this.succeeded.length;
  }

  /** Tells the replicas which precondition to check. */
  protected get verb(): CoreMessageOf<'replicate'>['verb'] {
    const { kind } = this.operation;
    assert(kind !== 'read' && kind !== 'cas', 'not a plain write:', kind);
    return kind;
  }

  #createRecord(now: Tick): StoredRecord {
    const { clock } = this.host;
    return createRecord(this.operation, clock.next(now), clock.readDate(now));
  }
}

/** Returns whether the reply belongs to an earlier attempt of a write that was retried with a new version. */
export function isReplyToEarlierAttempt(reply: Replicated, record: StoredRecord): boolean {
  const { judgement, version } = reply;
  if (version === undefined) return false;
  const order = compareVersion(version, record.version);
  // An acknowledgement echoes the version that was applied.
  if (judgement === 'applied') return order !== 0;
  // A refusal names the version that has overtaken the write. This attempt is above it, so it was not refused.
  return isOvertaken(reply) && order < 0;
}

function isOvertaken({ judgement }: Replicated): boolean {
  return judgement === 'superseded' || judgement === 'promised';
}
