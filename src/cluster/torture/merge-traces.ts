import { type NodeId, type RequestId, requestId } from '../../base/model/ids.ts';
import { isReserved } from '../../base/model/reserved-keys.ts';
import { tick } from '../../base/model/time.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import type { Note } from '../../store/node/note.ts';
import { parseIdempotencyKey } from './clients-world.ts';
import type { StartedIncarnation } from './real-cluster.ts';
import type { ReplayedIncarnation } from './replayed-incarnation.ts';
import type { TimedEvent, TortureResult } from './torture.ts';

/** One run of a node's process, with the result of replaying its flight record (its recorded inputs). */
export interface ReplayedProcessRun {
  readonly incarnation: StartedIncarnation;
  readonly replayed: ReplayedIncarnation;
}

type OperationNote = Extract<Note, { readonly kind: 'operation-judged' | 'operation-decided' }>;

interface TimedNote {
  /** Unix time. `alignOperationNotes` may adjust it. */
  atMicros: number;
  readonly node: NodeId;
  readonly note: Note;
}

/** When a client sent a request and when it got the reply, in Unix microseconds. */
interface RequestTimes {
  readonly requestedAt: number;
  readonly repliedAt: number | undefined;
}

/** The assumed limit on timestamp skew between two processes on one machine. */
const MAX_CLOCK_DIFFERENCE_MICROS = 5_000;
const MICROS_PER_TICK = 1_000;
/** An event's sort position is its time multiplied by this, plus a rank that breaks ties. */
const POSITIONS_PER_MICROSECOND = 4;
const JUDGED_RANK = 1;
const DECIDED_RANK = 2;

/**
 * Builds the single trace that the checkers judge after a torture run. It merges what the test process saw
 * (requests, replies and faults) with the notes (diagnostic events) of all nodes, and appends each running
 * node's final records.
 *
 * The test process's own events keep their exact order. Notes are placed by timestamp, and then nudged to
 * respect causality: an operation's notes come between its request and its reply, and a replica's
 * `operation-judged` comes before the coordinator's `operation-decided`.
 *
 * An aborted run gets no final records, because its cluster had no time to converge.
 */
export function mergeTraces(
  result: TortureResult,
  flights: readonly ReplayedProcessRun[],
): readonly RareEvent[] {
  const { events, startedAt, endTick } = result;
  const requestTimes = collectRequestTimes(events);
  const requestNumberById = mapRequestNumbers(events, flights);
  const notes = collectNotes(flights, requestNumberById);
  alignOperationNotes(notes, requestTimes);
  const toTick = (atMicros: number) =>
    tick(Math.min(endTick, Math.max(0, Math.floor((atMicros - startedAt) / MICROS_PER_TICK))));
  const positionedEvents = [
    ...events.map(({ at, event }) => ({ position: at * POSITIONS_PER_MICROSECOND, event })),
    ...notes.map(({ atMicros, node, note }) => ({
      position: computePosition(atMicros, note, requestTimes),
      event: { kind: 'noted', tick: toTick(atMicros), node, note } as const,
    })),
  ].sort((a, b) => a.position - b.position);
  // A `surveyed` event lists the members and records that a node has at the end.
  const finalRecords = flights.flatMap(({ incarnation, replayed }): RareEvent[] =>
    result.isComplete && incarnation.isRunningAtEnd && replayed.finalState !== undefined
      ? [{ kind: 'surveyed', tick: tick(endTick), node: replayed.node, ...withoutCells(replayed.finalState) }]
      : [],
  );
  return [...positionedEvents.map(({ event }) => event), ...finalRecords];
}

/** The writes of the cells of transactions and locks are not in the trace, so no checker could explain them. */
function withoutCells({ members, records }: NonNullable<ReplayedIncarnation['finalState']>) {
  return { members, records: records.filter(({ key }) => !isReserved(key)) };
}

/**
 * Returns the notes of all nodes, with the clients' request numbers in place of internal request IDs. Notes
 * about an internal request that has no such number are dropped.
 */
function collectNotes(
  flights: readonly ReplayedProcessRun[],
  requestNumberById: ReadonlyMap<RequestId, number>,
): readonly TimedNote[] {
  return flights.flatMap(({ replayed: { node, notes } }) =>
    notes.flatMap(({ at: atMicros, note }): TimedNote[] => {
      if (!isOperationNote(note)) return [{ atMicros, node, note }];
      const requestNumber = requestNumberById.get(note.request);
      if (requestNumber === undefined) return [];
      const batchNumber = note.batchOf === undefined ? undefined : requestNumberById.get(note.batchOf);
      const batchOf = batchNumber === undefined ? undefined : requestId(batchNumber);
      return [{ atMicros, node, note: { ...note, request: requestId(requestNumber), batchOf } }];
    }),
  );
}

