import type { Key, NodeId } from '../../core/ids.ts';
import { addToList } from '../collections.ts';
import type { IndexedEvent, TraceIndex } from './trace-index.ts';

/** Returns a key's preference list: the nodes that replicate the key in one particular ring. */
export type PreferenceLists = (key: Key) => readonly number[];

/** The number of records that rebalancing has to send, by reason. */
interface NecessaryRecords {
  /** How many times a node became a replica of an existing key, in any node's view. */
  readonly newReplicas: number;
  /**
   * The number of (write, replica) pairs where the replica missed the write. Includes writes that were still
   * in flight to a replica when it was sent records, since the sender could not know about them.
   */
  readonly missedWrites: number;
}

/** One node's view of the ring. */
interface RingView {
  readonly members: Set<number>;
  /** Each key's preference list as of the last update. */
  lists: Map<Key, readonly number[]>;
}

/**
 * Computes the minimum number of records that rebalancing must send, for `checkMinimalMovement`. Replays each
 * live node's membership view tick by tick, and counts each time a node enters a key's preference list
 * without already being on it in another node's view.
 */
export class MovementNeeds {
  readonly #trace: TraceIndex;
  readonly #createPreferenceLists: (members: readonly number[]) => PreferenceLists;
  /** Cache, keyed by the ring's members, as in `1,2,5`. */
  readonly #preferenceListsByRing = new Map<string, PreferenceLists>();
  readonly #views = new Map<NodeId, RingView>();
  /** Nodes whose member list changed in the current tick. */
  readonly #changedNodes = new Set<NodeId>();
  /** For each `"node key"` pair, the number of views that have the node on the key's preference list. */
  readonly #viewCounts = new Map<string, number>();
  readonly #keys = new Set<Key>();
  #newReplicas = 0;

  constructor(trace: TraceIndex, createPreferenceLists: (members: readonly number[]) => PreferenceLists) {
    this.#trace = trace;
    this.#createPreferenceLists = createPreferenceLists;
  }

  /** Replays the trace and returns the totals. Call only once. */
  count(): NecessaryRecords {
    let tick = 0;
    for (const { event } of this.#eventsInOrder()) {
      // Update views only between ticks, so that all changes within one tick count as one.
      if (event.tick !== tick) this.#updateChangedViews();
      tick = event.tick;
      if (event.kind === 'host-started')
        this.#views.set(event.node, { members: new Set([event.node]), lists: new Map() });
      if (event.kind === 'host-crashed') this.#removeView(event.node);
      if (event.kind !== 'noted') continue;
      const { note, node } = event;
      if (note.kind === 'member-joined') this.#views.get(node)?.members.add(note.member);
      if (note.kind === 'member-removed') this.#views.get(node)?.members.delete(note.member);
      if (note.kind === 'member-joined' || note.kind === 'member-removed') this.#changedNodes.add(node);
      if (note.kind === 'operation-judged' && note.success && note.verb !== 'read') this.#addKey(note.key);
    }
    this.#updateChangedViews();
    return { newReplicas: this.#newReplicas, missedWrites: this.#countMissedWrites() };
  }

  #eventsInOrder(): readonly IndexedEvent[] {
    const writes = [...this.#trace.requests.values()].flatMap(({ judged }) => judged);
    return [...this.#trace.faultAndMemberEvents, ...writes].sort((a, b) => a.position - b.position);
  }

  /**
   * Starts tracking a key. Its first replicas get it from the coordinator, which does not count as movement.
   */
  #addKey(key: Key): void {
    if (this.#keys.has(key)) return;
    // Apply pending membership changes first, so that they do not count as moving the new key.
    this.#updateChangedViews();
    this.#keys.add(key);
    for (const view of this.#views.values())
      this.#updateList(view, key, this.#findPreferenceLists(view)(key), 'coordinator');
  }

  /** Recomputes the preference lists of the nodes whose member list changed. */
  #updateChangedViews(): void {
    for (const node of this.#changedNodes) {
      const view = this.#views.get(node);
      // A node that knows only itself has not joined the cluster yet.
      if (view === undefined || view.members.size < 2) continue;
      const preferenceLists = this.#findPreferenceLists(view);
      for (const key of this.#keys) this.#updateList(view, key, preferenceLists(key), 'replica');
    }
    this.#changedNodes.clear();
  }

  /**
   * Replaces a key's preference list in one view. `source` is where newly listed nodes get the record from.
   */
  #updateList(view: RingView, key: Key, list: readonly number[], source: 'coordinator' | 'replica'): void {
    const previousList = view.lists.get(key) ?? [];
    view.lists.set(key, list);
    for (const node of list) {
      if (previousList.includes(node)) continue;
      const viewCount = this.#changeViewCount(key, node, 1);
      // Only the first view that lists the node calls for a transfer.
      if (viewCount === 1 && source === 'replica') this.#newReplicas += 1;
    }
    for (const node of previousList) if (!list.includes(node)) this.#changeViewCount(key, node, -1);
  }

  #removeView(node: NodeId): void {
    const view = this.#views.get(node);
    this.#views.delete(node);
    for (const [key, list] of view?.lists ?? [])
      for (const member of list) this.#changeViewCount(key, member, -1);
  }

  /** Adjusts the number of views that list `node` for `key`, and returns the new number. */
  #changeViewCount(key: Key, node: number, difference: number): number {
    const nodeAndKey = `${node} ${key}`;
    const viewCount = (this.#viewCounts.get(nodeAndKey) ?? 0) + difference;
    this.#viewCounts.set(nodeAndKey, viewCount);
    return viewCount;
  }

  #findPreferenceLists({ members }: RingView): PreferenceLists {
    const sorted = [...members].sort((a, b) => a - b);
    const membersText = sorted.join();
    const knownLists = this.#preferenceListsByRing.get(membersText);
    if (knownLists !== undefined) return knownLists;
    const preferenceLists = this.#createPreferenceLists(sorted);
    this.#preferenceListsByRing.set(membersText, preferenceLists);
    return preferenceLists;
  }

  #countMissedWrites(): number {
    const sends = this.#sendsByTarget();
    let missedCount = 0;
    for (const { requested, judged, decided } of this.#trace.requests.values()) {
      const note = decided[0]?.note;
      const appliedResults = judged.filter(
        (judgement) => judgement.note.success && judgement.note.verb !== 'read',
      );
      if (appliedResults.length === 0 || note?.verb === 'read') continue;
      const requestedAt = requested[0]?.position ?? 0;
      // If the trace lacks the replicas, only those that applied the write are known.
      for (const node of note?.replicas ?? appliedResults.map(({ event }) => event.node)) {
        const appliedAt = appliedResults.find(({ event }) => event.node === node)?.position ?? Infinity;
        const wasSentMeanwhile = (sends.get(node) ?? []).some(
          (sentAt) => requestedAt < sentAt && sentAt < appliedAt,
        );
        if (appliedAt === Infinity || wasSentMeanwhile) missedCount += 1;
      }
    }
    return missedCount;
  }

  /** Returns, for each node, the trace positions at which records were sent to it. */
  #sendsByTarget(): ReadonlyMap<number, readonly number[]> {
    const sends = new Map<number, number[]>();
    for (const { position, event } of this.#trace.faultAndMemberEvents) {
      if (event.kind !== 'noted' || event.note.kind !== 'records-sent') continue;
      addToList(sends, event.note.target, position);
    }
    return sends;
  }
}
