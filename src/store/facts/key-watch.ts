import type { Key, NodeId } from '../../base/model/ids.ts';
import type { StoreView } from '../../sim/world/hosted-node.ts';
import type { Outage } from './member-watch.ts';
import type { KeyFigures, RunFacts } from './run-facts.ts';
import type { Copy } from './survey.ts';

/** A key that has lost copies in crashes, until it has all of them again. */
interface Shortage {
  readonly holders: Set<NodeId>;
  /** Less than the replication factor if too few nodes are left. */
  readonly wantedCount: number;
  outages: readonly Outage[];
  /** Set if a copy has appeared although none was left, which is no repair. */
  isWrittenAnew?: true;
}

export interface KeyFate {
  readonly key: Key;
  readonly currentCopies: readonly Copy[];
  /** The crashes that have taken copies since the key last had all of them. */
  readonly outages: readonly Outage[];
  readonly isDeleted: boolean;
  /** Whether only older values remain of a deleted key. */
  readonly hasReturned?: boolean;
}

/** Follows the copies that crashes take and stabilization restores. */
export class KeyWatch {
  readonly #replicas: number;
  readonly #shortages = new Map<Key, Shortage>();

  constructor(replicas: number) {
    this.#replicas = replicas;
  }

  addCrash(outage: Outage, keys: readonly Key[], survivors: readonly StoreView[]): void {
    const wantedCount = Math.min(this.#replicas, survivors.length);
    for (const key of keys) {
      const holders = new Set(survivors.filter((node) => node.getRecord(key)).map(({ id }) => id));
      const outages = [...(this.#shortages.get(key)?.outages ?? []), outage];
      if (holders.size < this.#replicas) this.#shortages.set(key, { holders, wantedCount, outages });
      else this.#shortages.delete(key);
    }
  }

  /** A node that restarts brings its copies back, which is no repair. */
  addStart(node: NodeId): void {
    for (const [key, shortage] of this.#shortages) {
      const outages = shortage.outages.filter((outage) => outage.node !== node);
      if (outages.length === 0) this.#shortages.delete(key);
      else if (outages.length < shortage.outages.length) shortage.holders.add(node);
      shortage.outages = outages;
    }
  }

  addCopy(key: Key, node: NodeId, tick: number): void {
    const shortage = this.#shortages.get(key);
    if (shortage === undefined || shortage.holders.has(node)) return;
    if (shortage.holders.size === 0) shortage.isWrittenAnew = true;
    if (shortage.holders.add(node).size < shortage.wantedCount) return;
    if (!shortage.isWrittenAnew) for (const outage of shortage.outages) outage.repairTick = tick;
    this.#shortages.delete(key);
  }

  /** Returns the crashes that have taken copies since the key last had all of them. */
  listOutages(key: Key): readonly Outage[] {
    return this.#shortages.get(key)?.outages ?? [];
  }
}

export function isLost({ isDeleted, currentCopies }: KeyFate): boolean {
  return !isDeleted && currentCopies.length === 0;
}

export function countKeys(fates: readonly KeyFate[], replicas: number): KeyFigures {
  const live = fates.filter(({ isDeleted }) => !isDeleted);
  const replicatedKeys = live.filter(({ currentCopies }) => currentCopies.length >= replicas).length;
  const lostKeys = live.filter(isLost).length;
  return {
    keys: live.length,
    replicatedKeys,
    underReplicatedKeys: live.length - replicatedKeys - lostKeys,
    lostKeys,
    deletedKeys: fates.length - live.length,
  };
}

export function listFatalCrashes(fates: readonly KeyFate[]): RunFacts['fatalCrashes'] {
  const lost = fates.filter(isLost);
  if (lost.some(({ outages }) => outages.length === 0)) return [];
  return [...new Set(lost.flatMap(({ outages }) => outages))].map(({ node, tick }) => ({ node, tick }));
}
