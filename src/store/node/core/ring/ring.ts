import { assert } from '../../../../base/lib/assert.ts';
import type { Key, NodeId } from '../../../../base/model/ids.ts';
import { getWeight, getZone } from '../membership/seat.ts';
import { keyHigh, keyPosition } from './position.ts';
import type { RingMembers } from './ring-members.ts';
import { findTokenAtOrAfter, mergeTokens, placeTokens, type Tokens } from './tokens.ts';

/** Maps keys to the nodes that store them. */
export interface ReplicaPlacement {
  /** Returns the number of the key's arc. All keys of an arc have the same replicas. */
  findArc(key: Key): number;
  /** Returns the replicas of a key for replication factor `count`, primary first. */
  preferenceList(key: Key, count: number): readonly NodeId[];
  /** Like `preferenceList`, but uncached. Used to look past the replicas. */
  clockwise(key: Key, count: number): readonly NodeId[];
}

/**
 * A consistent-hash ring. Each node has many tokens (virtual nodes) in [0, 2^64), and a key is stored on the
 * owners of the next tokens clockwise from its hash.
 *
 * An arc is the range between two adjacent tokens, identified by the index of the token that ends it. All
 * keys in an arc have the same preference list (ordered replicas), which is cached.
 *
 * The ring is a pure function of its members, so nodes that agree on the members agree on the ring.
 * Sources: Karger et al., "Consistent hashing and random trees", STOC 1997; DeCandia et al., Dynamo, SOSP
 * 2007, §4.2, §6.2.
 */
export class Ring implements ReplicaPlacement {
  readonly #members: RingMembers;
  readonly #tokensPerNode: number;
  readonly #tokens: Tokens;
  readonly #zones: Zones;
  /** Cached preference lists, indexed by arc. */
  readonly #preferenceLists: (readonly NodeId[])[] = [];
  /** The replication factor for which `#preferenceLists` was computed. */
  #cachedReplicaCount = 0;
  /** The last result of `findArc`: a key is usually looked up several times in a row. */
  #lastKey: Key | undefined;
  #lastArc = 0;

  /** @param previousRing a ring with the same `tokensPerNode`. Unchanged members keep its tokens. */
  constructor(members: RingMembers, tokensPerNode: number, previousRing?: Ring) {
    this.#tokensPerNode = tokensPerNode;
    // Thousands of simulated nodes may have the same view, so share the member arrays.
    const equalRing = previousRing?.hasMembers(members) === true ? previousRing : undefined;
    this.#members = equalRing === undefined ? members : equalRing.#members;
    this.#zones = equalRing === undefined ? findZones(members) : equalRing.#zones;
    this.#tokens =
      previousRing === undefined
        ? placeTokens(members, tokensPerNode)
        : previousRing.#tokensWith(members, tokensPerNode);
  }

  /** The number of members. */
  get size(): number {
    return this.#members.ids.length;
  }

  /** The number of arcs, one for each token. */
  get arcCount(): number {
    return this.#tokens.owners.length;
  }

  /** Returns the fraction of all positions that lie in an arc. */
  measureArc(arc: number): number {
    const { high } = this.#tokens;
    const length = (high[arc] as number) - (high.at(arc - 1) as number);
    return length / 0x1_0000_0000 + (arc === 0 ? 1 : 0);
  }

