import type { NodeId, RequestId } from '../ids.ts';
import type { Operation, OperationResult } from '../operation.ts';
import { UNAVAILABLE, writtenValue } from '../operation.ts';
import type { StoredRecord } from '../record.ts';
import { createRecord, recordAt } from '../record.ts';
import type { Tick } from '../time.ts';
import type { Version } from '../version.ts';
import { compareVersion } from '../version.ts';
import { toReadResult } from './client-reply.ts';
import { KeyQuorum } from './key-quorum.ts';
import {
  computeFingerprint,
  extendLineage,
  findAppliedVersion,
  forgottenUpTo,
  hasOtherFingerprint,
  mayHaveForgotten,
} from './lineage.ts';
import type { ReadReply } from './quorum.ts';
import type { TargetIncarnations } from './target-incarnations.ts';

/** The record to propose under a ballot, and the result for the client after a majority has accepted it. */
export interface ProposalPlan {
  /** Undefined if the result is already certain. */
  readonly record: StoredRecord | undefined;
  /** Whether the record is the client's own change, not the value that was found. */
  readonly isClientChange: boolean;
  readonly result: OperationResult;
  /** The version under which the operation was applied, or that it read. */
  readonly version: Version | undefined;
}

const NO_QUORUM = new KeyQuorum([]);

/**
 * One operation on a consensus register, over all ballots that it needs.
 *
 * The stages are querying (reads only) → preparing → accepting → done. A ballot that is rejected or times out leads
 * back to preparing; between a rejected ballot and the next one there is a pause (`pausing`). Before its first ballot
 * the operation may have to wait for other operations of this node on the same key (`waiting`).
 */
export class ConsensusProposal {
  /** Unique at this node. Also the instance of the proposal's timer. */
  readonly number: number;
  /** Undefined if no client waits, as for a repair. */
  readonly request: RequestId | undefined;
  readonly operation: Operation;
  /** Identifies the write in the record's lineage. */
  readonly id: string;
  readonly deadline: Tick;
  /** A new proposal sends nothing until `begin` is called. */
  stage: 'querying' | 'waiting' | 'preparing' | 'accepting' | 'pausing' = 'pausing';
  ballot: Version | undefined;
  /** Empty before the first ballot. */
  quorumOfKey = NO_QUORUM;
  /** The targets of both phases of a ballot. */
  targets: TargetIncarnations = {};
  /** The number of rejected ballots. */
  rejectedBallots = 0;
  /** The number of ballots that timed out. */
  timedOutBallots = 0;
  /** The first ballot under which the client's change was sent. From then on the change may be applied. */
  firstSentBallot: Version | undefined;
  plan: ProposalPlan | undefined;
  readonly replies: ReadReply[] = [];
  readonly accepted: NodeId[] = [];
  readonly refused: NodeId[] = [];

  constructor(options: Pick<ConsensusProposal, 'number' | 'request' | 'operation' | 'id' | 'deadline'>) {
    this.number = options.number;
    this.request = options.request;
    this.operation = options.operation;
    this.id = options.id;
    this.deadline = options.deadline;
  }

  begin(
    stage: 'querying' | 'preparing',
    ballot: Version,
    quorumOfKey: KeyQuorum,
    targets: TargetIncarnations,
  ): void {
    this.stage = stage;
    this.ballot = ballot;
    this.quorumOfKey = quorumOfKey;
    this.targets = targets;
    this.plan = undefined;
    for (const list of [this.replies, this.accepted, this.refused]) list.length = 0;
  }

  /** A ballot belongs to one epoch, so the next one asks the replicas of the new epoch. */
  resetQuorum(): void {
    this.quorumOfKey = NO_QUORUM;
  }

  /** Whether a reply can still arrive. */
  get isAsking(): boolean {
    return this.stage !== 'waiting' && this.stage !== 'pausing';
  }

  /** Whether so many replicas have refused that no majority is left. */
  get isRejected(): boolean {
    return this.quorumOfKey.isImpossibleWithout(this.refused);
  }

