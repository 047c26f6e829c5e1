import type { Key, NodeId } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import type { Copy } from './survey.ts';
import type { TraceIndex } from './trace-index.ts';
import { compareVersions } from './writes.ts';

/** The tombstones that nodes have purged, according to their notes. */
export class Tombstones {
  readonly #purged = new Map<Key, Map<NodeId, Version>>();

  constructor(trace: TraceIndex) {
    for (const { event, note } of trace.purgedTombstones) {
      const byNode = this.#purged.get(note.key) ?? new Map<NodeId, Version>();
      const knownVersion = byNode.get(event.node);
      if (knownVersion === undefined || compareVersions(note.version, knownVersion) > 0)
        byNode.set(event.node, note.version);
      this.#purged.set(note.key, byNode);
    }
  }

  /** The newest purged tombstone of a key. */
  newest(key: Key): Version | undefined {
    const [firstVersion, ...otherVersions] = this.#purged.get(key)?.values() ?? [];
    return otherVersions.reduce(
      (a, b) => (a !== undefined && compareVersions(a, b) > 0 ? a : b),
      firstVersion,
    );
  }

  /**
   * Whether all of these copies are tombstones that the node has purged: then it may lack the key, since the
   * other nodes will purge theirs, too.
   */
  werePurged(key: Key, node: NodeId, copies: readonly Copy[]): boolean {
    const purged = this.#purged.get(key)?.get(node);
    return (
      purged !== undefined &&
      copies.every(({ record }) => record.value === null && compareVersions(record.version, purged) <= 0)
    );
  }
}
