import { joinWithAnd } from '../../base/lib/words.ts';
import type { Key, NodeId, RequestId } from '../../base/model/ids.ts';
import { addToList } from '../../check/collections.ts';
import { type FaultInterval, FaultTimeline } from '../../check/trace/fault-timeline.ts';
import { cutsLink } from '../../sim/acts/link-fault.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { formatKey } from '../../sim/trace/format/name.ts';
import type { Wording } from '../../sim/trace/format/wording.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import type { StoreRequest, StoreTrace } from '../../store/checks/store-trace.ts';
import { formatNodes } from './steps/line.ts';

/** A client operation that failed or timed out, with the faults that explain it. */
export interface OperationFailure {
  readonly request: RequestId;
  readonly key: Key;
  /** The tick of the request. */
  readonly tick: number;
  /** For example `A read of k, sent at tick 225, failed at tick 245`. */
  readonly symptom: string;
  /** For example `two of its three replicas, n2 and n3, had just crashed`. Empty if no fault explains it. */
  readonly cause: string;
  readonly unavailableNodes: readonly NodeId[];
  /** The crashes and pauses that made those nodes unavailable. */
  readonly hostFaults: readonly RareEvent[];
  /** The partitions that cut those nodes off from the coordinator. */
  readonly linkFaultIds: readonly number[];
}

/** A fault that began at most this many ticks ago is described as having "just" happened. */
const RECENT_TICKS = 20;
const NUMBER_WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/**
 * Explains each operation that was unavailable, timed out or has an unknown result, in request order.
 * @param overdueBefore an earlier request has had all the time that its reply may take
 */
export function explainOperationFailures(
  trace: StoreTrace,
  hostCount: number,
  wording: Wording,
  overdueBefore: number,
): readonly OperationFailure[] {
  const timeline = new FaultTimeline(trace);
  return [...trace.requests.values()].flatMap(
    (requestEvents) => explainFailure(requestEvents, timeline, hostCount, wording, overdueBefore) ?? [],
  );
}

function explainFailure(
  requestEvents: StoreRequest,
  timeline: FaultTimeline,
  hostCount: number,
  wording: Wording,
  overdueBefore: number,
): OperationFailure | undefined {
  const [request] = requestEvents.requested;
  const ending = describeEnding(requestEvents, wording);
  if (request === undefined || ending === undefined) return undefined;
  const { id, replied, gaveUp, decided } = requestEvents;
  const { tick, node: coordinator, operation } = request.event;
  const endEvent = (replied[0] ?? gaveUp[0])?.event;
  const attempt = { coordinator, startTick: tick, endTick: endEvent?.tick ?? Number.POSITIVE_INFINITY };
  // The replicas are known only if the coordinator got as far as deciding on a result.
  const replicas = decided[0]?.note.replicas ?? [];
  const unavailabilityByNode = findUnavailable(
    [coordinator, ...replicas],
    attempt,
    timeline,
    hostCount,
    wording,
  );
  // A pending operation is no failure unless a fault hit it: the run may simply have ended first.
  if (endEvent === undefined && unavailabilityByNode.size === 0 && tick >= overdueBefore) return undefined;

  const article = operation.kind === 'update' ? 'An' : 'A';
  const coordinatorReason = unavailabilityByNode.get(coordinator)?.reason;
  const unavailabilities = [...unavailabilityByNode.values()];
  return {
    request: id,
    key: operation.key,
    tick,
    symptom: `${article} ${operation.kind} of ${formatKey(operation.key)}, sent at ${wording.time(tick)}, ${ending}`,
    // An unavailable coordinator explains the failure by itself, whatever the state of the replicas.
    cause:
      coordinatorReason === undefined
        ? describeReplicas(replicas, unavailabilityByNode)
        : `${wording.name(coordinator)}, which was asked, ${coordinatorReason}`,
    unavailableNodes: [...unavailabilityByNode.keys()],
    hostFaults: unavailabilities.flatMap(({ hostFault }) => hostFault ?? []),
    linkFaultIds: [...new Set(unavailabilities.flatMap(({ linkFaultId }) => linkFaultId ?? []))],
  };
}

