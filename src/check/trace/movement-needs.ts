import type { Key, NodeId } from '../../core/ids.ts';
import { addToList } from '../collections.ts';
import type { IndexedEvent, TraceIndex } from './trace-index.ts';

/** Returns the preference list of a key in one ring. */
export type PreferenceLists = (key: Key) => readonly number[];

/** Records that must be sent between nodes, by reason. */
interface NecessaryRecords {
  /** How often a node became a replica of an existing key according to any node. */
  readonly newReplicas: number;
  /**
   * Writes that a replica did not apply when their coordinator sent them, counted for each write and replica.
   * Includes those that it had not applied yet when another replica sent it records, since that one could not
   * know of the write in progress.
   */
  readonly missedWrites: number;
}

/** The ring as one node sees it. */
interface RingView {
  readonly members: Set<number>;
  /** The preference list of each key at the last update. */
  lists: Map<Key, readonly number[]>;
}

/**
 * Follows each running node's view of the replicas of each key, tick by tick, and counts how often a node gets
 * onto a list on which no node had it before.
 */
export class MovementNeeds {
  readonly #trace: TraceIndex;
  readonly #createPreferenceLists: (members: readonly number[]) => PreferenceLists;
  /** Preference lists by the members of their ring: `1,2,5`. */
  readonly #rings = new Map<string, PreferenceLists>();
  readonly #views = new Map<NodeId, RingView>();
  /** Nodes whose members changed in the current tick. */
  readonly #changedNodes = new Set<NodeId>();
  /** Number of running nodes that have this node on this key's list. */
  readonly #viewCounts = new Map<string, number>();
  readonly #keys = new Set<Key>();
  #newReplicas = 0;

  constructor(trace: TraceIndex, createPreferenceLists: (members: readonly number[]) => PreferenceLists) {
    this.#trace = trace;
    this.#createPreferenceLists = createPreferenceLists;
  }

  count(): NecessaryRecords {
    let tick = 0;
    for (const { event } of this.#eventsInOrder()) {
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

  /** The current replicas of a new key get it from its coordinator, so no record has to move. */
  #addKey(key: Key): void {
    if (this.#keys.has(key)) return;
    this.#updateChangedViews();
    this.#keys.add(key);
    for (const view of this.#views.values())
      this.#updateList(view, key, this.#findPreferenceLists(view)(key), 'coordinator');
  }

  /** Updates all views that changed during the last tick. */
  #updateChangedViews(): void {
    for (const node of this.#changedNodes) {
      const view = this.#views.get(node);
      // A node that knows only itself has not joined yet, and owns nothing.
      if (view === undefined || view.members.size < 2) continue;
      const ring = this.#findPreferenceLists(view);
      for (const key of this.#keys) this.#updateList(view, key, ring(key), 'replica');
    }
    this.#changedNodes.clear();
  }

  /** @param source from which new nodes of the list get the key: its coordinator, or a replica that has it */
  #updateList(view: RingView, key: Key, list: readonly number[], source: 'coordinator' | 'replica'): void {
    const previous = view.lists.get(key) ?? [];
    view.lists.set(key, list);
    for (const node of list) {
      if (previous.includes(node)) continue;
      const views = this.#changeViewCount(key, node, 1);
      if (views === 1 && source === 'replica') this.#newReplicas += 1;
    }
    for (const node of previous) if (!list.includes(node)) this.#changeViewCount(key, node, -1);
  }

  #removeView(node: NodeId): void {
    const view = this.#views.get(node);
    this.#views.delete(node);
    for (const [key, list] of view?.lists ?? [])
      for (const member of list) this.#changeViewCount(key, member, -1);
  }

  /** @returns the new number of running nodes that have this node on this key's list */
  #changeViewCount(key: Key, node: number, difference: number): number {
    const nodeAndKey = `${node} ${key}`;
    const views = (this.#viewCounts.get(nodeAndKey) ?? 0) + difference;
    this.#viewCounts.set(nodeAndKey, views);
    return views;
  }

  #findPreferenceLists({ members }: RingView): PreferenceLists {
    const sorted = [...members].sort((a, b) => a - b);
    const membersText = sorted.join();
    const knownRing = this.#rings.get(membersText);
    if (knownRing !== undefined) return knownRing;
    const ring = this.#createPreferenceLists(sorted);
    this.#rings.set(membersText, ring);
    return ring;
  }

  #countMissedWrites(): number {
    const sends = this.#sendsByTarget();
    let missed = 0;
    for (const { requested, judged, decided } of this.#trace.requests.values()) {
      const note = decided[0]?.note;
      const applied = judged.filter((judgement) => judgement.note.success && judgement.note.verb !== 'read');
      if (applied.length === 0 || note?.verb === 'read') continue;
      const requestedAt = requested[0]?.position ?? 0;
      for (const node of note?.replicas ?? applied.map(({ event }) => event.node)) {
        const appliedAt = applied.find(({ event }) => event.node === node)?.position ?? Infinity;
        const wasSentMeanwhile = (sends.get(node) ?? []).some(
          (sentAt) => requestedAt < sentAt && sentAt < appliedAt,
        );
        if (appliedAt === Infinity || wasSentMeanwhile) missed += 1;
      }
    }
    return missed;
  }

  #sendsByTarget(): ReadonlyMap<number, readonly number[]> {
    const sends = new Map<number, number[]>();
    for (const { position, event } of this.#trace.faultAndMemberEvents) {
      if (event.kind !== 'noted' || event.note.kind !== 'records-sent') continue;
      addToList(sends, event.note.target, position);
    }
    return sends;
  }
}
