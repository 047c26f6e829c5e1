import type { DurableState } from '../durability/durable-state.ts';
import type { LogEntry } from '../log-entry.ts';

/** What a node stores about its cluster beside the log. */
export interface ClusterFacts {
  readonly isFounder: boolean;
  /** The replication factor. Undefined until it is given, or learned from the cluster. */
  readonly replicas: number | undefined;
  /** The `Epoch.cluster` to which the fields below apply. Earlier versions store none of the three. */
  readonly ring?: string | undefined;
  readonly clusterId?: string | undefined;
  /** Whether the founder has been allowed to serve alone. It then never waits for more nodes. */
  readonly hasServed?: boolean | undefined;
}

/** Whether the log has records, or may have had some. */
export function holdsData({ records, lostEntryCount }: DurableState): boolean {
  return records.size > 0 || lostEntryCount > 0;
}

/** Brings the facts in line with the log, which an earlier version may have written. */
export function reconcileFacts(facts: ClusterFacts, state: DurableState): ClusterFacts {
  const { isFounder, replicas } = facts;
  const ring = state.epoch?.cluster ?? (isFounder || holdsData(state) ? facts.ring : undefined);
  return ring === facts.ring ? facts : { isFounder, replicas, ring, hasServed: holdsData(state) };
}

/**
 * Returns the entries to boot from. If the log still ends in a cluster that the node has given up, only claims and
 * losses remain, since the owners of its next cluster may already remember those.
 */
export function withoutAbandonedCluster(
  entries: readonly LogEntry[],
  facts: ClusterFacts,
): readonly LogEntry[] {
  if (facts.isFounder || entries.some(({ kind }) => kind === 'put')) return entries;
  const epoch = entries.flatMap((entry) => (entry.kind === 'epoch' ? [entry.epoch] : [])).at(-1);
  if (epoch?.number !== 1 || epoch.cluster === facts.ring) return entries;
  const kept = entries.filter(({ kind }) => kind === 'hint-over' || kind === 'lost');
  // A process logs itself in each cluster (`toProcessEntry`). Its first entry would make the log look too short.
  const texts = kept.map((entry) => JSON.stringify(entry));
  return kept.filter(
    (entry, index) => entry.kind === 'lost' || texts.lastIndexOf(JSON.stringify(entry)) === index,
  );
}
