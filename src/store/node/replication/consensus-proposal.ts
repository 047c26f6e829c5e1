import { must } from '../../../base/lib/assert.ts';
import { NO_NODES, type NodeId, type RequestId } from '../../../base/model/ids.ts';
import {
  FORGOTTEN,
  type Operation,
  type OperationResult,
  UNAVAILABLE,
  writtenValue,
} from '../../../base/model/operation.ts';
import { createRecord, recordAt, type StoredRecord } from '../../../base/model/record.ts';
import type { Tick } from '../../../base/model/time.ts';
import { compareVersion, type Version } from '../../../base/model/version.ts';
import type { Effects } from '../effect.ts';
import type { Message } from '../message.ts';
import type { Settings } from '../settings.ts';
import { isCell } from './cell-records.ts';
import { toReadResult } from './client-reply.ts';
import { getTransferTicks } from './client-request.ts';
import { KeyQuorum } from './key-quorum.ts';
import {
  computeFingerprint,
  extendLineage,
  findAppliedVersion,
  forgottenUpTo,
  hasOtherFingerprint,
  mayHaveForgotten,
  withoutWritesOf,
} from './lineage.ts';
import type { ReadReply } from './quorum.ts';
import type { TargetIncarnations } from './target-incarnations.ts';

/** The record to propose in phase 2, and the result to return once a majority has accepted it. */
export interface ProposalPlan {
  /** Undefined if phase 2 can be skipped. */
  readonly record: StoredRecord | undefined;
  /** True if `record` is the client's write, and false if it only rewrites the value found in phase 1. */
  readonly isClientChange: boolean;
  readonly result: OperationResult;
  /** The version that the operation wrote or read. */
  readonly version: Version | undefined;
}

const OUTCOME_UNKNOWN: OperationResult = { kind: 'unknown', reason: 'timeout' };
const NO_QUORUM = new KeyQuorum([]);

/**
 * The state of one operation in `ConsensusRegister` (CASPaxos), across all of its ballots.
 *
 * The stages are querying (reads only) → preparing → accepting. A stage that times out stays open, and a
 * rejected ballot goes back to preparing after `backing-off`. An operation is `queued` while this node runs
 * another one on the same key.
 */
export class ConsensusProposal {
  /** Unique within this node. Also identifies the proposal's timer. */
  readonly id: number;
  /** Undefined for a repair, which has no client. */
  readonly request: RequestId | undefined;
  readonly operation: Operation;
  /** Identifies the write in the record's lineage (list of recent writes), so that retries are detected. */
  readonly writeId: string;
  readonly deadline: Tick;
  /** A new proposal sends nothing until `begin` is called. */
  stage: 'querying' | 'queued' | 'preparing' | 'accepting' | 'backing-off' = 'backing-off';
  ballot: Version | undefined;
  /** What phase 2 asks the replicas to promise. Undefined once one has accepted without doing so. */
  nextBallot: Version | undefined;
  /** Empty before the first ballot. */
  keyQuorum = NO_QUORUM;
  /** The replica incarnations that both phases of the current ballot are addressed to. */
  targets: TargetIncarnations = {};
  queryCount = 0;
  /** Whether its timer starts another query, and not a ballot. */
  isQueryDue = false;
  rejectedBallotCount = 0;
  timeoutCount = 0;
  /** When the request of the current stage was last sent to all replicas that it was meant for. */
  askedAt = 0;
  /** The first ballot in which the client's write was sent. From then on, the write may have been applied. */
  firstSentBallot: Version | undefined;
  plan: ProposalPlan | undefined;
  /**
   * For a repair: the record that a promise has kept out. If a majority has none, nothing is decided, and this one is
   * proposed. Its sender may no longer be a replica, or may always reply last, so that no ballot would find it there.
   */
  offered: StoredRecord | undefined;
  /** The records returned by the query or by phase 1. */
  readonly replies: ReadReply[] = [];
  readonly acceptedBy: NodeId[] = [];
  readonly refusedBy: NodeId[] = [];
  /** The request of the current stage, and the replicas that it has not been sent to. */
  #message: Message | undefined;
  #spareReplicas = NO_NODES;

  constructor(options: Pick<ConsensusProposal, 'id' | 'request' | 'operation' | 'writeId' | 'deadline'>) {
    this.id = options.id;
    this.request = options.request;
    this.operation = options.operation;
    this.writeId = options.writeId;
    this.deadline = options.deadline;
  }

