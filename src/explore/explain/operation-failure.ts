import { addToList } from '../../check/collections.ts';
import type { FaultInterval } from '../../check/trace/fault-timeline.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { RequestEvents, TraceIndex } from '../../check/trace/trace-index.ts';
import type { Key, NodeId, RequestId } from '../../core/ids.ts';
import { list } from '../../lib/words.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { RareEvent } from '../../trace/event.ts';
import { keyName, nodeName } from '../../trace/format/name.ts';
import { formatNodes } from './line.ts';

/** A client operation that failed or timed out, with the faults that explain it. */
export interface OperationFailure {
  readonly request: RequestId;
  readonly key: Key;
  /** The symptom, such as `A read of k failed at tick 225`. */
  readonly what: string;
  /**
   * The cause, such as `two of its three replicas, n2 and n3, had just crashed`. Empty if no fault explains
   * it.
   */
  readonly why: string;
  /** The crashes and pauses that caused the failure. */
  readonly faults: readonly RareEvent[];
  /** The IDs of the link faults that caused the failure. */
  readonly linkFaults: readonly number[];
  /** The nodes that could not reply. */
  readonly nodes: readonly NodeId[];
  /** The index of the request among the rare events of the run. */
  readonly eventIndex: number;
  readonly tick: number;
}

/** A fault that began at most this many ticks ago is described as having "just" happened. */
const RECENT_TICKS = 20;
const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/**
 * Finds the operations that were unavailable, timed out or have an unknown result, and explains each, in
 * request order.
 */
export function explainOperationFailures(trace: TraceIndex, hostCount: number): readonly OperationFailure[] {
  const timeline = new FaultTimeline(trace);
  return [...trace.requests.values()].flatMap(
    (requestEvents) => explainFailure(requestEvents, timeline, hostCount) ?? [],
  );
}

function explainFailure(
  requestEvents: RequestEvents,
  timeline: FaultTimeline,
  hostCount: number,
): OperationFailure | undefined {
  const [request] = requestEvents.requested;
  const end = describeEnd(requestEvents);
  if (request === undefined || end === undefined) return undefined;
  const { id, replied, gaveUp, decided } = requestEvents;
  const { tick, node, operation } = request.event;
  const until = (replied[0] ?? gaveUp[0])?.event.tick ?? Number.POSITIVE_INFINITY;
  const replicas = decided[0]?.note.replicas ?? [];
  const isOver = replied.length + gaveUp.length > 0;
  const unavailable = findUnavailable([node, ...replicas], { node, from: tick, until }, timeline, hostCount);
  // The run may simply have ended before the reply.
  if (!isOver && unavailable.size === 0) return undefined;
  return {
    request: id,
    key: operation.key,
    what: `${operation.kind === 'update' ? 'An' : 'A'} ${operation.kind} of ${keyName(operation.key)} ${end} at tick ${tick}`,
    why: unavailable.has(node)
      ? `${nodeName(node)}, which was asked, ${unavailable.get(node)?.reason}`
      : describeReplicas(replicas, unavailable),
    faults: [...unavailable.values()].flatMap(({ cause }) => cause ?? []),
    linkFaults: [...new Set([...unavailable.values()].flatMap(({ linkFault }) => linkFault ?? []))],
    nodes: [...unavailable.keys()],
    eventIndex: request.position,
    tick,
  };
}

/**
 * Describes how an operation failed. Returns undefined if it succeeded or was rejected, such as a failed
 * compare-and-set.
 */
function describeEnd({ replied, gaveUp }: RequestEvents): string | undefined {
  const outcome = replied[0]?.event.outcome;
  const gaveUpFirst = (gaveUp[0]?.position ?? Number.POSITIVE_INFINITY) < (replied[0]?.position ?? 0);
  if (outcome === undefined || gaveUpFirst) return 'got no reply';
  if (outcome.kind === 'unknown') return 'ended without a known result';
  return outcome.kind === 'failed' && outcome.reason === 'unavailable' ? 'failed' : undefined;
}

/** Why a node could not take part in an operation. */
interface Unavailability {
  /** The rest of a sentence whose subject is the node, such as `had just crashed`. */
  readonly reason: string;
  readonly cause?: RareEvent | undefined;
  readonly linkFault?: number;
}

/** An operation's coordinator, and the ticks during which the operation was pending. */
interface Attempt {
  readonly node: NodeId;
  readonly from: number;
  readonly until: number;
}

/** Returns those of `nodes` that were down, paused or partitioned from the coordinator during the attempt. */
function findUnavailable(
  nodes: readonly NodeId[],
  attempt: Attempt,
  timeline: FaultTimeline,
  hostCount: number,
): ReadonlyMap<NodeId, Unavailability> {
  const unavailable = new Map<NodeId, Unavailability>();
  const partitions = timeline
    .findLinkFaults(attempt.from, attempt.until)
    .filter(({ groups = [] }) => groups.length > 1);
  const groupOf = (groups: readonly (readonly number[])[], node: NodeId) =>
    groups.findIndex((group) => group.includes(hostNumber(node, hostCount)));
  for (const node of nodes) {
    const fault = timeline.findFault(node, attempt.from, attempt.until, ['down', 'paused']);
    const partition = partitions.find(({ groups = [] }) => {
      const [coordinatorGroup, nodeGroup] = [groupOf(groups, attempt.node), groupOf(groups, node)];
      return coordinatorGroup >= 0 && nodeGroup >= 0 && coordinatorGroup !== nodeGroup;
    });
    if (fault !== undefined)
      unavailable.set(node, { reason: describeNodeFault(fault, attempt), cause: fault.cause });
    else if (partition !== undefined)
      unavailable.set(node, {
        reason: `could not be reached from ${nodeName(attempt.node)}`,
        linkFault: partition.fault,
      });
  }
  return unavailable;
}

function describeNodeFault({ kind, from, cause }: FaultInterval, attempt: Attempt): string {
  if (cause === undefined) return 'had not started';
  const verb = kind === 'paused' ? 'paused' : 'crashed';
  if (from > attempt.from) return `${verb} at tick ${from}`;
  return attempt.from - from <= RECENT_TICKS ? `had just ${verb}` : `had ${verb} at tick ${from}`;
}

/** Describes the unavailable replicas, with one clause for each distinct reason. */
function describeReplicas(
  replicas: readonly NodeId[],
  unavailable: ReadonlyMap<NodeId, Unavailability>,
): string {
  const nodesByReason = new Map<string, NodeId[]>();
  for (const replica of replicas) {
    const reason = unavailable.get(replica)?.reason;
    if (reason !== undefined) addToList(nodesByReason, reason, replica);
  }
  const [firstReason, ...otherReasons] = nodesByReason;
  if (firstReason === undefined) return '';
  const total = NUMBER_WORDS[replicas.length] ?? `${replicas.length}`;
  if (otherReasons.length > 0)
    return `of its ${total} replicas, ${list([...nodesByReason].map(([reason, nodes]) => `${formatNodes(nodes)} ${reason}`))}`;
  const [reason, nodes] = firstReason;
  const affectedCount = NUMBER_WORDS[nodes.length] ?? `${nodes.length}`;
  const quantifier = nodes.length === replicas.length ? 'all' : `${affectedCount} of its`;
  return `${quantifier} ${total} replicas, ${formatNodes(nodes)}, ${reason}`;
}
