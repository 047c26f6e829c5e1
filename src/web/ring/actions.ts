import type { ScenarioChange } from '../../runner/report/recording/change.ts';
import { getNodeName } from '../../runner/report/recording/playback.ts';
import { hostNumber } from '../../sim/world/node-ids.ts';
import { type Branch, getWorldAt } from '../branches/branch.ts';
import { cutOff, cutOneWay, HOST_BUTTONS, skewClock, slowDown } from '../branches/fault-changes.ts';
import { delayPacket, deliverFirst, dropPacket } from '../branches/packet-changes.ts';
import type { MenuAction } from '../controls/menu-action.ts';
import type { Player } from '../player/player.ts';
import type { NodeState } from '../world/world-state.ts';

/** The kinds of `HOST_BUTTONS` that apply to a node in each state. */
const BUTTON_KINDS_BY_STATE: Readonly<Partial<Record<NodeState, readonly string[]>>> = {
  up: ['crash', 'pause'],
  paused: ['crash', 'resume'],
  crashed: ['restart'],
};
const RECOVERY_KINDS = ['resume', 'restart'];
const DELAY_TICKS = 10;
const SKEW_TICKS = 50;

/**
 * Returns the context menu of a node. Apart from the first entry, each entry forks the run: it reruns the
 * testcase with a fault added at the current tick.
 */
export function listNodeActions(
  player: Player,
  branch: Branch,
  nodeId: number,
  nodeState: NodeState,
): readonly MenuAction[] {
  const { playback } = branch;
  const hostCount = playback.outcome.hosts;
  // Faults name hosts. A host's number differs from its node's ID after a disk loss.
  const host = hostNumber(nodeId, hostCount);
  const tick = Math.min(player.tick.value, branch.times.lastTick);
  const isSelected = player.selectedNode.value === nodeId;
  const toggleViewpoint = {
    label: isSelected ? 'See the whole cluster' : `See the ring as ${getNodeName(playback, nodeId)} does`,
    onSelect: () => player.toggleNode(nodeId),
  };
  const buttons = HOST_BUTTONS.filter(({ kind }) => BUTTON_KINDS_BY_STATE[nodeState]?.includes(kind));
  const hostActions = buttons.map(({ kind, label, createChange }) => ({
    ...createForkAction(player, branch, label, [createChange(tick, `n${host}`)]),
    isDestructive: !RECOVERY_KINDS.includes(kind),
  }));
  if (nodeState !== 'up') return [toggleViewpoint, ...hostActions];
  const heals = getWorldAt(branch, player.time.value)
    .linkFaults.filter(({ groups }) => groups.flat().includes(host))
    .map(({ id }) => ({ at: tick, remove: id }));
  const heal = { ...createForkAction(player, branch, 'End the partition', heals), isDestructive: false };
  return [
    toggleViewpoint,
    ...hostActions,
    ...(heals.length > 0 ? [heal] : []),
    createForkAction(player, branch, 'Cut off from all others', [cutOff(tick, host, hostCount)]),
    createForkAction(player, branch, `Slow by ${DELAY_TICKS} ticks`, [slowDown(tick, host, DELAY_TICKS)]),
    createForkAction(player, branch, `Clock ${SKEW_TICKS} ticks ahead`, [skewClock(tick, host, SKEW_TICKS)]),
  ];
}

/** Returns the entries of a packet's context menu. Each entry forks the run. */
export function listPacketActions(
  player: Player,
  branch: Branch,
  sendEventIndex: number,
): readonly MenuAction[] {
  const { playback } = branch;
  const { log } = playback;
  const hostCount = playback.outcome.hosts;
  const [senderId, receiverId] = [log.node[sendEventIndex] as number, log.peer[sendEventIndex] as number];
  // Cut the link one tick before the send, so that it affects this packet.
  const cutTick = Math.max(1, (log.tick[sendEventIndex] as number) - 1);
  const cut = cutOneWay(cutTick, hostNumber(senderId, hostCount), hostNumber(receiverId, hostCount));
  const forks: readonly (readonly [string, readonly ScenarioChange[]])[] = [
    ['Drop it', dropPacket(log, hostCount, sendEventIndex)],
    [`${DELAY_TICKS} ticks late`, delayPacket(log, hostCount, sendEventIndex, DELAY_TICKS)],
    ['Deliver it first', deliverFirst(log, hostCount, sendEventIndex)],
    [`Cut the link from ${getNodeName(playback, senderId)} to ${getNodeName(playback, receiverId)}`, [cut]],
  ];
  return forks.flatMap(([label, changes]) =>
    changes.length === 0 ? [] : createForkAction(player, branch, label, changes),
  );
}

/** Returns a packet's context menu, with the description of its send event as the title. */
export async function createPacketMenu(player: Player, branch: Branch, sendEventIndex: number) {
  const [title = ''] = await player.runSource.call(
    'describeEventRange',
    branch.runId,
    sendEventIndex,
    sendEventIndex + 1,
  );
  return { title, actions: listPacketActions(player, branch, sendEventIndex) };
}

function createForkAction(
  player: Player,
  parent: Branch,
  label: string,
  changes: readonly ScenarioChange[],
): MenuAction {
  return { label, isDestructive: true, onSelect: () => void player.fork(parent, changes, label) };
}
