/** Decides what each round does, and when. Lengths are multiples of the failover time. */

import { must } from '../../../base/lib/assert.ts';
import { FIRST_SWARM_ACT_NUMBER, NUMBERS_PER_ENTRY } from '../expand/expansion.ts';
import type { FaultEntry } from '../faults/entry-types.ts';
import type { DrawnEntry } from '../swarm/fault-generator.ts';
import type { SwarmKind } from '../swarm/kinds.ts';
import type { SwarmRandom } from '../swarm/swarm-random.ts';
import type { DrawnAction } from './actions.ts';
import { drawQuickActions, drawSerialActions, placeActions, toActionEntries } from './actions.ts';
import { drawBusyFault, drawBusySpell } from './busy.ts';
import { createEntries, ENTRIES_PER_ROUND, numberEntries, type RoundContext } from './faults.ts';
import { RECOVERY_FAILOVERS } from './limits.ts';
import type { Round, RoundTarget } from './round.ts';

export interface RoundTiming {
  readonly startTick: number;
  readonly failoverTicks: number;
  /** The least length of a partition with which a run begins. */
  readonly firstPartitionTicks: number;
  /** The time between two requests of a client. */
  readonly intervalTicks: number;
}

/** What loses writes most often. Each run begins with two of these, and three seeds in a row put each first. */
const LIKELIEST: readonly { readonly kind: SwarmKind; readonly target: RoundTarget }[] = [
  { kind: 'disk', target: 'all' },
  { kind: 'crash', target: 'all' },
  { kind: 'partition', target: 'leader' },
];
const LIKELIEST_PER_RUN = 2;
/** So many failover times certainly outlast a failover. */
const LONG_PARTITION = 3;
const MINORITY_TARGETS: readonly RoundTarget[] = ['one', 'minority', 'leader', 'leader'];
const TARGETS: readonly RoundTarget[] = [...MINORITY_TARGETS, 'majority', 'all'];
/** After these a host must copy its data back, before another may fail. */
export const DESTRUCTIVE_KINDS: readonly SwarmKind[] = ['lost', 'rot', 'older', 'copied', 'swapped'];
/** A fault comes at most this long after the clients have sent requests, so that it often meets some in flight. */
const MAX_OFFSET_TICKS = 30;
/** Above the numbers of the faults and the actions. */
const FIRST_BUSY_NUMBER = FIRST_SWARM_ACT_NUMBER + 500 * ENTRIES_PER_ROUND * NUMBERS_PER_ENTRY;

