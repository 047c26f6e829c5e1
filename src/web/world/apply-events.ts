import { must } from '../../base/lib/assert.ts';
import { getKindCode } from '../../runner/report/recording/event-log.ts';
import type { Playback } from '../../runner/report/recording/playback.ts';
import type { RareEvent } from '../../sim/trace/event.ts';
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
    clockFaults: fill(''),
    diskFaults: fill(''),
    inputDelayTicks: fill(0),
    epochs: fill(undefined),
    linkFaults: [],
    lossRate: '',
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
      applyLinkEvent(state, event);
      if ('node' in event) applyHostEvent(state, event, rows.rowOf(event.node));
      if (event.kind === 'host-started') resetNode(state, event.node, rows, outcome.hosts);
    }
  }
  state.eventCount = eventCount;
  return state;
}

function copyState(state: WorldState) {
  return {
    ...state,
    nodeStates: [...state.nodeStates],
    clockFaults: [...state.clockFaults],
    diskFaults: [...state.diskFaults],
    inputDelayTicks: [...state.inputDelayTicks],
    epochs: [...state.epochs],
    opinions: state.opinions.slice(),
  };
}

type MutableState = ReturnType<typeof copyState>;

function applyLinkEvent(state: MutableState, event: RareEvent): void {
  if (event.kind === 'fault-installed')
    state.linkFaults = [...state.linkFaults, { id: event.fault, groups: event.groups ?? [] }];
  if (event.kind === 'fault-removed')
    state.linkFaults = state.linkFaults.filter(({ id }) => id !== event.fault);
  if (event.kind === 'healed') state.linkFaults = [];
  if (event.kind === 'loss-changed')
    state.lossRate = event.loss.numerator === 0 ? '' : `${event.loss.numerator}/${event.loss.denominator}`;
}

function applyHostEvent(state: MutableState, event: RareEvent, row: number): void {
  const nodeState = NODE_STATE_AFTER[event.kind];
  if (nodeState !== undefined) state.nodeStates[row] = nodeState;
  if (event.kind === 'host-slowed') state.inputDelayTicks[row] = event.byTicks;
  // `sound` means that the clock or disk works normally again.
  if (event.kind === 'clock-changed') state.clockFaults[row] = event.fault === 'sound' ? '' : event.fault;
  if (event.kind === 'disk-changed') state.diskFaults[row] = event.fault === 'sound' ? '' : event.fault;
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