function isOperationNote(note: Note): note is OperationNote {
  return note.kind === 'operation-judged' || note.kind === 'operation-decided';
}

function collectRequestTimes(events: readonly TimedEvent[]): ReadonlyMap<number, RequestTimes> {
  const requestTimes = new Map<number, RequestTimes>();
  for (const { at, event } of events) {
    if (event.kind === 'requested')
      requestTimes.set(event.request, { requestedAt: at, repliedAt: undefined });
    if (event.kind !== 'replied') continue;
    const times = requestTimes.get(event.request);
    if (times !== undefined) requestTimes.set(event.request, { ...times, repliedAt: at });
  }
  return requestTimes;
}

/**
 * Maps the nodes' internal request IDs to the clients' request numbers, by Idempotency-Key. One client
 * request can cause several internal ones. If the node retried, only the last attempt is mapped, and the read
 * that precedes a compare-and-set is skipped.
 */
function mapRequestNumbers(
  events: readonly TimedEvent[],
  flights: readonly ReplayedProcessRun[],
): ReadonlyMap<RequestId, number> {
  const readNumbers = new Set<number>();
  for (const { event } of events)
    if (event.kind === 'requested' && event.operation.kind === 'read') readNumbers.add(event.request);
  const lastAttempts = new Map<number, { readonly at: number; readonly id: RequestId }>();
  for (const { at, request: id, operation } of flights.flatMap(({ replayed }) => replayed.requests)) {
    const requestNumber = parseIdempotencyKey(operation.token?.id);
    if (requestNumber === undefined) continue;
    const isReadBeforeWrite = operation.kind === 'read' && !readNumbers.has(requestNumber);
    if (isReadBeforeWrite) continue;
    if (at >= (lastAttempts.get(requestNumber)?.at ?? 0)) lastAttempts.set(requestNumber, { at, id });
  }
  return new Map([...lastAttempts].map(([requestNumber, { id }]) => [id, requestNumber]));
}

/**
 * Corrects for clock skew, in place: moves each decision to no later than the client's reply, and no earlier
 * than the replica judgements that may have caused it.
 */
function alignOperationNotes(
  notes: readonly TimedNote[],
  requestTimes: ReadonlyMap<number, RequestTimes>,
): void {
  const judgementsByRequest = new Map<number, TimedNote[]>();
  for (const timedNote of notes) {
    if (timedNote.note.kind !== 'operation-judged') continue;
    const { request } = timedNote.note;
    judgementsByRequest.set(request, [...(judgementsByRequest.get(request) ?? []), timedNote]);
  }
  for (const decision of notes) {
    if (decision.note.kind !== 'operation-decided') continue;
    const { request } = decision.note;
    const earlierJudgements = (judgementsByRequest.get(request) ?? []).filter(
      ({ atMicros }) => atMicros <= decision.atMicros + MAX_CLOCK_DIFFERENCE_MICROS,
    );
    const latestMicros = Math.max(decision.atMicros, ...earlierJudgements.map(({ atMicros }) => atMicros));
    decision.atMicros = Math.min(latestMicros, requestTimes.get(request)?.repliedAt ?? latestMicros);
    for (const judgement of earlierJudgements)
      judgement.atMicros = Math.min(judgement.atMicros, decision.atMicros);
  }
}

/** Returns a note's sort position: after its request and, where it must be, before the reply. */
function computePosition(at: number, note: Note, requestTimes: ReadonlyMap<number, RequestTimes>): number {
  if (!isOperationNote(note)) return at * POSITIONS_PER_MICROSECOND;
  const times = requestTimes.get(note.request);
  const rank = note.kind === 'operation-judged' ? JUDGED_RANK : DECIDED_RANK;
  if (times === undefined) return at * POSITIONS_PER_MICROSECOND + rank;
  const position = Math.max(at, times.requestedAt) * POSITIONS_PER_MICROSECOND + rank;
  const { repliedAt } = times;
  if (repliedAt === undefined) return position;
  const precedesReply = note.kind === 'operation-decided' || at <= repliedAt;
  // The reply has rank 0, so anything before it must go in the previous microsecond.
  return precedesReply ? Math.min(position, (repliedAt - 1) * POSITIONS_PER_MICROSECOND + rank) : position;
}