  /** Starts a new ballot, discarding the replies to the previous one. */
  begin(
    stage: 'querying' | 'preparing',
    ballot: Version,
    keyQuorum: KeyQuorum,
    targets: TargetIncarnations,
  ): void {
    this.stage = stage;
    this.ballot = ballot;
    this.keyQuorum = keyQuorum;
    this.targets = targets;
    this.plan = undefined;
    this.#spareReplicas = NO_NODES;
    for (const list of [this.replies, this.acceptedBy, this.refusedBy]) list.length = 0;
  }

  /** Whether none of its ballots has failed or been slow. */
  get isFirstBallot(): boolean {
    return this.rejectedBallotCount + this.timeoutCount === 0;
  }

  /**
   * Sends the request of the current stage.
   * @param spareReplicas are left out. To them, the request is a lost message.
   */
  sendRequest(effects: Effects, spareReplicas = NO_NODES, message = this.#createRequest()): void {
    this.#message = message;
    this.#spareReplicas = spareReplicas;
    for (const replica of this.keyQuorum.replicas)
      if (!spareReplicas.includes(replica)) effects.send(replica, message);
  }

  /** After a refusal or a timeout, since the other replicas that were asked are no majority. */
  askSpareReplicas(effects: Effects): void {
    for (const replica of this.#spareReplicas) effects.send(replica, must(this.#message, 'request'));
    this.#spareReplicas = NO_NODES;
  }

  /**
   * After a timeout, asks the spare replicas. The silent ones are more often slow than cut off, so they get the request
   * again only after `resendTicks`, plus the time that its values need.
   */
  askRemainingReplicas(now: Tick, resendTicks: number, effects: Effects): void {
    const values = [writtenValue(this.operation), ...this.replies.map(({ record }) => record?.value)];
    if (now - this.askedAt >= resendTicks + Math.max(...values.map(getTransferTicks))) {
      this.askedAt = now;
      this.#spareReplicas = this.keyQuorum.replicas.filter((replica) => this.awaitsReply(replica));
      // A copy, because sending may stamp the epoch on a message that is on its way within a bundle.
      this.#message = { ...must(this.#message, 'request') };
    }
    this.askSpareReplicas(effects);
  }

  /** Returns false for a replica that has replied in the current stage, and for any other node. */
  awaitsReply(from: NodeId): boolean {
    const { keyQuorum, replies, acceptedBy, refusedBy, stage } = this;
    if (!keyQuorum.replicas.includes(from) || refusedBy.includes(from)) return false;
    return stage === 'accepting' ? !acceptedBy.includes(from) : !replies.some((reply) => reply.from === from);
  }

  #createRequest(): Message {
    const { request, ballot } = this;
    const { key } = this.operation;
    const { incarnations } = this.targets;
    return this.stage === 'querying'
      ? { kind: 'fetch', request: must(request, 'request of a query'), key, incarnations }
      : { kind: 'prepare', request, key, ballot: must(ballot, 'ballot'), incarnations };
  }

  /** Called after a ring change, so that the next ballot looks up the key's replicas again. */
  resetQuorum(): void {
    this.keyQuorum = NO_QUORUM;
  }

  /** A repair only rewrites the current value under a new ballot. */
  get isRepair(): boolean {
    return this.request === undefined;
  }

  /** Whether a request to the replicas is in flight. */
  get isInFlight(): boolean {
    return this.stage !== 'queued' && this.stage !== 'backing-off';
  }

  /** Whether so many replicas have refused that a majority is no longer possible. */
  get isRejected(): boolean {
    return this.keyQuorum.isImpossibleWithout(this.refusedBy);
  }

  /** Whether a majority has returned its records. */
  get hasMajority(): boolean {
    return this.keyQuorum.isReachedBy(this.replies.map(({ from }) => from));
  }

  /** The result if the operation cannot finish. Indefinite once the client's write has been sent. */
  get failureResult(): OperationResult {
    return this.firstSentBallot === undefined ? UNAVAILABLE : OUTCOME_UNKNOWN;
  }
}

/**
 * Decides what to propose once a majority has promised the ballot, based on the newest record in their
 * replies.
 *
 * A read or a failed precondition may only report a value that is known to be decided. Unless all replies
 * agree, the value is therefore rewritten under the new ballot first. It is also rewritten if an earlier
 * ballot may have stored the client's write (to override that write), and for a repair (so that a replica
 * with a higher promise stores it).
 */
