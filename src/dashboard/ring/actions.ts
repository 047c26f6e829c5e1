import type { Change } from '../../explore/recorded/change.ts';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/node-ids.ts';
import type { Branch } from '../branches/branch.ts';
import { cutOff, cutOneWay, HOST_BUTTONS, skewClock, slowDown } from '../branches/fault-changes.ts';
import { delayPacket, deliverFirst, dropPacket } from '../branches/packet-changes.ts';
import type { Player } from '../player/player.ts';

/** An entry of a context menu. */
export interface MenuAction {
  readonly label: string;
  readonly onSelect: () => void;
  /** Whether the action causes a fault. Such entries are shown in red. */
  readonly isDestructive?: boolean;
}

/** For each node state, matches the labels of the `HOST_BUTTONS` that apply to it. */
const FAULT_LABELS_BY_STATE: Readonly<Record<string, RegExp>> = {
  up: /^(Crash|Pause)/,
  paused: /^(Resume|Crash)/,
  crashed: /^Restart/,
};
const DELAY_TICKS = 10;
const SKEW_TICKS = 50;

/**
 * Returns the context menu of a node. Apart from the first entry, each entry forks the run: it reruns the
 * testcase with a fault added at the current tick.
 */
export function listNodeActions(
  player: Player,
  branch: Branch,
  id: number,
  nodeState: string,
): readonly MenuAction[] {
  const { hosts: hostCount } = branch.playback.outcome;
  const host = hostNumber(id, hostCount);
  const tick = player.tick.value;
  const isSelected = player.selectedNode.value === id;
  const toggleViewpoint: MenuAction = {
    label: isSelected ? 'See the ring as it is' : `See the ring as ${getNodeName(branch.playback, id)} does`,
    onSelect: () => {
      player.selectedNode.value = isSelected ? undefined : id;
    },
  };
  const labelPattern = FAULT_LABELS_BY_STATE[nodeState];
  const buttons = HOST_BUTTONS.filter(({ label }) => labelPattern?.test(label) === true);
  const extraFaults: readonly (readonly [string, Change])[] = [
    ['Cut off from all others', cutOff(tick, host, hostCount)],
    [`Slow by ${DELAY_TICKS} ticks`, slowDown(tick, host, DELAY_TICKS)],
    [`Clock ${SKEW_TICKS} ticks ahead`, skewClock(tick, host, SKEW_TICKS)],
  ];
  return [
    toggleViewpoint,
    ...buttons.map(({ label, createChange }) =>
      createForkAction(player, label, [createChange(tick, `n${host}`)]),
    ),
    ...(nodeState === 'up'
      ? extraFaults.map(([label, change]) => createForkAction(player, label, [change]))
      : []),
  ];
}

/** Returns the context menu of a packet, given the index of its send event. Each entry forks the run. */
export function listPacketActions(player: Player, branch: Branch, sendEvent: number): readonly MenuAction[] {
  const { log, outcome } = branch.playback;
  const { hosts: hostCount } = outcome;
  const [from = 0, to = 0] = [log.node[sendEvent], log.peer[sendEvent]].map((id) =>
    hostNumber(id ?? 1, hostCount),
  );
  const forks: readonly (readonly [string, readonly Change[]])[] = [
    ['Drop it', dropPacket(log, hostCount, sendEvent)],
    [`${DELAY_TICKS} ticks late`, delayPacket(log, hostCount, sendEvent, DELAY_TICKS)],
    ['Deliver it first', deliverFirst(log, hostCount, sendEvent)],
    [
      `Cut the link from ${getNodeName(branch.playback, from)} to ${getNodeName(branch.playback, to)}`,
      // Cut the link one tick before the send, so that it affects this packet.
      [cutOneWay(Math.max(1, (log.tick[sendEvent] ?? 1) - 1), from, to)],
    ],
  ];
  return forks.flatMap(([label, changes]) =>
    changes.length === 0 ? [] : createForkAction(player, label, changes),
  );
}

function createForkAction(player: Player, label: string, changes: readonly Change[]): MenuAction {
  return {
    label,
    // Every action is a fault except Resume and Restart.
    isDestructive: !/^Res/.test(label),
    onSelect: () => void player.fork(changes, label),
  };
}
