/**
 * Reacts to acknowledged writes with requests at other hosts. The steady load sends its next requests a third of a
 * failover time later, when even a store without any guarantee has spread the write.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import type { Key } from '../../../base/model/ids.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import type { Act } from '../../../sim/scenario/act.ts';
import type { Baseline } from '../../../sim/scenario/baseline.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../sim/scenario/workload.ts';
import { FIRST_PROBE_ID } from '../../../sim/scenario/workload.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import { Prober } from '../explore/rounds/prober.ts';

/** While replicas die, the load only reads, so these are all the keys. */
const KEYS_BEFORE_DEATHS = 20;

export class FollowUps {
  readonly #prober: Prober;
  readonly #targets: readonly number[];
  readonly #plan: WorkloadPlan;
  readonly #endTick: number;
  /** A write that is ordered by a wrong clock shows only when its key is written again. */
  readonly #overwrites: boolean;
  readonly #openWrites = new Map<number, Key>();
  readonly #acknowledged: { readonly key: Key; readonly host: number }[] = [];
  #count = 0;
  #tick = -1;

  constructor(scenario: Scenario) {
    const { acts, baseline, heal, workload } = scenario;
    this.#prober = new Prober(scenario);
    this.#targets = listTargetHosts(scenario);
    this.#plan = must(workload, 'a workload');
    this.#endTick = must(heal, 'a heal').at;
    this.#overwrites =
      acts.some(({ kind }) => kind === 'set-clock') &&
      baseline?.norm?.overwrites === true &&
      !this.#plan.singleWriter;
    if (baseline?.replicas && hasDeaths(scenario)) this.#writeFirst(baseline.replicas);
  }

  get acts(): readonly Act[] {
    return this.#prober.acts;
  }

  addEvent(event: RareEvent): void {
    if (event.kind === 'requested' && event.request < FIRST_PROBE_ID && event.client !== undefined) {
      const { kind, key } = event.operation;
      // Only the load names its keys in this way.
      if (kind !== 'read' && /^k\d+$/.test(key)) this.#openWrites.set(event.request, key);
    }
    if (event.kind !== 'replied' || event.outcome.kind !== 'ok') return;
    const key = this.#openWrites.get(event.request);
    if (key !== undefined) this.#acknowledged.push({ key, host: event.node });
  }

  /** Returns the acts of a tick. A replay of the run, which locates an endless loop, gets the same ones. */
  improvise(tick: number): readonly Act[] {
    if (tick >= this.#endTick) return [];
    if (tick > this.#tick) {
      this.#tick = tick;
      for (const { key, host } of this.#acknowledged.splice(0)) {
        this.#count += 1;
        const [other = host] = rotate(
          this.#targets.filter((target) => target !== host),
          this.#count,
        );
        if (this.#overwrites) this.#prober.write(tick, other, key);
        else this.#prober.readKey(tick, other, key);
      }
    }
    return this.acts.filter(({ at }) => at === tick);
  }

  #writeFirst({ key, hosts }: NonNullable<Baseline['replicas']>): void {
    const { startTick } = this.#plan;
    for (const host of hosts) {
      this.#prober.write(startTick, host, toKey(key));
      for (let count = 0; count < KEYS_BEFORE_DEATHS; count += 1) this.#prober.write(startTick, host);
    }
  }
}

export function hasDeaths({ acts }: Scenario): boolean {
  return acts.some((act) => act.kind === 'crash' && act.isForever === true);
}