/** Returns undefined if the operation succeeded or was rejected, as a compare-and-set may be. */
function describeEnding({ replied, gaveUp }: StoreRequest, wording: Wording): string | undefined {
  const [reply] = replied;
  const [gaveUpEvent] = gaveUp;
  // A reply after the client's timeout does not count.
  if (reply === undefined || (gaveUpEvent !== undefined && gaveUpEvent.position < reply.position))
    return 'got no reply';
  const { outcome, tick } = reply.event;
  if (outcome.kind === 'unknown') return `ended without a known result at ${wording.time(tick)}`;
  return outcome.kind === 'failed' && outcome.reason === 'unavailable'
    ? `failed at ${wording.time(tick)}`
    : undefined;
}

/** Why a node could not take part in an operation. */
interface Unavailability {
  /** The rest of a sentence whose subject is the node, such as `had just crashed`. */
  readonly reason: string;
  /** The crash or pause. Undefined if the node had not started yet, or was cut off. */
  readonly hostFault?: RareEvent | undefined;
  readonly linkFaultId?: number;
}

/** An operation's coordinator, and the ticks during which the operation was pending. */
interface Attempt {
  readonly coordinator: NodeId;
  readonly startTick: number;
  /** Infinity if the operation was still pending when the run ended. */
  readonly endTick: number;
}

/** Returns those of `nodes` that were down, paused or partitioned from the coordinator during the attempt. */
function findUnavailable(
  nodes: readonly NodeId[],
  { coordinator, startTick, endTick }: Attempt,
  timeline: FaultTimeline,
  hostCount: number,
  wording: Wording,
): ReadonlyMap<NodeId, Unavailability> {
  const unavailabilityByNode = new Map<NodeId, Unavailability>();
  // Earliest first. A fault that ends in the tick of the request is gone before the request is sent.
  const linkFaults = timeline
    .findLinkFaults(startTick, endTick)
    .filter(({ to }) => to > startTick)
    .sort((a, b) => a.from - b.from);
  const coordinatorHost = hostNumber(coordinator, hostCount);
  for (const node of nodes) {
    const fault = timeline.findFault(node, startTick, endTick, ['down', 'paused']);
    // A cut in either direction loses the request or its reply.
    const partition = linkFaults.find(({ groups = [] }) =>
      cutsLink({ groups, oneWay: false }, coordinatorHost, hostNumber(node, hostCount)),
    );
    // The fault that hit the attempt first is the cause, and a crash or pause if both did at once.
    const cutTick = partition === undefined ? Infinity : Math.max(partition.from, startTick);
    if (fault !== undefined && fault.from <= cutTick)
      unavailabilityByNode.set(node, {
        reason: describeNodeFault(fault, startTick, wording),
        hostFault: fault.cause,
      });
    else if (partition !== undefined)
      unavailabilityByNode.set(node, {
        reason: `could not be reached from ${wording.name(coordinator)}`,
        linkFaultId: partition.fault,
      });
  }
  return unavailabilityByNode;
}

function describeNodeFault(
  { kind, from: faultTick, cause }: FaultInterval,
  requestTick: number,
  wording: Wording,
): string {
  // The downtime before a node's first start is the only fault that no event causes.
  if (cause === undefined) return 'had not started';
  const verb = kind === 'paused' ? 'paused' : 'crashed';
  if (faultTick > requestTick) return `${verb} at ${wording.time(faultTick)}`;
  return requestTick - faultTick <= RECENT_TICKS
    ? `had just ${verb}`
    : `had ${verb} at ${wording.time(faultTick)}`;
}

/** Describes the unavailable replicas, with one clause for each distinct reason. */
function describeReplicas(
  replicas: readonly NodeId[],
  unavailabilityByNode: ReadonlyMap<NodeId, Unavailability>,
): string {
  const nodesByReason = new Map<string, NodeId[]>();
  for (const replica of replicas) {
    const reason = unavailabilityByNode.get(replica)?.reason;
    if (reason !== undefined) addToList(nodesByReason, reason, replica);
  }
  const [firstEntry] = nodesByReason;
  if (firstEntry === undefined) return '';
  const replicasText = `${spellNumber(replicas.length)} replicas`;
  if (nodesByReason.size > 1) {
    const clauses = [...nodesByReason].map(([reason, nodes]) => `${formatNodes(nodes)} ${reason}`);
    return `of its ${replicasText}, ${joinWithAnd(clauses)}`;
  }
  const [reason, nodes] = firstEntry;
  const quantifier = nodes.length === replicas.length ? 'all' : `${spellNumber(nodes.length)} of its`;
  return `${quantifier} ${replicasText}, ${formatNodes(nodes)}, ${reason}`;
}

function spellNumber(amount: number): string {
  return NUMBER_WORDS[amount] ?? `${amount}`;
}
