import type { Profile } from '../../base/model/profile.ts';
import type { Selection } from '../../base/model/watch-event.ts';
import type { WatchPlan, WorkloadPlan } from '../../sim/workloads/workload-plan.ts';
import type { ScenarioFile } from '../file/scenario-fields.ts';

/**
 * Defaults for each profile (set of default settings). Clients start once gossip has introduced all nodes to
 * each other. Their timeouts exceed the coordinator's, so that most requests get a definite result.
 */
const DEFAULT_TIMES: Readonly<Record<Profile, Pick<WorkloadPlan, 'startTick' | 'timeoutTicks'>>> = {
  classic: { startTick: 50, timeoutTicks: 40 },
  lan: { startTick: 5000, timeoutTicks: 300 },
  drill: { startTick: 300, timeoutTicks: 300 },
};
/** Think time is a client's pause between a reply and its next request. */
const DEFAULT_THINK_TICKS = 10;
/** A workload's keys are k0, k1, …, so this prefix watches all of them. */
const WORKLOAD_KEY_PREFIX = 'k';

/**
 * Converts the file's `workload` section into a plan for the simulated clients, filling in defaults. With
 * `every`, clients send at a fixed rate (open loop); otherwise each waits for its reply (closed loop).
 */
export function planWorkload(file: ScenarioFile): WorkloadPlan | undefined {
  if (file.workload === undefined) return undefined;
  const { start, timeout, think, every, watch, ...fields } = file.workload;
  const { startTick, timeoutTicks } = DEFAULT_TIMES[file.profile];
  const plan: WorkloadPlan = {
    ...(file.recovery !== undefined && { finalReads: true }),
    ...fields,
    ...(watch === undefined ? {} : { watch: planWatch(watch) }),
    startTick: start ?? startTick,
    timeoutTicks: timeout ?? timeoutTicks,
    loop:
      every === undefined
        ? { kind: 'closed', thinkTicks: think ?? DEFAULT_THINK_TICKS }
        : { kind: 'open', everyTicks: every },
  };
  return file.extension?.completeWorkload(plan, file) ?? plan;
}

type WatchFields = NonNullable<NonNullable<ScenarioFile['workload']>['watch']>;

/** `room` is the size of a watcher's buffer, and `think` the time that it takes to process an event. */
function planWatch({
  watchers,
  prefix = WORKLOAD_KEY_PREFIX,
  key,
  room,
  think,
  reconnect,
}: WatchFields): WatchPlan {
  const selection: Selection = key === undefined ? { prefix } : { prefix: key, isSingleKey: true };
  const plan = { watcherCount: watchers, selection, bufferSize: room, thinkTicks: think };
  return reconnect === undefined ? plan : { ...plan, reconnectTicks: reconnect };
}
