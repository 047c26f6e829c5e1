import type { Change } from '../../explore/recorded/change.ts';
import { getNodeName } from '../../explore/recorded/playback.ts';
import { hostNumber } from '../../sim/identity.ts';
import type { Branch } from '../branches/branch.ts';
import { cutOff, cutOneWay, HOST_BUTTONS, skewClock, slowDown } from '../branches/fault-changes.ts';
import { delayPacket, deliverFirst, dropPacket } from '../branches/packet-changes.ts';
import type { Player } from '../player/player.ts';

/** An entry of a menu. */
export interface MenuAction {
  readonly label: string;
  readonly act: () => void;
  /** Whether it causes a fault. */
  readonly isHarm?: boolean;
}

/** The faults that are possible in each state of a host, by the labels of their buttons. */
const POSSIBLE_FAULTS: Readonly<Record<string, RegExp>> = {
  up: /^(Crash|Pause)/,
  paused: /^(Resume|Crash)/,
  crashed: /^Restart/,
};
const DELAY_TICKS = 10;
const SKEW_TICKS = 50;

/** The menu of a node at the playback time. */
export function nodeActions(player: Player, branch: Branch, id: number, life: string): readonly MenuAction[] {
  const { hosts } = branch.playback.outcome;
  const host = hostNumber(id, hosts);
  const at = player.tick.value;
  const isSeen = player.selectedNode.value === id;
  const seeRing: MenuAction = {
    label: isSeen ? 'See the ring as it is' : `See the ring as ${getNodeName(branch.playback, id)} does`,
    act: () => {
      player.selectedNode.value = isSeen ? undefined : id;
    },
  };
  const pattern = POSSIBLE_FAULTS[life];
  const buttons = HOST_BUTTONS.filter(({ label }) => pattern?.test(label) === true);
  const others: readonly (readonly [string, Change])[] = [
    ['Cut off from all others', cutOff(at, host, hosts)],
    [`Slow by ${DELAY_TICKS} ticks`, slowDown(at, host, DELAY_TICKS)],
    [`Clock ${SKEW_TICKS} ticks ahead`, skewClock(at, host, SKEW_TICKS)],
  ];
  return [
    seeRing,
    ...buttons.map(({ label, press }) => createFork(player, label, [press(at, `n${host}`)])),
    ...(life === 'up' ? others.map(([label, change]) => createFork(player, label, [change])) : []),
  ];
}

/** The menu of a packet. @param sent the index of the event that sent it */
export function packetActions(player: Player, branch: Branch, sent: number): readonly MenuAction[] {
  const { log, outcome } = branch.playback;
  const { hosts } = outcome;
  const [from = 0, to = 0] = [log.node[sent], log.peer[sent]].map((id) => hostNumber(id ?? 1, hosts));
  const forks: readonly (readonly [string, readonly Change[]])[] = [
    ['Drop it', dropPacket(log, hosts, sent)],
    [`${DELAY_TICKS} ticks late`, delayPacket(log, hosts, sent, DELAY_TICKS)],
    ['Deliver it first', deliverFirst(log, hosts, sent)],
    [
      `Cut the link from ${getNodeName(branch.playback, from)} to ${getNodeName(branch.playback, to)}`,
      [cutOneWay(Math.max(1, (log.tick[sent] ?? 1) - 1), from, to)],
    ],
  ];
  return forks.flatMap(([label, changes]) =>
    changes.length === 0 ? [] : createFork(player, label, changes),
  );
}

function createFork(player: Player, label: string, changes: readonly Change[]): MenuAction {
  return {
    label,
    // All but `Resume` and `Restart`.
    isHarm: !/^Res/.test(label),
    act: () => void player.fork(changes, label),
  };
}
