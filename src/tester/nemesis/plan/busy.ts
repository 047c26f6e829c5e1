/** Adds bursts, stalled threads and withheld values to rounds. */

import { must } from '../../../base/lib/assert.ts';
import type { Ratio } from '../../../base/lib/ratio.ts';
import type { DrawnEntry } from '../../../scenario/faults/draw/fault-generator.ts';
import type { SwarmRandom } from '../../../scenario/faults/draw/swarm-random.ts';
import type { ScenarioFile } from '../../../scenario/file/scenario-fields.ts';
import type { BusyLimits, RoundCluster } from '../../plan/rounds/limits.ts';
import type { Round } from '../../plan/rounds/scripts.ts';
import { fixLatency } from './forms.ts';

/**
 * A heartbeat can wait at its sender, on its way and at its receiver. The measured failover is often twice the shortest
 * timeout, so together these take less than a third of that timeout.
 */
const DELAYS_PER_FAILOVER = 20;
/** Below the first, no request fits into a delay. Above the second, a delay only costs more requests. */
const [MIN_DELAY_TICKS, MAX_DELAY_TICKS] = [16, 64];
/** Enough for a request and a sync on a fast network. */
const STALL_TICKS = 8;
/** The operations of a burst in the row of `grade`, beside a fault, and at work in the background. */
export const BURST_SIZES = { alone: 96, mixed: 24, wave: 8 };
const WAVES_PER_SPELL = 12;
const READ_SHARES: readonly Ratio[] = [1, 2, 3].map((numerator) => ({ numerator, denominator: 4 }));

/** @param failoverTicks as measured, without its floor */
export function planBusyLimits(
  file: ScenarioFile,
  { exposed, servers }: RoundCluster,
  failoverTicks: number,
): BusyLimits | undefined {
  if (file.services === undefined || file.swarm?.busy === false) return undefined;
  const isStated = (field: string): boolean => file.fieldsInFile.includes(`workload.${field}`);
  const ticks = servers.length === 1 ? Infinity : Math.floor(failoverTicks / DELAYS_PER_FAILOVER);
  return {
    hosts: exposed,
    delayTicks: Math.min(MAX_DELAY_TICKS, Math.max(MIN_DELAY_TICKS, ticks)),
    minLatency: must(file.swarm, 'a swarm').latency.min,
    hasPeers: servers.length > 1,
    hasBursts: !isStated('every') && !isStated('think'),
    variesReads: !isStated('reads'),
  };
}

/** Returns the stalls and holds that are too short to cause a failover. */
export function createDelays(
  period: Pick<Round, 'at' | 'until'>,
  { hosts, delayTicks, hasPeers }: BusyLimits,
  stallTicks = delayTicks >> 1,
): readonly DrawnEntry[] {
  if (hosts.length === 0) return [];
  return [
    { entryKind: 'preempt', ...period, preempt: hosts, for: stallTicks, most: delayTicks },
    ...(hasPeers ? [{ entryKind: 'withhold', ...period, withhold: hosts, for: delayTicks }] : []),
  ];
}

function drawBurst(
  at: number,
  burst: number,
  limits: BusyLimits,
  random: SwarmRandom,
  waves?: number,
): readonly DrawnEntry[] {
  const reads = limits.variesReads && !waves && { reads: random.pick(`reads/${at}`, READ_SHARES) };
  return limits.hasBursts ? [{ entryKind: 'burst', at, burst, ...reads, ...(waves && { waves }) }] : [];
}

/** The network is as fast as the swarm allows, so that whole requests fit into short delays. */
export function drawBusySpell(
  { at, until }: Pick<Round, 'at' | 'until'>,
  burstCount: number,
  limits: BusyLimits,
  random: SwarmRandom,
): readonly DrawnEntry[] {
  // The last burst is under way when a fault follows.
  const lastTick = Math.max(at, until - 2 * MAX_DELAY_TICKS);
  return [
    fixLatency({ at, until }, limits.minLatency),
    ...createDelays({ at, until }, limits, STALL_TICKS),
    ...drawBurst(at, BURST_SIZES.wave, limits, random, WAVES_PER_SPELL),
    ...Array.from({ length: burstCount }, (_, index) =>
      drawBurst(
        at + Math.floor(((index + 1) * (lastTick - at)) / burstCount),
        BURST_SIZES.alone,
        limits,
        random,
      ),
    ).flat(),
  ];
}

/** Keeps the machine busy from the tick `from` to the end of a fault. One burst comes before it, as it begins, or as it ends. */
export function drawBusyFault(
  from: number,
  { at, until }: Pick<Round, 'at' | 'until'>,
  limits: BusyLimits,
  random: SwarmRandom,
): readonly DrawnEntry[] {
  const lead = random.integer('busy/lead', { min: 1, max: MAX_DELAY_TICKS });
  const burstTick = Math.max(from, random.pick('busy/moment', [(from + at) >> 1, at, until]) - lead);
  return [
    ...createDelays({ at: from, until }, limits),
    ...drawBurst(from, BURST_SIZES.wave, limits, random, 2),
    ...drawBurst(burstTick, BURST_SIZES.mixed, limits, random),
  ];
}

/** Returns a stall or a hold that begins early enough to be over within `length`. */
export function createLongDelay({ kind, at }: Round, length: number, victims: readonly number[]): DrawnEntry {
  const entry = { at, until: at + (length >> 2), for: length - (length >> 2) };
  return kind === 'pause'
    ? { entryKind: 'preempt', ...entry, preempt: victims, times: 1 }
    : { entryKind: 'withhold', ...entry, withhold: victims };
}
