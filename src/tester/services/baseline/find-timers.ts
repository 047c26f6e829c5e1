/** Lets a store idle, and lists the crash points of its timers. Other runs must not idle, since periodic syncs would hide losses. */

import { must } from '../../../base/lib/assert.ts';
import { catchError } from '../../../base/lib/attempt.ts';
import { type Script, sleep } from '../../../base/lib/script.ts';
import { TraceIndex } from '../../../check/trace/trace-index.ts';
import { closeSimulation } from '../../../runner/run/simulation.ts';
import type { Scenario } from '../../../scenario/scenario.ts';
import { readFaultChange } from '../../../sim/trace/fault-periods.ts';
import { getHosting } from '../../../systems/protocol/time-limit.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { TracerError } from '../../../systems/sandbox/tracer-error.ts';
import { createCrashPoint, isTearable } from '../../nemesis/tried-points.ts';
import type { CrashPoint } from '../../plan/rounds/scripts.ts';
import { DrivenCluster } from './driven-cluster.ts';
import { runLoad } from './take-census.ts';

export interface Timers {
  /** How long the servers have run without a restart. */
  readonly ticks: number;
  readonly points: readonly CrashPoint[];
  /** Whether a server has ended by itself, or an error has ended the run. */
  readonly hasEnded: boolean;
}

/** The idling ends after so much time, or so many steps. A step of a command is about one round trip to its tracer. */
const [MAX_TICKS, MAX_STEPS] = [600_000, 2000];
const POLL_TICKS = 100;

export function findTimers(scenario: Scenario): Timers {
  const { exposed } = must(scenario.roundLimits, 'rounds');
  const [points, trace] = [new Map<string, CrashPoint>(), new TraceIndex()];
  let [isIdle, hasEnded] = [false, false];
  const cluster: DrivenCluster = new DrivenCluster(scenario, {
    findsOrigins: false,
    record: () => {},
    onCrashPoint: (host, point) => {
      if (exposed.includes(host) && !isTearable(point) && !points.has(point.name))
        points.set(point.name, { ...createCrashPoint(point), ...(isIdle && { waitTicks: cluster.now }) });
    },
  });
  cluster.recorder.listen((event) => {
    trace.add(event);
    hasEnded ||= isIdle && readFaultChange(event)?.begins?.kind === 'stopped';
  });
  function* idle(): Script<void> {
    yield* cluster.start();
    yield* cluster.awaitWrite();
    yield* runLoad(cluster, trace);
    const { progress } = getHosting(cluster.simulation);
    const [lastTick, lastStep] = [cluster.now + MAX_TICKS, progress.steps + MAX_STEPS];
    isIdle = true;
    while (cluster.now < lastTick && progress.steps < lastStep && !hasEnded)
      yield* sleep(cluster.queue, POLL_TICKS);
  }
  try {
    const error = catchError(TracerError, () => catchError(CustomProtocolError, () => cluster.play(idle())));
    return {
      ticks: cluster.now,
      points: [...points.values()].filter(({ waitTicks }) => waitTicks !== undefined),
      hasEnded: hasEnded || error !== undefined,
    };
  } finally {
    closeSimulation(cluster.simulation);
  }
}
