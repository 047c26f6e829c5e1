/** Which hosts belong to a cluster whose members change. */

import type { RecoveryNorm } from '../base/model/host-counts.ts';
import type { RareEvent } from '../sim/trace/event.ts';
import type { Membership } from '../sim/trace/kinds.ts';
import { hostNumber } from '../sim/world/node-ids.ts';
import { isStandby } from './processes.ts';
import { listPossibleTargets, listTargetHosts, type Scenario } from './scenario.ts';

export class Members {
  readonly #scenario: Scenario;
  readonly #changed = new Map<number, Membership>();

  constructor(scenario: Scenario, events: readonly RareEvent[] = []) {
    this.#scenario = scenario;
    for (const event of events) this.add(event);
  }

  add(event: RareEvent): void {
    if (event.kind === 'host-crashed' && event.isForever)
      this.#changed.set(hostNumber(event.node, this.#scenario.hosts.length), 'left');
    if (event.kind === 'noted' && event.note.kind === 'action' && event.note.membership !== undefined)
      this.#changed.set(hostNumber(event.node, this.#scenario.hosts.length), event.note.membership);
  }

  get(host: number): Membership | 'standby' {
    return this.#changed.get(host) ?? (isStandby(this.#scenario.hosts, host) ? 'standby' : 'member');
  }

  /** Returns those hosts of the workload's target that are in this state. */
  listTargets(state: Membership = 'member'): readonly number[] {
    return listPossibleTargets(this.#scenario).filter((host) => this.get(host) === state);
  }

  /** Returns what today's members must do of what the first ones did. A host in doubt may have any role. */
  scale(norm: RecoveryNorm): RecoveryNorm {
    if (this.#changed.size === 0) return norm;
    const [before, now] = [listTargetHosts(this.#scenario).length, this.listTargets().length];
    const unknownCount = this.listTargets('unknown').length;
    const limit = (count: number): number =>
      Math.min(count, Math.max(1, Math.min(now, count - unknownCount)));
    const answering = norm.answering === before ? now : limit(norm.answering);
    return { ...norm, answering, reading: limit(norm.reading), writing: limit(norm.writing) };
  }
}
