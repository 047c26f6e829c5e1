import type { Key, NodeId } from '../../base/model/ids.ts';
import type { StoredRecord } from '../../base/model/record.ts';
import { compareVersion, type Version } from '../../base/model/version.ts';
import { findMax } from '../../check/collections.ts';
import type { Outage } from './member-watch.ts';
import type { KeyFigures, RunFacts } from './run-facts.ts';
import type { Copy, Survey, SurveyedNode } from './survey.ts';

type Write = Pick<StoredRecord, 'version' | 'value'>;

/** A key that has lost copies in crashes, until it has all of them again. */
interface Shortage {
  readonly holders: Set<NodeId>;
  /** Less than the replication factor if too few nodes are left. */
  readonly wantedCount: number;
  outages: readonly Outage[];
}

export interface KeyFate {
  readonly key: Key;
  /** The newest write that was acknowledged, or that a running node holds. */
  readonly newest: Write;
  readonly currentCopies: readonly Copy[];
  /** The crashes that have taken copies since the key last had all of them. */
  readonly outages: readonly Outage[];
  readonly isDeleted: boolean;
}

/** Follows the writes that clients were promised, and the copies that crashes take and stabilization restores. */
export class KeyWatch {
  readonly #replicas: number;
  readonly #acknowledged = new Map<Key, Write>();
  readonly #evictedKeys = new Set<Key>();
  readonly #shortages = new Map<Key, Shortage>();

  constructor(replicas: number) {
    this.#replicas = replicas;
  }

  addAcknowledgement(key: Key, write: Write): void {
    const earlier = this.#acknowledged.get(key);
    if (this.#evictedKeys.has(key)) return;
    if (earlier === undefined || compareWrites(write, earlier) > 0) this.#acknowledged.set(key, write);
  }

  /** A store with a capacity promises nothing. It may even evict a write before it acknowledges it. */
  addEviction(key: Key): void {
    this.#evictedKeys.add(key);
    this.#acknowledged.delete(key);
  }

  addPurge(key: Key, version: Version): void {
    const write = this.#acknowledged.get(key);
    if (write && compareVersion(write.version, version) <= 0) this.#acknowledged.delete(key);
  }

  addCrash(outage: Outage, keys: readonly Key[], survivors: readonly SurveyedNode[]): void {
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
    if (shortage.holders.add(node).size < shortage.wantedCount) return;
    for (const outage of shortage.outages) outage.repairTick = tick;
    this.#shortages.delete(key);
  }

  listFates({ copies }: Survey): readonly KeyFate[] {
    return [...new Set([...this.#acknowledged.keys(), ...copies.keys()])].flatMap((key) => {
      const held = copies.get(key) ?? [];
      const acknowledged = this.#acknowledged.get(key);
      const writes = [...(acknowledged ? [acknowledged] : []), ...held.map(({ record }) => record)];
      const newest = findMax(writes, compareWrites);
      if (newest === undefined) return [];
      const currentCopies = held.filter(({ record }) => compareWrites(record, newest) === 0);
      // A tombstone that is gone is only missed if an older value remains.
      const isDeleted =
        newest.value === null && (currentCopies.length > 0 || writes.every(({ value }) => value === null));
      return [{ key, newest, currentCopies, isDeleted, outages: this.#shortages.get(key)?.outages ?? [] }];
    });
  }
}

function compareWrites(a: Write, b: Write): number {
  return compareVersion(a.version, b.version);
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
