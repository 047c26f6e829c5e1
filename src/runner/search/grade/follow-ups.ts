/**
 * Reacts to acknowledged writes with requests at other hosts. The steady load sends its next requests a third of a
 * failover time later, when even a store without any guarantee has spread the write. If only one host accepts writes,
 * it gets a new write for each that another host refuses.
 */

import { must } from '../../../base/lib/assert.ts';
import { rotate } from '../../../base/lib/order.ts';
import { key as toKey } from '../../../base/model/ids.ts';
import type { Act } from '../../../sim/scenario/act.ts';
import type { Baseline } from '../../../sim/scenario/baseline.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { listTargetHosts } from '../../../sim/scenario/scenario.ts';
import type { WorkloadPlan } from '../../../sim/scenario/workload.ts';
import { FIRST_PROBE_ID } from '../../../sim/scenario/workload.ts';
import type { RareEvent } from '../../../sim/trace/event.ts';
import type { LeaderFinder } from '../../../sim/world/simulation-options.ts';
import { type EndedWrite, Prober } from '../explore/rounds/prober.ts';
import { Contest } from './contest.ts';
import { Flood } from './flood.ts';
import { Traps } from './traps.ts';

/** While replicas die, the load only reads, so these are all the keys. */
const KEYS_BEFORE_DEATHS = 20;
/** The last part is kept for the traps, since the load of a large cluster could use it up. */
const [MAX_FOLLOW_UPS, MAX_PROBES] = [500, 2000];

export class FollowUps {
  readonly traps: Traps | undefined;
  readonly #prober: Prober;
  readonly #contest: Contest;
  /** A host that loses its disk must then copy more than the others' logs still hold. */
  readonly #flood: Flood | undefined;
  readonly #targets: readonly number[];
  readonly #plan: WorkloadPlan;
  readonly #endTick: number;
  /** A write that is ordered by a wrong clock shows only when its key is written again. */
  readonly #overwrites: boolean;
  readonly #ended: EndedWrite[] = [];
  #count = 0;
  #tick = -1;

  constructor(scenario: Scenario) {
    const { acts, baseline, heal, workload } = scenario;
    const limits = must(scenario.roundLimits, 'rounds');
    this.#prober = new Prober(scenario, MAX_PROBES);
    this.traps = limits.traps && new Traps(scenario, this.#prober);
    this.#targets = listTargetHosts(scenario);
    this.#contest = new Contest(this.#prober, this.#targets, 0.9 * limits.failoverTicks);
    const losesDisk = acts.some((act) => act.kind === 'restart' && act.disk.kind === 'lost');
    const isAlone = acts.some(({ kind }) => kind === 'install-fault');
    this.#flood = losesDisk && !isAlone ? new Flood(this.#prober, limits) : undefined;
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
    this.traps?.watch.addEvent(event);
    this.#contest.addEvent(event);
    const write = this.#prober.addEvent(event);
    // Only the load names its keys in this way.
    if (write && event.kind === 'replied' && event.request < FIRST_PROBE_ID && /^k\d+$/.test(write.key))
      this.#ended.push(write);
  }

  /** Returns the acts of a tick. A replay of the run, which locates an endless loop, gets the same ones. */
  improvise(tick: number, leaders?: LeaderFinder): readonly Act[] {
    if (tick >= this.#endTick) return [];
    if (tick > this.#tick) {
      this.#tick = tick;
      this.traps?.playTick(tick, leaders);
      this.#contest.playTick(tick);
      this.#flood?.playTick(tick);
      for (const write of this.#ended.splice(0)) if (this.#count < MAX_FOLLOW_UPS) this.#follow(write);
    }
    return this.acts.filter(({ at }) => at === tick);
  }

  #follow({ key, host, isAcknowledged }: EndedWrite): void {
    const { soleWriter = host } = this.#prober;
    const [other = host] = rotate(
      this.#targets.filter((target) => target !== host),
      ++this.#count,
    );
    if (!isAcknowledged && soleWriter !== host) this.#prober.write(this.#tick, soleWriter);
    // A failed write that a read has shown must not vanish again.
    else if (!isAcknowledged) this.#prober.readKey(this.#tick, host, key);
    else if (this.#overwrites) this.#prober.write(this.#tick, other, key);
    else this.#prober.readKey(this.#tick, other, key);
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
