import { must } from '../../base/lib/assert.ts';
import { getKindCode } from '../../runner/report/recording/event-log.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
import { listFaultPeriods } from '../../sim/trace/fault-periods.ts';
// Adds the store's kinds of notes to the types of the trace.
import type {} from '../../store/format/trace-format.ts';
import type { NodeRows } from './node-rows.ts';
import { type NodeState, OPINION, type WorldState } from './world-state.ts';

/** Maps the kind code of a membership event to the resulting opinion of the node about its peer. */
const OPINION_AFTER: ReadonlyMap<number, number> = new Map([
  [getKindCode('member-joined'), OPINION.member],
  [getKindCode('member-cleared'), OPINION.member],
  [getKindCode('member-suspected'), OPINION.suspected],
  [getKindCode('member-removed'), OPINION.unknown],
]);

/** The state of a node after an event of its host. */
export const NODE_STATE_AFTER: Readonly<Partial<Record<RareEvent['kind'], NodeState>>> = {
  'host-started': 'up',
  'host-resumed': 'up',
  'host-paused': 'paused',
  'host-crashed': 'crashed',
};

/** Returns the state of all nodes and links before the first event. */
export function createInitialState(nodeCount: number): WorldState {
  const fill = <T>(value: T): T[] => new Array<T>(nodeCount).fill(value);
  return {
    eventCount: 0,
    worldEventCount: 0,
    nodeStates: fill<NodeState>('waiting'),
    epochs: fill(undefined),
    ...createNoFaults(nodeCount),
    opinions: new Uint8Array(nodeCount * nodeCount),
  };
}

/**
 * Returns the state after the first `eventCount` events of a run, continuing from an earlier `snapshot`.
 * Membership events are read from the compact `log`. Faults and ring changes need details that only
 * `worldEvents` has, each of which gives its index in the log as `at`.
 */
export function applyEvents(
  snapshot: WorldState,
  { log, worldEvents, outcome }: Playback,
  rows: NodeRows,
  eventCount: number,
): WorldState {
  const state = copyState(snapshot);
  for (let eventIndex = snapshot.eventCount; eventIndex < eventCount; eventIndex += 1) {
    const opinion = OPINION_AFTER.get(log.kind[eventIndex] as number);
    if (opinion !== undefined) {
      const observerRow = rows.rowOf(log.node[eventIndex] as number);
      const subjectRow = rows.rowOf(log.peer[eventIndex] as number);
      if (observerRow >= 0 && subjectRow >= 0)
        state.opinions[observerRow * rows.count + subjectRow] = opinion;
    }
    while (worldEvents[state.worldEventCount]?.at === eventIndex) {
      const { event } = must(worldEvents[state.worldEventCount], 'a world event');
      state.worldEventCount += 1;
      if ('node' in event) applyHostEvent(state, event, rows.rowOf(event.node));
      if (event.kind === 'host-started') resetNode(state, event.node, rows, outcome.hosts);
    }
  }
  if (state.worldEventCount > snapshot.worldEventCount) setFaults(state, worldEvents, rows);
  state.eventCount = eventCount;
  return state;
}

function copyState(state: WorldState) {
  return {
    ...state,
    nodeStates: [...state.nodeStates],
    epochs: [...state.epochs],
    opinions: state.opinions.slice(),
  };
}

type MutableState = ReturnType<typeof copyState>;

/** Sets the faults that last after the events which the state has seen. */
function setFaults(state: MutableState, worldEvents: Playback['worldEvents'], rows: NodeRows): void {
  const events = worldEvents.slice(0, state.worldEventCount).map(({ event }) => event);
  const faults = createNoFaults(rows.count);
  for (const { kind, cause, to } of listFaultPeriods(events, (node) => node)) {
    if (to !== undefined) continue;
    if (kind === 'link') faults.linkFaults.push({ id: cause.fault, groups: cause.groups ?? [] });
    if (kind === 'loss') faults.lossRate = `${cause.loss.numerator}/${cause.loss.denominator}`;
    if (kind === 'slow') faults.inputDelayTicks[rows.rowOf(cause.node)] = cause.byTicks;
    if (kind === 'clock' || kind === 'disk') faults[`${kind}Faults`][rows.rowOf(cause.node)] = cause.fault;
  }
  Object.assign(state, faults);
}

function createNoFaults(nodeCount: number) {
  const fill = <T>(value: T): T[] => new Array<T>(nodeCount).fill(value);
  const linkFaults: WorldState['linkFaults'][number][] = [];
  return { clockFaults: fill(''), diskFaults: fill(''), inputDelayTicks: fill(0), linkFaults, lossRate: '' };
}

function applyHostEvent(state: MutableState, event: RareEvent, row: number): void {
  const nodeState = NODE_STATE_AFTER[event.kind];
  if (nodeState !== undefined) state.nodeStates[row] = nodeState;
  if (event.kind === 'noted' && event.note.kind === 'epoch-adopted')
    state.epochs[row] = { number: event.note.epoch, owners: event.note.owners, target: event.note.target };
}

/** A node that starts knows only itself. After a disk loss, it replaces the host's previous node. */
function resetNode(state: MutableState, nodeId: number, rows: NodeRows, hostCount: number): void {
  const row = rows.rowOf(nodeId);
  state.opinions.fill(OPINION.unknown, row * rows.count, (row + 1) * rows.count);
  state.opinions[row * rows.count + row] = OPINION.member;
  // Each disk loss adds the host count to the node ID.
  const previousNodeRow = rows.rowOf(nodeId - hostCount);
  if (previousNodeRow >= 0) state.nodeStates[previousNodeRow] = 'replaced';
}
