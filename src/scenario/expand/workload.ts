import type { Profile } from '../../core/profiles.ts';
import type { Selection } from '../../core/watch/watch-event.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';
import type { WatchPlan, WorkloadPlan } from '../workload.ts';

/** Per-profile defaults. Client timeouts exceed the coordinator's, so that most requests get a definite result. */
const DEFAULT_TIMES: Readonly<
  Record<Profile, { readonly startTick: number; readonly timeoutTicks: number }>
> = {
  classic: { startTick: 50, timeoutTicks: 40 },
  // Leaves time for enough gossip rounds that all nodes know each other.
  lan: { startTick: 5000, timeoutTicks: 300 },
  drill: { startTick: 300, timeoutTicks: 300 },
};
const DEFAULT_THINK_TICKS = 10;
/** A workload's keys are k0, k1, …, so this prefix watches all of them. */
const WORKLOAD_KEY_PREFIX = 'k';

/**
 * Converts the file's `workload` section into a plan for the simulated clients, filling in defaults. With
 * `every`, clients send at a fixed rate (open loop); otherwise each waits for its reply (closed loop).
 */
export function planWorkload(file: ScenarioFile): WorkloadPlan | undefined {
  if (file.workload === undefined) return undefined;
  const { start, timeout, think, every, watch, ...unchangedFields } = file.workload;
  const { startTick, timeoutTicks } = DEFAULT_TIMES[file.profile];
  return {
    ...unchangedFields,
    ...(watch === undefined ? {} : { watch: planWatch(watch) }),
    startTick: start ?? startTick,
    timeoutTicks: timeout ?? timeoutTicks,
    loop:
      every === undefined
        ? { kind: 'closed', thinkTicks: think ?? DEFAULT_THINK_TICKS }
        : { kind: 'open', everyTicks: every },
  };
}

type WatchFields = NonNullable<NonNullable<ScenarioFile['workload']>['watch']>;

function planWatch({ watchers, prefix = WORKLOAD_KEY_PREFIX, key, room, think }: WatchFields): WatchPlan {
  const selection: Selection = key === undefined ? { prefix } : { prefix: key, isSingleKey: true };
  return { watchers, selection, room, thinkTicks: think };
}
