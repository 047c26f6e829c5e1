/** Reacts to rare moments with faults. One run thus tries dozens of them, each in the state that the earlier ones have left. */

import { Dice, openStream } from '../../../base/lib/random.ts';
import type { Fault, FaultEffect, Tactics } from '../../plan/rounds/scripts.ts';
import type { Ticks } from '../context.ts';
import type { Stage } from '../generator.ts';
import { ACKNOWLEDGEMENT, type Moment } from '../moments.ts';
import { BURST_SIZES, createDelays } from '../plan/busy.ts';

/** Saved findings have these names. To TCP, a link that is held is one that was cut for a while. */
export const EFFECTS = {
  crash: { kind: 'crash' },
  kill: { kind: 'kill' },
  pause: { kind: 'pause' },
  isolate: { kind: 'partition' },
  cut: { kind: 'partition' },
  'hold-out': { kind: 'partition', form: 'hold-out' },
  'hold-in': { kind: 'partition', form: 'hold-in' },
} as const satisfies Record<FaultEffect, Fault>;

/** The lengths of faults, in percent of the failover time. */
const LENGTHS = [1, 10, 40, 100, 200, 200];
const SIDE_LENGTHS = [1, 1, 10];
/** In percent: how often a fault hits the host that had the moment, and how often it holds only one of its links. */
const [OWN_HOST_PERCENT, ONE_LINK_PERCENT] = [75, 30];
/** A host that is cut off gets some writes, so that its data differs from that of the others. */
const WRITE_COUNTS = [0, 1, 1, 2, 6];
/** The time between two actions, in percent of the failover time. */
const ACTION_PAUSE_PERCENT = 30;
const MAX_SERIAL_ACTIONS = 2;
/** Each fault may cause the moment for the next, and each line of a host's output may be of a new kind. */
const [MAX_FAULTS, MAX_REQUESTS] = [200, 500];

export function* atRareMoments(stage: Stage, tactics: Tactics, firstTick: number, lastTick: number): Ticks {
  const { context, nemesis, client } = stage;
  const { failoverTicks, groups, servers, actions, busy, keepsMajority } = context.limits;
  const dice = new Dice(openStream(context.scenario.seed, 'explore/nemesis'));
  const drawPercent = (percent: number): boolean => dice.below(100) < percent;
  /** Returns the tick after a share of the failover time, give or take half of it. */
  const drawTick = (percent: number): number =>
    context.tick + Math.ceil((failoverTicks * percent * (50 + dice.below(100))) / 10_000);
  const isAim = ({ label, situation }: Moment): boolean =>
    tactics.aims.length === 0 || tactics.aims.includes(label) || tactics.aims.includes(situation);
  let [faultTick, busyTick, serialCount] = [0, 0, 0];
  let actionTick = actions.length === 0 ? Infinity : firstTick - dice.below(failoverTicks >> 1);

  function startFault(effect: FaultEffect, host: number, lengths: readonly number[], cause?: Moment): void {
    const isOnLinks = EFFECTS[effect].kind === 'partition';
    if (nemesis.outages.length >= MAX_FAULTS || (!isOnLinks && nemesis.isStopped(host))) return;
    const isOneLink =
      isOnLinks && effect !== 'isolate' && (effect === 'cut' || drawPercent(ONE_LINK_PERCENT));
    const peers = isOneLink ? [dice.pick(servers.filter((other) => other !== host))] : undefined;
    const outage = nemesis.inject(
      { ...EFFECTS[effect], peers },
      [host],
      Math.min(lastTick, drawTick(dice.pick(lengths))),
    );
    if (outage) outage.cause = cause;
  }

  /** Ending the earlier faults brings back hosts with old state just when another host goes. */
  function changeFaults(cause: Moment | undefined): void {
    const ownGroup = groups.find(({ hosts }) => hosts.some((host) => host === cause?.host));
    const group = ownGroup ?? dice.pick(groups);
    const subject = ownGroup && cause ? cause.host : context.watch.findBusiest(group.hosts);
    const host = drawPercent(OWN_HOST_PERCENT) ? subject : dice.pick(group.hosts);
    if (nemesis.countSpareHosts(group) <= 0) return;
    for (const outage of nemesis.outages)
      if (outage.until > context.tick && drawPercent(tactics.endPercent)) nemesis.end(outage);
    startFault(dice.pick(tactics.effects), host, LENGTHS, cause);
    for (const other of group.hosts)
      if (other !== host && drawPercent(tactics.sidePercent))
        startFault(tactics.sideEffect, other, SIDE_LENGTHS, cause);
    if (!nemesis.isStopped(host)) client.writeMany(host, dice.pick(WRITE_COUNTS));
    faultTick = drawTick(tactics.waitPercent);
  }

  function react({ moments, tick: at }: Stage['context']): void {
    for (const { host } of client.requestCount < MAX_REQUESTS ? moments : []) {
      if (drawPercent(tactics.reads)) client.readRecent(host);
      if (drawPercent(tactics.writes)) client.write(host);
    }
    // A host that is cut off or paused has no rare moments, and is the most likely to have missed the latest write.
    if (moments.some(({ label }) => label === ACKNOWLEDGEMENT))
      for (const host of nemesis.absentHosts) client.readRecent(host, 1);
    const cause = moments.find((moment) => isAim(moment) && drawPercent(tactics.answerPercent));
    if (cause !== undefined || at >= faultTick) changeFaults(cause);
    if (!tactics.isBusy || !busy || at <= busyTick || !moments.some(isAim)) return;
    busyTick = at + failoverTicks;
    nemesis.addEntries(createDelays({ at, until: at + (failoverTicks >> 1) }, busy));
    if (busy.hasBursts) nemesis.log.add({ kind: 'burst', at, operations: BURST_SIZES.mixed });
  }

  /** An action that stops a host waits for a gap between the faults, so more of them would only queue up. */
  function startAction(): void {
    const allowed = actions
      .filter(({ isSerial }) => !isSerial || (!keepsMajority && serialCount < MAX_SERIAL_ACTIONS))
      .map((action) => ({ ...action, hosts: action.hosts.filter((host) => nemesis.isUp(host)) }))
      .filter(({ hosts }) => hosts.length > 0);
    if (allowed.length === 0) return;
    actionTick = drawTick(ACTION_PAUSE_PERCENT);
    const { name, hosts, isSerial } = dice.pick(allowed);
    serialCount += Number(isSerial);
    nemesis.log.add({
      kind: 'action',
      name,
      at: context.tick,
      hosts: { kind: 'numbers', numbers: [dice.pick(hosts)] },
    });
  }

  for (; context.tick < lastTick; yield) {
    if (context.tick >= firstTick) {
      for (const moment of context.moments) context.aimedMoments.set(moment.situation, moment);
      react(context);
    }
    if (context.tick >= actionTick) startAction();
  }
}
