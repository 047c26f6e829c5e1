import type { KeyRecord, RecordsPage } from './controller-pages.ts';
import { listNodes } from './describe-safety.ts';

/** The last known record of a key at a node. */
export interface KnownRecord {
  /** undefined: the node did not have the key. */
  readonly record: KeyRecord | undefined;
  /** When the node reported this, in milliseconds since 1970; undefined: it never did. */
  readonly at: number | undefined;
  /** Whether the node did not reply to the latest request. */
  readonly isSilent: boolean;
}

/**
 * Merges new records into the known ones. A node that does not reply keeps its last known record, since it may still have it.
 * @param page undefined if the request failed
 */
export function mergeRecords(
  before: ReadonlyMap<number, KnownRecord>,
  page: RecordsPage | undefined,
  nodes: readonly number[],
  now: number,
): ReadonlyMap<number, KnownRecord> {
  const silent = new Set(page?.unanswered_node_ids ?? nodes);
  return new Map(
    nodes.map((node): readonly [number, KnownRecord] => {
      const { record, at } = before.get(node) ?? { record: undefined, at: undefined };
      if (silent.has(node)) return [node, { record, at, isSilent: true }];
      const found = page?.records.find(({ node_id: id }) => id === node);
      return [node, { record: found, at: now, isSilent: false }];
    }),
  );
}

/** Says which nodes have a key. While some do not reply they are named, since a lower count would look like a loss. */
export function describeHolders(records: ReadonlyMap<number, KnownRecord>): string {
  const findNodes = (isWanted: (known: KnownRecord) => boolean): readonly number[] =>
    [...records].flatMap(([node, known]) => (isWanted(known) ? [node] : []));
  const holders = findNodes(({ record, isSilent }) => !isSilent && record?.value !== undefined);
  const earlier = findNodes(({ record, isSilent }) => isSilent && record?.value !== undefined);
  const unknown = findNodes(({ at, isSilent }) => isSilent && at === undefined);
  if (earlier.length + unknown.length === 0) return `${holders.length} of ${records.size} nodes have it`;
  return [
    ...(holders.length === 0 ? [] : [`stored on ${listNodes(holders)}`]),
    ...(earlier.length === 0 ? [] : [`${listNodes(earlier)} had it when last seen`]),
    ...(unknown.length === 0 ? [] : [`${listNodes(unknown)} did not reply, and may have it`]),
  ].join('; ');
}
