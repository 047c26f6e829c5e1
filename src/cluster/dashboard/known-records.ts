import { formatNodeList } from './card.ts';
import type { KeyRecord, RecordsResponse } from './controller-responses.ts';

/** What the live cluster page last learned about one node's record of the selected key. */
export interface KnownRecord {
  /** Undefined if the node did not have the key. */
  readonly record: KeyRecord | undefined;
  /** When the node last replied, as Unix time in milliseconds; undefined if it never has. */
  readonly repliedAt: number | undefined;
  /** Whether the node failed to reply to the most recent request. */
  readonly isUnresponsive: boolean;
}

/**
 * Updates the known records, keyed by node ID, from a new response. An unresponsive node keeps its last known
 * record, since it probably still has it.
 */
export function mergeRecords(
  previous: ReadonlyMap<number, KnownRecord>,
  body: RecordsResponse,
  nodes: readonly number[],
  now: number,
): ReadonlyMap<number, KnownRecord> {
  const unresponsive = new Set(body.unanswered_node_ids);
  return new Map(
    nodes.map((node): readonly [number, KnownRecord] => {
      const { record, repliedAt } = previous.get(node) ?? { record: undefined, repliedAt: undefined };
      if (unresponsive.has(node)) return [node, { record, repliedAt, isUnresponsive: true }];
      const currentRecord = body.records.find(({ node_id: id }) => id === node);
      return [node, { record: currentRecord, repliedAt: now, isUnresponsive: false }];
    }),
  );
}

/**
 * Summarizes which nodes have the key. Unresponsive nodes are named, because a lower count alone would look
 * like data loss.
 */
export function describeHolders(records: ReadonlyMap<number, KnownRecord>): string {
  const findNodes = (predicate: (known: KnownRecord) => boolean): readonly number[] =>
    [...records].flatMap(([node, known]) => (predicate(known) ? [node] : []));
  const holders = findNodes(({ record, isUnresponsive }) => !isUnresponsive && record?.value !== undefined);
  const formerHolders = findNodes(
    ({ record, isUnresponsive }) => isUnresponsive && record?.value !== undefined,
  );
  const neverSeen = findNodes(({ repliedAt, isUnresponsive }) => isUnresponsive && repliedAt === undefined);
  if (formerHolders.length + neverSeen.length === 0)
    return `${holders.length} of ${records.size} nodes have it`;
  return [
    ...(holders.length === 0 ? [] : [`stored on ${formatNodeList(holders)}`]),
    ...(formerHolders.length === 0 ? [] : [`${formatNodeList(formerHolders)} had it when last seen`]),
    ...(neverSeen.length === 0 ? [] : [`${formatNodeList(neverSeen)} may have it`]),
  ].join('; ');
}

/** Orders versions, which look like `7@2.1+`. */
export const compareVersions = new Intl.Collator('en', { numeric: true }).compare;

/** Returns the newest version among the records, or undefined if there are none. */
export function findNewestVersion(records: ReadonlyMap<number, KnownRecord>): string | undefined {
  return [...records.values()]
    .flatMap(({ record }) => record?.version ?? [])
    .sort(compareVersions)
    .at(-1);
}
