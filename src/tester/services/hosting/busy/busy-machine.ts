/** Carries out the entries `burst`, `preempt` and `withhold`, and lets the clients react to the last two. */

import { Dice } from '../../../../base/lib/random.ts';
import { writtenValue } from '../../../../base/model/operation.ts';
import { hasSharedSetUp, listPossibleTargets, type Scenario } from '../../../../scenario/scenario.ts';
import type { Burst } from '../../../../sim/acts/act.ts';
import type { Preempt, Withhold } from '../../../../sim/acts/host-controls.ts';
import type { RequestQueue } from '../../../../sim/clients/request-queue.ts';
import type { RareEvent } from '../../../../sim/trace/event.ts';
import { isDeletedKey } from '../../../../sim/workloads/workload-plan.ts';
import { type Host, isRunning } from '../../../../sim/world/host.ts';
import type { World } from '../../../../sim/world/world.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { Preemption } from '../../kernel/preemption.ts';
import type { KernelNode } from '../kernel-node.ts';
import { noteMissedFault } from '../missed-fault.ts';
import { Bursts } from './bursts.ts';
import { ValueHolds } from './value-holds.ts';

export class BusyMachine {
  readonly #scenario: Scenario;
  readonly #world: World<KernelNode>;
  readonly #queue: RequestQueue;
  readonly #bursts: Bursts | undefined;
  readonly #holds: ValueHolds;
  readonly #preempted = new Map<number, Kernel>();
  /** The nodes that have not yet stalled at the place that they were given. */
  readonly #awaited = new Set<number>();
  #waves: Burst[] = [];

  constructor(scenario: Scenario, world: World<KernelNode>, queue: RequestQueue) {
    const [{ workload }, { random }] = [scenario, world];
    const bursts =
      workload && new Bursts(workload, queue, listPossibleTargets(scenario), random.openStream('bursts'));
    this.#scenario = scenario;
    this.#world = world;
    this.#queue = queue;
    this.#bursts = bursts;
    this.#holds = new ValueHolds(new Dice(random.openStream('holds')), (key, until) => {
      if (bursts && !isDeletedKey(workload, key)) bursts.halfWritten = { key, until };
    });
  }

  /** The recovery and the final reads are left alone. */
  get #endTick(): number {
    const { heal, endTick } = this.#scenario;
    const origin = hasSharedSetUp(this.#scenario) ? this.#world.hosting.startup?.readyTick : 0;
    return (origin ?? 0) + (heal?.at ?? endTick);
  }

  startBurst(burst: Burst): void {
    if (burst.waves) this.#waves = new Array(burst.waves).fill(burst);
    else this.#bursts?.start(burst, this.#endTick);
  }

  delay(host: Host<KernelNode>, action: Preempt | Withhold): void {
    const { kind, ticks } = action;
    if (kind === 'withhold' && ticks > 0) this.#holds.ticksByHost.set(host.number, ticks);
    else if (kind === 'withhold') this.#holds.ticksByHost.delete(host.number);
    else if (isRunning(host))
      this.#world.callNode(host, (node, now) =>
        node.useKernel(now, (kernel) => {
          kernel.preemption = ticks > 0 ? new Preemption(action, this.#endTick) : undefined;
          this.#preempted.set(host.number, kernel);
          if (action.place)
            this.#awaitStall(
              host,
              `no thread of ${kernel.hostName} has stalled ${action.place}; check the place of preempt`,
            );
        }),
      );
  }

  /** A misspelt place must not look like a fix. */
  #awaitStall(host: Host<KernelNode>, text: string): void {
    const { nodeId } = host;
    this.#awaited.add(nodeId);
    this.#queue.schedule(Math.max(1, this.#endTick - this.#queue.now - 1), () => {
      if (this.#awaited.delete(nodeId) && isRunning(host))
        this.#world.callNode(host, (node) => node.record(noteMissedFault(this.#scenario, text)));
    });
  }

  delayPacket(kernel: Kernel, sender: number, data: string): number {
    const isOfClient = this.#world.host(sender).runsWorkload || this.#world.host(kernel.host).runsWorkload;
    return isOfClient ? 0 : this.#holds.delay(kernel, sender, data, this.#endTick);
  }

  addEvent(event: RareEvent): void {
    this.#bursts?.addEvent(event);
    if (event.kind === 'called') this.#holds.addWrite();
    else if (event.kind === 'requested' && event.operation.kind !== 'read')
      this.#holds.addWrite(event.operation.key, writtenValue(event.operation) ?? undefined);
    else if (event.kind === 'healed') {
      this.#holds.ticksByHost.clear();
      for (const kernel of this.#preempted.values()) kernel.preemption = undefined;
    } else if (event.kind === 'noted' && event.note.kind === 'preempted') {
      this.#awaited.delete(event.node);
      // A server that uses files or logs while no client waits is at a flush, a snapshot or an election.
      const wave =
        event.note.isAtFile && this.#queue.isIdle() && !this.#bursts?.isRunning && this.#waves.pop();
      if (wave) this.#bursts?.start(wave, this.#endTick);
    }
  }
}