/** Returns the entries of all rounds, and the tick at which the last one ends. */
export function drawRounds(
  { count, seed }: { readonly count: number; readonly seed: number },
  { startTick, failoverTicks, firstPartitionTicks, intervalTicks }: RoundTiming,
  context: RoundContext,
): { readonly entries: readonly FaultEntry[]; readonly traps: readonly Round[]; readonly lastTick: number } {
  const { kinds, cluster } = context;
  const { plannedRounds: plan } = context.file;
  const likeliest = LIKELIEST.filter(({ kind }) => kinds.includes(kind)).map((round) =>
    cluster.keepsMajority ? { ...round, target: 'leader' as const } : round,
  );
  const entries: FaultEntry[] = [];
  const traps: Round[] = [];
  const actions: DrawnAction[] = [];
  // A stopped host and a fault together could cost the majority, so such actions then get rounds of their own.
  const isCalm = kinds.length === 0 || cluster.keepsMajority;
  const serials = drawSerialActions(
    { count, shortCount: isCalm ? 0 : count - 1, seed },
    failoverTicks,
    context,
  );
  let previous: Round | undefined;
  let lastTick = startTick;
  const busyEntries: DrawnEntry[] = [];
  const addBusy = (round: Pick<Round, 'at' | 'until'>, random: SwarmRandom): void => {
    // Hosts that the last round has restarted get time to start.
    const from = lastTick + Math.ceil((round.at - lastTick) / 3);
    if (context.busy && !plan && from < round.until)
      busyEntries.push(...drawBusyFault(from, round, context.busy, random));
  };
  const faultCount = plan?.length ?? (kinds.length > 0 ? count : 0);
  for (let index = 0; index < faultCount; index += 1) {
    const random = context.random.forPart(`rounds/${index}`);
    const drawTicks = (name: string, factors: readonly number[]): number => {
      const percent = random.integer(`${name}/percent`, { min: 80, max: 120 });
      return Math.ceil((failoverTicks * random.pick(name, factors) * percent) / 100);
    };
    const planned = plan?.[index];
    const isPlain = planned
      ? planned.failovers !== undefined
      : index < Math.min(LIKELIEST_PER_RUN, likeliest.length);
    const { kind, target } =
      planned ??
      (isPlain
        ? must(likeliest[((seed % likeliest.length) + index) % likeliest.length], 'a round')
        : {
            kind: random.pick('kind', kinds),
            target: random.pick('target', cluster.keepsMajority ? MINORITY_TARGETS : TARGETS),
          });

    const serial = isCalm ? undefined : serials[index];
    // A host that is still recovering is no part of a healthy majority.
    const needsRest =
      isPlain ||
      planned !== undefined ||
      serial !== undefined ||
      cluster.keepsMajority ||
      DESTRUCTIVE_KINDS.some((name) => name === kind || name === previous?.kind);
    // A trap may spring a little early.
    const rest = cluster.keepsMajority
      ? RECOVERY_FAILOVERS + (planned?.trap ? 0.5 : 0)
      : (planned?.rest ?? RECOVERY_FAILOVERS);
    const restedTick =
      lastTick +
      drawTicks(
        'rest',
        needsRest ? [index === 0 ? Math.max(1, planned?.rest ?? 0) : rest] : [0.1, 0.5, 2, 2, 2],
      );
    actions.push(...placeActions(serial, restedTick));
    // The fault comes while that action is at work.
    const earliest = restedTick + (serial ? random.integer('action/lead', { min: 1, max: serial.ticks }) : 0);
    const requestTick = startTick + Math.ceil((earliest - startTick) / intervalTicks) * intervalTicks;
    // A disk stalls while it is idle: a sync that is caught midway would hold up the next writes.
    const at =
      requestTick + (kind === 'disk' ? 0 : random.integer('offset', { min: 0, max: MAX_OFFSET_TICKS }));

    let length = drawTicks('length', isPlain ? [0.2] : [0.1, 1, 2, 2]);
    if (planned?.failovers !== undefined) length = Math.ceil(planned.failovers * failoverTicks);
    if (kind === 'partition' && isPlain && planned?.trap !== 'chase') {
      // A plan names a host if any may lead.
      const isLongest = index === 0 || typeof target === 'number';
      length = Math.max(LONG_PARTITION * failoverTicks, isLongest ? firstPartitionTicks : 0);
    }
    // Some writes must meet the disk or the clock.
    if (['disk', 'full', 'eio', 'skew'].includes(kind))
      length = Math.max(length, (planned?.trap ? 2 : 4) * intervalTicks);

    const number = FIRST_SWARM_ACT_NUMBER + index * ENTRIES_PER_ROUND * NUMBERS_PER_ENTRY;
    // After a long delay another host may lead, and would be a second victim.
    const mayDelay =
      context.busy && !plan && !isPlain && target !== 'leader' && (kind === 'pause' || kind === 'partition');
    const delayTicks = mayDelay && random.dice('busy/long').below(3) === 0 ? 2 * failoverTicks : 0;
    previous = { ...planned, kind, target, isPlain, delayTicks, at, until: at + delayTicks + length, number };
    if (previous.trap) traps.push(previous);
    else entries.push(...createEntries(previous, { ...context, random }));
    if (planned?.bursts && context.busy) {
      const period = kind === 'busy' ? previous : { at: lastTick + (failoverTicks >> 1), until: at };
      busyEntries.push(...drawBusySpell(period, planned.bursts, context.busy, random));
    }
    // A long delay must not be ended by the short ones.
    addBusy(delayTicks > 0 ? { at: at - 1, until: at - 1 } : previous, random);
    actions.push(...drawQuickActions(seed + index, { ...previous, from: lastTick }, { ...context, random }));
    lastTick = previous.until;
  }
  const maxCalmRounds = kinds.length === 0 && cluster.actions.length > 0 ? count : 2 * cluster.actions.length;
  const calmRounds = isCalm ? Math.min(count, maxCalmRounds) : 0;
  for (let index = 0; index < calmRounds; index += 1) {
    const own = { ...context, random: context.random.forPart(`actions/${index}`) };
    const serial = serials[index];
    const at = lastTick + (index === 0 && previous ? RECOVERY_FAILOVERS : 1) * failoverTicks;
    const until = at + (serial?.ticks ?? failoverTicks);
    actions.push(
      ...placeActions(serial, at),
      ...drawQuickActions(seed + index, { from: lastTick, at, until }, own),
    );
    addBusy({ at, until }, own.random);
    lastTick = until;
  }
  return {
    entries: [...entries, ...toActionEntries(actions), ...numberEntries(busyEntries, FIRST_BUSY_NUMBER)],
    traps,
    lastTick,
  };
}
