/** A run of a cluster that scripts drive. Its load waits until one lets it begin. */

import { assert, must } from '../../../base/lib/assert.ts';
import { runScript, type Script, sleep } from '../../../base/lib/script.ts';
import { findCode } from '../../../runner/run/scenario-kind.ts';
import { openSimulation } from '../../../runner/run/simulation.ts';
import { createRecorder } from '../../../runner/run/trace.ts';
import { runsApplication } from '../../../scenario/processes.ts';
import { listTargetHosts, type Scenario } from '../../../scenario/scenario.ts';
import type { ClusterClient } from '../../../sim/clients/cluster-client.ts';
import { RequestQueue } from '../../../sim/clients/request-queue.ts';
import type { ServingNode } from '../../../sim/clients/serving-node.ts';
import type { Recorder } from '../../../sim/trace/recorder.ts';
import type { SocketObserver } from '../../../sim/trace/socket-event.ts';
import type { WorkloadPlan } from '../../../sim/workloads/workload-plan.ts';
import { getRequestInterval, MAX_OPERATIONS } from '../../../sim/workloads/workload-plan.ts';
import type { Simulation } from '../../../sim/world/simulation.ts';
import { playUntilOverOrHung } from '../../../systems/protocol/time-limit.ts';
import { CustomProtocolError } from '../../../systems/sandbox/custom-protocol-error.ts';
import { MAX_FAILOVER_TICKS } from '../../plan/rounds/failover.ts';
import type { ClusterWatch } from './cluster-watch.ts';

const MAX_RUN_TICKS = 1_800_000;
/** The load is short, so it is at least this dense. */
const MAX_INTERVAL_TICKS = 200;

export class DrivenCluster {
  readonly scenario: Scenario;
  /** The clients read this at each operation, so a script can change their timeout. */
  readonly plan: { -readonly [Field in keyof WorkloadPlan]: WorkloadPlan[Field] };
  readonly targets: readonly number[];
  readonly recorder: Recorder;
  readonly simulation: Simulation<ServingNode>;
  readonly queue: RequestQueue;
  /** The host that has last said that it leads. */
  leader: number | undefined;

  constructor(planned: Scenario, watch?: SocketObserver & Partial<Pick<ClusterWatch, 'addEvent'>>) {
    const { preload: _, watch: _watch, ...load } = must(planned.workload, 'a workload');
    const isSparse = getRequestInterval(load) > MAX_INTERVAL_TICKS;
    this.plan = {
      ...load,
      operations: MAX_OPERATIONS,
      ...(isSparse && { loop: { kind: 'open', everyTicks: MAX_INTERVAL_TICKS } }),
    };
    // A request before the first fault may be the one that forms the cluster.
    const firstFault = planned.acts.find(({ kind, at }) => kind !== 'request' && at > 0);
    const acts = planned.acts.filter(
      (act) => act.kind === 'request' && !act.viaWorkload && act.at < (firstFault?.at ?? Infinity),
    );
    // The baseline counts the hosts that serve each key, so its reads must not be shortened.
    const { batches: _batches, ...network } = planned.network;
    this.scenario = {
      ...planned,
      network,
      workload: this.plan,
      acts,
      heal: undefined,
      endTick: MAX_RUN_TICKS,
    };
    this.targets = listTargetHosts(planned);
    this.recorder = createRecorder(
      watch && { sockets: watch, ...(watch.addEvent && { onEvent: watch.addEvent }) },
    );
    this.recorder.listen((event) => {
      if (event.kind === 'leader-changed') this.leader = event.node;
    });
    this.simulation = openSimulation(this.scenario, this.recorder, { isDriven: true, omitsPacketText: true });
    const { requests } = this.simulation.world.hosting;
    assert(requests instanceof RequestQueue, 'a workload has a queue');
    this.queue = requests;
    this.queue.holdsLoad = true;
  }

  get now(): number {
    return this.queue.now;
  }

  get client(): ClusterClient {
    return must(this.queue.clusterClient, 'the client of the workload');
  }

  /** How long a cluster may take for its first election, or to take a host back. */
  get maxWaitTicks(): number {
    return Math.max(MAX_FAILOVER_TICKS, (this.scenario.recoveryTicks ?? 0) >> 1);
  }

  /** @throws CustomProtocolError if the run ends before the script */
  play<Result>(script: Script<Result>): Result {
    const { simulation, scenario } = this;
    let end: { readonly result: Result } | undefined;
    function* keepResult(): Script<void> {
      end = { result: yield* script };
    }
    runScript(keepResult());
    const program = must(findCode(scenario), 'the code of the hosts');
    const run = { simulation, program, seed: scenario.seed, playTick: () => simulation.playTick() };
    const hang = playUntilOverOrHung(run, () => end !== undefined || simulation.isOver);
    if (end === undefined)
      throw new CustomProtocolError(hang ? 'a program is in an endless loop' : 'the run has ended early');
    return end.result;
  }

  /** Waits until all hosts have started, and the load would begin. */
  *start(): Script<void> {
    const lastStart = Math.max(
      ...this.scenario.hosts.filter(runsApplication).map(({ startTick }) => startTick),
    );
    while (this.now < Math.max(lastStart, (this.simulation.origin ?? Infinity) + this.plan.startTick))
      yield* sleep(this.queue, 1);
  }

  /** Repeats an attempt with growing pauses. Returns the tick at which the one began that succeeded. */
  *retry(attempt: () => Script<boolean>, maxTicks = this.maxWaitTicks): Script<number | undefined> {
    const firstTick = this.now;
    for (;;) {
      const tick = this.now;
      if (yield* attempt()) return tick;
      if (this.now - firstTick >= maxTicks) return undefined;
      yield* sleep(this.queue, MAX_INTERVAL_TICKS + ((this.now - firstTick) >> 2));
    }
  }

  /** Returns the tick from which some host accepts writes. */
  awaitWrite(): Script<number | undefined> {
    const { client, targets } = this;
    return this.retry(function* () {
      for (const host of targets) if (yield* client.write({ client: 1, host })) return true;
      return false;
    });
  }
}
