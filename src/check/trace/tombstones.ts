import type { Key, NodeId } from '../../core/ids.ts';
import type { Version } from '../../core/version.ts';
import type { Copy } from './survey.ts';
import type { TraceIndex } from './trace-index.ts';
import { compareVersions } from './writes.ts';

/**
 * Records which tombstones (delete markers) each node purged during a run. Checkers of the final state use it
 * to tell a purged key from a lost key.
 */
export class Tombstones {
  /** The highest purged version, by key and node. */
  readonly #purgedVersions = new Map<Key, Map<NodeId, Version>>();

  constructor(trace: TraceIndex) {
    for (const { event, note } of trace.purgedTombstones) {
      const byNode = this.#purgedVersions.get(note.key) ?? new Map<NodeId, Version>();
      const knownVersion = byNode.get(event.node);
      if (knownVersion === undefined || compareVersions(note.version, knownVersion) > 0)
        byNode.set(event.node, note.version);
      this.#purgedVersions.set(note.key, byNode);
    }
  }

  /** Returns the highest tombstone version that any node purged for the key. */
  newest(key: Key): Version | undefined {
    const [firstVersion, ...otherVersions] = this.#purgedVersions.get(key)?.values() ?? [];
    return otherVersions.reduce(
      (a, b) => (a !== undefined && compareVersions(a, b) > 0 ? a : b),
      firstVersion,
    );
  }

  /**
   * Returns true if all `copies` are tombstones no newer than a tombstone that `node` purged. The node may
   * then lack the key, since the other nodes will purge theirs too.
   */
  werePurged(key: Key, node: NodeId, copies: readonly Copy[]): boolean {
    const purgedVersion = this.#purgedVersions.get(key)?.get(node);
    return (
      purgedVersion !== undefined &&
      copies.every(
        ({ record }) => record.value === null && compareVersions(record.version, purgedVersion) <= 0,
      )
    );
  }
}