  /** Whether a majority has reported its records. */
  get hasMajority(): boolean {
    return this.quorumOfKey.isReachedBy(this.replies.map(({ from }) => from));
  }

  /** The result for the client at the deadline. */
  get failure(): OperationResult {
    return this.firstSentBallot === undefined ? UNAVAILABLE : { kind: 'unknown', reason: 'timeout' };
  }
}

/**
 * Decides what to propose after a majority has promised the ballot. The newest record among their replies is
 * the value of the register, or may have become it.
 *
 * A failed precondition is only reported for a value that is certainly decided: all replies agree on it, or a
 * majority has accepted it again. If an earlier ballot may have stored the client's change, only the second is
 * enough, because it overrides that change.
 *
 * A repair always proposes the present value again, so that a replica with a higher promise stores it too.
 */
export function planProposal(
  proposal: ConsensusProposal,
  ballot: Version,
  lineageLength: number,
  now: Tick,
): ProposalPlan {
  const { operation, id, replies, firstSentBallot } = proposal;
  const { newest, isUnanimous } = findNewestRecord(replies, now);
  const value = newest?.value ?? null;
  const isDecided = isUnanimous && firstSentBallot === undefined && proposal.request !== undefined;
  const unchanged = newest === undefined || isDecided ? undefined : { ...newest, version: ballot };
  const noChange = { record: unchanged, isClientChange: false };
  if (operation.kind === 'read') {
    return { ...noChange, result: toReadResult(newest), version: unchanged?.version ?? newest?.version };
  }
  const applied = findAppliedVersion(newest, id);
  const fingerprint = computeFingerprint(operation);
  if (applied !== undefined && newest !== undefined) {
    if (hasOtherFingerprint(newest, applied, fingerprint))
      return { ...noChange, result: { kind: 'failed', reason: 'token-reused' }, version: undefined };
    const result: OperationResult = { kind: 'ok', value: writtenValue(operation) };
    return { record: { ...newest, version: ballot }, isClientChange: false, result, version: applied };
  }
  if (lineageLength > 0 && mayHaveBeenApplied(proposal, newest)) {
    return {
      ...noChange,
      record: undefined,
      result: { kind: 'unknown', reason: 'timeout' },
      version: undefined,
    };
  }
  const reason = checkPrecondition(operation, value);
  if (reason !== undefined) {
    // No record was found that could be proposed to override the change that was sent earlier.
    const mayBeApplied = firstSentBallot !== undefined && newest === undefined;
    const result: OperationResult = mayBeApplied
      ? { kind: 'unknown', reason: 'timeout' }
      : { kind: 'failed', reason };
    return { ...noChange, result, version: undefined };
  }
  const lineage = extendLineage(newest, id, ballot, lineageLength, fingerprint);
  const record = createRecord(operation, ballot, now);
  const result: OperationResult = { kind: 'ok', value: record.value };
  return {
    record: lineage === undefined ? record : { ...record, lineage },
    isClientChange: true,
    result,
    version: ballot,
  };
}

/**
 * The newest record among the replies, and whether all replies contain it. The tombstone of a value that has
 * expired by now is in no reply yet.
 */
export function findNewestRecord(
  replies: readonly ReadReply[],
  now: Tick,
): {
  readonly newest: StoredRecord | undefined;
  readonly isUnanimous: boolean;
} {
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

function compareRecords(a: StoredRecord | undefined, b: StoredRecord | undefined): number {
  if (a === undefined || b === undefined) return (a === undefined ? 0 : 1) - (b === undefined ? 0 : 1);
  return compareVersion(a.version, b.version);
}

/** Whether the operation may have been applied earlier without being listed in the record any more. */
function mayHaveBeenApplied(
  { operation, firstSentBallot }: ConsensusProposal,
  newest: StoredRecord | undefined,
): boolean {
  if (firstSentBallot !== undefined && mayHaveForgotten(newest, firstSentBallot)) return true;
  return operation.token?.repeated === true && forgottenUpTo(newest) !== undefined;
}

/**
 * Checks whether an operation is possible with this value, where null means no value.
 * @returns why it is not, or undefined if it is
 */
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