export function planProposal(
  proposal: ConsensusProposal,
  ballot: Version,
  { lineageLength: maxLineageWrites, cellPrefix }: Pick<Settings, 'lineageLength' | 'cellPrefix'>,
  now: Tick,
): ProposalPlan {
  const { operation, writeId, replies, firstSentBallot } = proposal;
  const { newest = recordAt(proposal.offered, now), isUnanimous } = findNewestRecord(replies, now);
  const isDecided = isUnanimous && firstSentBallot === undefined && !proposal.isRepair;
  const rewrittenRecord = newest === undefined || isDecided ? undefined : { ...newest, version: ballot };
  if (operation.kind === 'read')
    return planWithoutWrite(rewrittenRecord, toReadResult(newest), (rewrittenRecord ?? newest)?.version);

  // A retry of a write that has already been applied.
  const appliedVersion = findAppliedVersion(newest, writeId);
  const fingerprint = computeFingerprint(operation);
  if (appliedVersion !== undefined && newest !== undefined) {
    // The client has sent a different write under the same idempotency token.
    if (hasOtherFingerprint(newest, appliedVersion, fingerprint))
      return planWithoutWrite(rewrittenRecord, { kind: 'failed', reason: 'token-reused' });
    // Always rewrite the record, so that a majority stores the write before it is reported as done.
    const result: OperationResult = { kind: 'ok', value: writtenValue(operation) };
    return planWithoutWrite({ ...newest, version: ballot }, result, appliedVersion);
  }

  // The lineage no longer shows whether this write was applied, and applying it twice would be wrong.
  if (maxLineageWrites > 0 && mayHaveBeenApplied(proposal, newest))
    return planWithoutWrite(/* record */ undefined, FORGOTTEN);

  const reason = checkPrecondition(operation, newest?.value ?? null);
  if (reason !== undefined) {
    // An earlier ballot may have stored the write, and there is no record to override it with.
    const mayBeApplied = firstSentBallot !== undefined && newest === undefined;
    const result: OperationResult = mayBeApplied ? OUTCOME_UNKNOWN : { kind: 'failed', reason };
    return planWithoutWrite(rewrittenRecord, result);
  }

  const previous = isCell(operation.key, cellPrefix) ? withoutWritesOf(ballot, newest) : newest;
  const lineage = extendLineage(previous, writeId, ballot, maxLineageWrites, fingerprint);
  const plainRecord = createRecord(operation, ballot, now, newest);
  // The spread goes last, because V8 builds such objects much faster.
  const record = lineage === undefined ? plainRecord : { lineage, ...plainRecord };
  return { record, isClientChange: true, result: { kind: 'ok', value: record.value }, version: ballot };
}

function planWithoutWrite(
  record: StoredRecord | undefined,
  result: OperationResult,
  version?: Version,
): ProposalPlan {
  return { record, isClientChange: false, result, version };
}

/**
 * Returns the newest record among the replies, and whether all replies agree on it. An expired value is
 * returned as its tombstone, which no replica has yet, so it is never unanimous.
 */
export function findNewestRecord(
  replies: readonly ReadReply[],
  now: Tick,
): { readonly newest: StoredRecord | undefined; readonly isUnanimous: boolean } {
  let newest: StoredRecord | undefined;
  let isUnanimous = true;
  for (const [index, { record }] of replies.entries()) {
    const order = compareRecords(record, newest);
    if (index > 0 && order !== 0) isUnanimous = false;
    if (order > 0) newest = record;
  }
  const current = recordAt(newest, now);
  return { newest: current, isUnanimous: isUnanimous && current === newest };
}

/** Compares records by version. A missing record sorts first. */
function compareRecords(a: StoredRecord | undefined, b: StoredRecord | undefined): number {
  if (a === undefined || b === undefined) return (a === undefined ? 0 : 1) - (b === undefined ? 0 : 1);
  return compareVersion(a.version, b.version);
}

/** Returns whether the write may have been applied earlier and since dropped from the record's lineage. */
function mayHaveBeenApplied(
  { operation, firstSentBallot }: ConsensusProposal,
  newest: StoredRecord | undefined,
): boolean {
  if (firstSentBallot !== undefined && mayHaveForgotten(newest, firstSentBallot)) return true;
  // The client may have sent this write to another coordinator at any time, so any forgotten write may be it.
  return operation.token?.repeated === true && forgottenUpTo(newest) !== undefined;
}

/** Returns why the operation cannot be applied to `value` (null if absent), or undefined if it can. */
function checkPrecondition(
  operation: Operation,
  value: string | null,
): 'not-found' | 'exists' | 'mismatch' | undefined {
  switch (operation.kind) {
    case 'create':
      return value === null ? undefined : 'exists';
    case 'update':
    case 'delete':
      return value === null ? 'not-found' : undefined;
    case 'cas':
      return value === operation.expected ? undefined : 'mismatch';
    case 'read':
    case 'put':
      return undefined;
  }
}
