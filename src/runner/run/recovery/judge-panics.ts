/** Connects `no-panic` to a scenario, and says how long the effect of each fault lasts. */

import { checkNoPanic, type Harm } from '../../../check/recovery/panics.ts';
import type { Panic, TraceIndex } from '../../../check/trace/trace-index.ts';
import type { Judgement } from '../../../check/trace/witness.ts';
import { isChecked } from '../../../scenario/promises.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { findServer } from '../../../sim/trace/event.ts';
import { type FaultPeriod, listFaultPeriods } from '../../../sim/trace/fault-periods.ts';
import { hostNumber } from '../../../sim/world/node-ids.ts';
import { createWording } from '../create-wording.ts';
import { describeProcess, formatFingerprint } from '../failure-identity.ts';
import { listAccesses } from './judge-recovery.ts';

/** A server may take this long to notice the effect of a fault and to shut down. */
const REACTION_TICKS = 5000;
/** The faults of a disk that make a program wait. */
const STALLS: ReadonlySet<string> = new Set(['stall', 'slow', 'spikes']);

export function judgePanics(trace: TraceIndex, scenario: Scenario): Judgement {
  let listHarms: ((panic: Panic) => readonly Harm[]) | undefined;
  return checkNoPanic(trace, {
    listHarms: (panic) => {
      listHarms ??= createHarmLister(trace, scenario);
      return listHarms(panic);
    },
    identify: ({ node, cause }) =>
      formatFingerprint({ checker: 'no-panic', cause, ...describeProcess(scenario, node) }),
    checksRecovery: isChecked(scenario, 'recovery'),
    wording: createWording(scenario),
  });
}

function createHarmLister(trace: TraceIndex, scenario: Scenario): (panic: Panic) => readonly Harm[] {
  const toHost = (node: number): number => hostNumber(node, scenario.hosts.length);
  const events = [...trace.faultAndMemberEvents, ...trace.diskFaults].sort((a, b) => a.position - b.position);
  const periods = listFaultPeriods(
    events.map(({ event }) => event),
    toHost,
  );
  const successes = listAccesses(trace, scenario).filter(({ outcome }) => outcome === 'ok');
  // No event says what a host finds on its disk. The damage may lie unread for long, and a peer may notice it first.
  const hasDamage = scenario.acts.some(
    (act) =>
      (act.kind === 'restart' && act.disk.kind !== 'kept') ||
      (act.kind === 'set-disk' && act.disk.kind === 'rot'),
  );
  const effects = periods.flatMap(
    ({ kind, cause, host, from: { tick: from }, to: { tick: to = Infinity } = {} }): readonly Effect[] => {
      if (kind === 'disk') {
        const error: Effect = { harm: 'disk-error', host, from, to };
        return STALLS.has(cause.fault) ? [error, { ...error, harm: 'disk-stall' }] : [error];
      }
      // A repaired clock that is ahead runs at half speed until it is right, and its timestamps stay in the data.
      if (kind === 'clock')
        return [{ harm: 'wrong-clock', from, to: to + 2 * getMaxSkew(scenario, to - from) }];
      if (kind !== 'down') return [];
      if (hasDamage) return [{ harm: 'damaged-data', from, to: Infinity }];
      // A host that serves again has recovered from its torn writes.
      const served = successes.find(({ call, end }) => {
        const server = findServer(end?.event);
        return call.event.tick >= to && server !== undefined && toHost(server) === host;
      });
      return [{ harm: 'torn-write', host, from, to: served?.end?.event.tick ?? Infinity }];
    },
  );
  return ({ node, tick }) =>
    effects
      .filter(
        ({ host = toHost(node), from, to }) =>
          host === toHost(node) && from <= tick && tick <= getDeadline(periods, host, to),
      )
      .map(({ harm }) => harm);
}

interface Effect {
  readonly harm: Harm;
  /** Undefined if any host may notice it. */
  readonly host?: number | undefined;
  readonly from: number;
  readonly to: number;
}

/** Returns the last tick for a reaction to an effect that has ended. A paused host reacts after its pause. */
function getDeadline(periods: readonly FaultPeriod[], host: number, endTick: number): number {
  return periods
    .filter((period) => period.kind === 'paused' && period.host === host)
    .reduce(
      (deadline, { from, to }) =>
        from.tick > deadline
          ? deadline
          : deadline + Math.max(0, (to?.tick ?? Number.MAX_VALUE) - Math.max(from.tick, endTick)),
      endTick + REACTION_TICKS,
    );
}

/** No event says how wrong a clock is, so this takes the worst fault of the scenario. */
function getMaxSkew({ acts }: Scenario, faultTicks: number): number {
  const skews = acts
    .filter((act) => act.kind === 'set-clock')
    .map(({ clock }) => {
      if ('ticks' in clock) return Math.abs(clock.ticks);
      return clock.kind === 'drift'
        ? faultTicks * Math.max(1, clock.numerator / clock.denominator)
        : faultTicks;
    });
  return Math.max(0, ...skews);
}