  /** Returns whether the ring has exactly these members, with the same zones and weights. */
  hasMembers({ ids, seats }: RingMembers): boolean {
    return areEqual(this.#members.ids, ids) && areEqual(this.#members.seats, seats);
  }

  /**
   * Returns the replicas of a key, primary first: the first `count` distinct nodes clockwise, preferring
   * nodes from zones that are not in the list yet. The list is shorter if the ring has fewer members.
   */
  preferenceList(key: Key, count: number): readonly NodeId[] {
    return this.preferenceListOfArc(this.findArc(key), count);
  }

  /** Returns the arc of a key: the index of the first token at or after its position, wrapping to 0. */
  findArc(key: Key): number {
    if (key === this.#lastKey) return this.#lastArc;
    const high = keyHigh(key);
    const arc = findTokenAtOrAfter(this.#tokens, { high, low: 0 });
    // The lower half matters only if a token has the same upper half.
    const token = this.#tokens.high[arc] === high ? findTokenAtOrAfter(this.#tokens, keyPosition(key)) : arc;
    this.#lastKey = key;
    this.#lastArc = token === this.arcCount ? 0 : token;
    return this.#lastArc;
  }

  /** Returns the preference list of an arc. `index` may equal `arcCount`, which wraps around to 0. */
  preferenceListOfArc(index: number, replicaCount: number): readonly NodeId[] {
    assert(replicaCount >= 1, 'a key needs at least one replica, not', replicaCount);
    if (this.#cachedReplicaCount !== replicaCount) {
      this.#preferenceLists.length = 0;
      this.#cachedReplicaCount = replicaCount;
    }
    const arc = index === this.arcCount ? 0 : index;
    // V8 is slow at reading beyond the end of an array.
    const cachedList = arc < this.#preferenceLists.length ? this.#preferenceLists[arc] : undefined;
    if (cachedList !== undefined) return cachedList;
    const list = this.#buildPreferenceList(arc, replicaCount);
    this.#preferenceLists[arc] = list;
    return list;
  }

  /** Like `preferenceList`, but uncached. Used for the rare lookups of more nodes than there are replicas. */
  clockwise(key: Key, count: number): readonly NodeId[] {
    return this.#buildPreferenceList(this.findArc(key), count);
  }

  #buildPreferenceList(arc: number, count: number): readonly NodeId[] {
    const list: NodeId[] = [];
    if (this.#zones.count > 1) this.#addFirstOfEachZone(arc, count, list);
    this.#addNextNodes(arc, Math.min(count, this.size), list);
    return list;
  }

  /** Appends the first node clockwise from each zone, until `list` has `count` nodes or covers every zone. */
  #addFirstOfEachZone(arc: number, count: number, list: NodeId[]): void {
    const { byMember, count: zoneCount } = this.#zones;
    const usedZones: (number | undefined)[] = [];
    const zonesNeeded = Math.min(count, zoneCount);
    for (let token = arc; list.length < zonesNeeded; token += 1) {
      const owner = this.#ownerAt(token);
      const zone = byMember.get(owner);
      if (usedZones.includes(zone)) continue;
      usedZones.push(zone);
      list.push(owner);
    }
  }

  /** Appends the next distinct nodes clockwise until `list` has `count` nodes. */
  #addNextNodes(arc: number, count: number, list: NodeId[]): void {
    for (let token = arc; list.length < count; token += 1) {
      const owner = this.#ownerAt(token);
      if (!list.includes(owner)) list.push(owner);
    }
  }

  /** Returns the owner of a token. Indexes past the end wrap around once. */
  #ownerAt(token: number): NodeId {
    const { owners } = this.#tokens;
    return owners[token < owners.length ? token : token - owners.length] as NodeId;
  }

  /** Returns the tokens for a ring of `members`, reusing those of members with the same zone and weight. */
  #tokensWith(members: RingMembers, tokensPerNode: number): Tokens {
    assert(tokensPerNode === this.#tokensPerNode, 'a ring keeps its number of tokens');
    if (this.hasMembers(members)) return this.#tokens;
    const oldSeats = new Map(Array.from(this.#members.ids, (id, index) => [id, this.#members.seats[index]]));
    const isUnchanged = (id: number, index: number): boolean => oldSeats.get(id) === members.seats[index];
    const unchangedIds = new Set(members.ids.filter(isUnchanged));
    const newMembers = {
      ids: members.ids.filter((id) => !unchangedIds.has(id)),
      seats: members.seats.filter((_, index) => !unchangedIds.has(members.ids[index] as number)),
    };
    const newTokens = placeTokens(newMembers, tokensPerNode);
    const tokens = mergeTokens(this.#tokens, (owner) => unchangedIds.has(owner), newTokens);
    const weight = members.seats.reduce((sum, seat) => sum + getWeight(seat), 0);
    assert(tokens.owners.length === weight * tokensPerNode, 'the tokens of a ring depend on the ring before');
    return tokens;
  }
}

interface Zones {
  readonly count: number;
  /** The zone of each member. Empty if all members are in one zone. */
  readonly byMember: ReadonlyMap<number, number>;
}

function findZones({ ids, seats }: RingMembers): Zones {
  const count = new Set(seats.map(getZone)).size;
  if (count <= 1) return { count, byMember: new Map() };
  return { count, byMember: new Map(Array.from(ids, (id, index) => [id, getZone(seats[index] as number)])) };
}

function areEqual(a: Int32Array, b: Int32Array): boolean {
  // V8 does not inline `every` of a typed array, and each node of a simulation compares all members.
  let index = 0;
  while (index < a.length && a[index] === b[index]) index += 1;
  return index === a.length && index === b.length;
}
