import type { FaultInterval } from '../../check/trace/fault-timeline.ts';
import { FaultTimeline } from '../../check/trace/fault-timeline.ts';
import type { RequestEvents, TraceIndex } from '../../check/trace/trace-index.ts';
import type { Key, NodeId, RequestId } from '../../core/ids.ts';
import { list } from '../../lib/words.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { RareEvent } from '../../trace/event.ts';
import { keyName, nodeName } from '../../trace/format/name.ts';
import { formatNodes } from './line.ts';

/** An operation without a definite result, and the reason. */
export interface OperationFailure {
  readonly request: RequestId;
  readonly key: Key;
  /** `A read of k failed at tick 225`. */
  readonly what: string;
  /** `two of its three replicas, n2 and n3, had just crashed`; '' if no fault explains it. */
  readonly why: string;
  /** The crashes and pauses that caused the failure. */
  readonly faults: readonly RareEvent[];
  /** The link faults that caused the failure, by their fault numbers. */
  readonly linkFaults: readonly number[];
  /** The nodes that could not reply. */
  readonly nodes: readonly NodeId[];
  /** The index of the request among the rare events of the run. */
  readonly eventIndex: number;
  readonly tick: number;
}

/** A fault that is at most this old has "just" happened. Unit: ticks. */
const RECENT_TICKS = 20;
const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** Explains the operations that no quorum of replicas answered, in the order of their requests. */
export function explainOperationFailures(trace: TraceIndex, hosts: number): readonly OperationFailure[] {
  const timeline = new FaultTimeline(trace);
  return [...trace.requests.values()].flatMap(
    (requested) => explainFailure(requested, timeline, hosts) ?? [],
  );
}

function explainFailure(
  requested: RequestEvents,
  timeline: FaultTimeline,
  hosts: number,
): OperationFailure | undefined {
  const [request] = requested.requested;
  const end = describeEnd(requested);
  if (request === undefined || end === undefined) return undefined;
  const { tick, node, operation } = request.event;
  const until = (requested.replied[0] ?? requested.gaveUp[0])?.event.tick ?? Number.POSITIVE_INFINITY;
  const replicas = requested.decided[0]?.note.replicas ?? [];
  const isOver = requested.replied.length + requested.gaveUp.length > 0;
  const unavailable = findUnavailable([node, ...replicas], { node, from: tick, until }, timeline, hosts);
  // The run may simply have ended before the reply.
  if (!isOver && unavailable.size === 0) return undefined;
  return {
    request: requested.id,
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

/** Describes how an operation failed. Undefined if it has a definite result, such as the refusal of a condition. */
function describeEnd({ replied, gaveUp }: RequestEvents): string | undefined {
  const outcome = replied[0]?.event.outcome;
  if (
    outcome === undefined ||
    (gaveUp[0]?.position ?? Number.POSITIVE_INFINITY) < (replied[0]?.position ?? 0)
  )
    return 'got no reply';
  if (outcome.kind === 'unknown') return 'ended without a known result';
  return outcome.kind === 'failed' && outcome.reason === 'unavailable' ? 'failed' : undefined;
}

/** Why a node could not take part in an operation. */
interface Unavailability {
  /** Completes a sentence that begins with the node. */
  readonly reason: string;
  readonly cause?: RareEvent | undefined;
  readonly linkFault?: number;
}

/** An operation at its coordinator. */
interface Attempt {
  readonly node: NodeId;
  readonly from: number;
  readonly until: number;
}

/** The nodes that could not take part in an operation, with the reason. */
function findUnavailable(
  nodes: readonly NodeId[],
  attempt: Attempt,
  timeline: FaultTimeline,
  hosts: number,
): ReadonlyMap<NodeId, Unavailability> {
  const unavailable = new Map<NodeId, Unavailability>();
  const cuts = timeline
    .findLinkFaults(attempt.from, attempt.until)
    .filter(({ groups = [] }) => groups.length > 1);
  const groupOf = (groups: readonly (readonly number[])[], node: NodeId) =>
    groups.findIndex((group) => group.includes(hostNumber(node, hosts)));
  for (const node of nodes) {
    const fault = timeline.findFault(node, attempt.from, attempt.until, ['down', 'paused']);
    const cut = cuts.find(({ groups = [] }) => {
      const [attemptGroup, nodeGroup] = [groupOf(groups, attempt.node), groupOf(groups, node)];
      return attemptGroup >= 0 && nodeGroup >= 0 && attemptGroup !== nodeGroup;
    });
    if (fault !== undefined)
      unavailable.set(node, { reason: describeNodeFault(fault, attempt), cause: fault.cause });
    else if (cut !== undefined)
      unavailable.set(node, {
        reason: `could not be reached from ${nodeName(attempt.node)}`,
        linkFault: cut.fault,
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

/** Replicas that were silent for the same reason share a clause. */
function describeReplicas(
  replicas: readonly NodeId[],
  unavailable: ReadonlyMap<NodeId, Unavailability>,
): string {
  const nodesByReason = new Map<string, NodeId[]>();
  for (const replica of replicas) {
    const reason = unavailable.get(replica)?.reason;
    if (reason !== undefined) nodesByReason.set(reason, [...(nodesByReason.get(reason) ?? []), replica]);
  }
  const [firstReason, ...otherReasons] = nodesByReason;
  if (firstReason === undefined) return '';
  const total = NUMBERS[replicas.length] ?? `${replicas.length}`;
  if (otherReasons.length > 0)
    return `of its ${total} replicas, ${list([...nodesByReason].map(([reason, nodes]) => `${formatNodes(nodes)} ${reason}`))}`;
  const [reason, nodes] = firstReason;
  const affected =
    nodes.length === replicas.length ? `all ${total}` : (NUMBERS[nodes.length] ?? `${nodes.length}`);
  return `${affected} of its ${total} replicas, ${formatNodes(nodes)}, ${reason}`.replace(
    `all ${total} of its ${total}`,
    `all ${total}`,
  );
}
