import { formatCount } from '../../base/lib/words.ts';
import type { IndexedEvent, IndexedNote } from '../../check/trace/trace-index.ts';
import type { Judgement, TraceWitness } from '../../check/trace/witness.ts';
import { broken, holds, vacuous } from '../../check/verdict.ts';
import type { StoreRequest, StoreTrace } from './store-trace.ts';
import { compareVersions } from './writes.ts';

/**
 * Checks that each client operation has a single, consistent outcome. There is at most one decision and one
 * reply, they agree, and the reply comes from the node that got the request. A write reported as `failed` was
 * not applied by any replica. A client never times out after its reply. Having no reply at all is allowed.
 */
export function checkOneOutcome(trace: StoreTrace): Judgement {
  const seen = formatCount(trace.requests.size, 'operation');
  for (const request of trace.requests.values()) {
    const violation = findViolation(request);
    if (violation !== undefined) return { verdict: broken(createWitness(request, violation)), seen };
  }
  return { verdict: trace.requests.size === 0 ? vacuous('no client sent a request') : holds, seen };
}

type ReplicaResult = IndexedNote<'operation-judged'>;

interface Violation {
  /** Becomes the witness's `kind`, and completes the sentence "the operation was …". */
  readonly kind: string;
  readonly events: readonly (IndexedEvent | undefined)[];
}

function findViolation(request: StoreRequest): Violation | undefined {
  const { requested, replied, decided, gaveUp } = request;
  const [reply, secondReply] = replied;
  if (requested.length > 1) return { kind: 'asked twice under one number', events: requested };
  const isUnsolicited = reply !== undefined && !requested.some(({ position }) => position < reply.position);
  if (isUnsolicited) return { kind: 'answered before it was asked', events: [reply] };
  if (secondReply !== undefined) return { kind: 'answered twice', events: [reply, secondReply] };
  if (decided.length > 1) return { kind: 'decided twice', events: decided };
  if (reply !== undefined && reply.event.node !== requested[0]?.event.node)
    return { kind: 'answered by somebody else', events: [reply] };
  if (gaveUp.length > 1) return { kind: 'given up twice', events: gaveUp };
  if (reply !== undefined && (gaveUp[0]?.position ?? -1) > reply.position)
    return { kind: 'given up after its answer', events: [reply, gaveUp[0]] };
  return findContradiction(request);
}

function findContradiction({
  requested,
  replied,
  decided,
  replicaResults,
}: StoreRequest): Violation | undefined {
  const [reply] = replied;
  const [decision] = decided;
  if (reply === undefined) return undefined;
  const { outcome } = reply.event;
  if (decision !== undefined && decision.note.success !== (outcome.kind === 'ok'))
    return { kind: 'decided one way and answered another', events: [decision, reply] };
  const isWrite = requested[0]?.event.operation.kind !== 'read';
  const appliedWrite = replicaResults.find(
    (result) => result.note.success && result.note.verb !== 'read' && !isSuperseded(result, replicaResults),
  );
  if (isWrite && outcome.kind === 'failed' && appliedWrite !== undefined)
    return { kind: 'answered as failed, yet a replica took it', events: [appliedWrite, reply] };
  return undefined;
}

/** Returns true if another replica reported a newer version, so that this one never became the value. */
function isSuperseded({ note }: ReplicaResult, replicaResults: readonly ReplicaResult[]): boolean {
  const { version } = note;
  if (version === undefined) return false;
  return replicaResults.some(
    (otherResult) =>
      // A replica that was only read reports the version that it holds.
      otherResult.note.verb === 'read' &&
      otherResult.note.success &&
      otherResult.note.version !== undefined &&
      compareVersions(otherResult.note.version, version) > 0,
  );
}

function createWitness({ id, requested }: StoreRequest, { kind, events: evidence }: Violation): TraceWitness {
  const byPosition = new Map(
    [requested[0], ...evidence].flatMap((event) =>
      event === undefined ? [] : [[event.position, event.event]],
    ),
  );
  const events = [...byPosition].sort(([a], [b]) => a - b).map(([, event]) => event);
  const operation = requested[0]?.event.operation;
  const subject = operation === undefined ? '' : ` (${operation.kind} of ${operation.key})`;
  return { kind, why: `operation ${id}${subject} was ${kind}`, events };
}
