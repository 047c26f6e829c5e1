import { assert } from '../../lib/assert.ts';
import type { Key, NodeId } from '../ids.ts';
import { getZone } from '../membership/seat.ts';
import { keyHigh, keyPosition } from './position.ts';
import type { RingMembers } from './ring-members.ts';
import type { Tokens } from './tokens.ts';
import { findTokenAtOrAfter, mergeTokens, placeTokens } from './tokens.ts';

/**
 * A consistent-hash ring: each node has tokens on [0, 2^64), and a key belongs to the nodes of the next tokens
 * clockwise.
 *
 * The ring is a pure function of its members. Tokens are sorted by (position, identity), so all nodes with the
 * same members build the same ring, in whatever order they learnt of them. An arc is the range from one token
 * to the next; all of its keys have the same preference list, which is computed once.
 * Source: Karger et al., "Consistent hashing and random trees", STOC 1997; DeCandia et al., Dynamo, SOSP 2007,
 * §4.2, §6.2.
 */
export class Ring {
  readonly #members: RingMembers;
  readonly #tokensPerNode: number;
  readonly #tokens: Tokens;
  readonly #zones: Zones;
  readonly #preferenceLists: (readonly NodeId[])[] = [];
  /** The length for which `#preferenceLists` was computed. */
  #listLength = 0;

  /** @param previousRing a ring with the same `tokensPerNode`; the tokens of remaining members are copied from it */
  constructor(members: RingMembers, tokensPerNode: number, previousRing?: Ring) {
    this.#tokensPerNode = tokensPerNode;
    // Thousands of nodes may have the same view, so equal members are stored once.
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

  /** Whether the ring has exactly these members, with the same seats. */
  hasMembers({ ids, seats }: RingMembers): boolean {
    return areEqual(this.#members.ids, ids) && areEqual(this.#members.seats, seats);
  }

  /**
   * The replicas of a key: PRIMARY, SECONDARY, TERTIARY. These are the first `count` distinct nodes clockwise,
   * but nodes of new zones come before nodes of zones that are already in the list. There are fewer if the ring
   * has fewer members.
   */
  preferenceList(key: Key, count: number): readonly NodeId[] {
    return this.preferenceListOfArc(this.findArc(key), count);
  }

  /** The arc of a key: the number of the first token at or after its position. */
  findArc(key: Key): number {
    const high = keyHigh(key);
    const arc = findTokenAtOrAfter(this.#tokens, { high, low: 0 });
    // The lower half matters only if a token has the same upper half.
    const token = this.#tokens.high[arc] === high ? findTokenAtOrAfter(this.#tokens, keyPosition(key)) : arc;
    return token === this.arcCount ? 0 : token;
  }

  /** The preference list of an arc, 0 ≤ index ≤ arcCount. The arc after the last token is the first one. */
  preferenceListOfArc(index: number, count: number): readonly NodeId[] {
    assert(count >= 1, 'a key needs at least one replica, not', count);
    if (this.#listLength !== count) {
      this.#preferenceLists.length = 0;
      this.#listLength = count;
    }
    const arc = index === this.arcCount ? 0 : index;
    // V8 is slow at reading beyond the end of an array.
    const cachedList = arc < this.#preferenceLists.length ? this.#preferenceLists[arc] : undefined;
    if (cachedList !== undefined) return cachedList;
    const list = this.#buildPreferenceList(arc, count);
    this.#preferenceLists[arc] = list;
    return list;
  }

  /** Like `preferenceList`, for rare requests for more nodes than there are replicas: the result is not cached. */
  clockwise(key: Key, count: number): readonly NodeId[] {
    return this.#buildPreferenceList(this.findArc(key), count);
  }

  #buildPreferenceList(arc: number, count: number): readonly NodeId[] {
    const list: NodeId[] = [];
    if (this.#zones.count > 1) this.#addFirstOfEachZone(arc, count, list);
    this.#addNextNodes(arc, Math.min(count, this.size), list);
    return list;
  }

  /** The first node of each zone, until the list is long enough or every zone has one. */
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

  #addNextNodes(arc: number, count: number, list: NodeId[]): void {
    for (let token = arc; list.length < count; token += 1) {
      const owner = this.#ownerAt(token);
      if (!list.includes(owner)) list.push(owner);
    }
  }

  #ownerAt(token: number): NodeId {
    const { owners } = this.#tokens;
    return owners[token < owners.length ? token : token - owners.length] as NodeId;
  }

  /** The tokens of a ring with other members. Those of members that remain at the same seat are reused. */
  #tokensWith(members: RingMembers, tokensPerNode: number): Tokens {
    assert(tokensPerNode === this.#tokensPerNode, 'a ring keeps its number of tokens');
    if (this.hasMembers(members)) return this.#tokens;
    const seats = new Map(Array.from(this.#members.ids, (id, row) => [id, this.#members.seats[row]]));
    const isKept = (id: number, row: number): boolean => seats.get(id) === members.seats[row];
    const kept = new Set(members.ids.filter(isKept));
    const newMembers = {
      ids: members.ids.filter((id) => !kept.has(id)),
      seats: members.seats.filter((_, row) => !kept.has(members.ids[row] as number)),
    };
    return mergeTokens(this.#tokens, (owner) => kept.has(owner), placeTokens(newMembers, tokensPerNode));
  }
}

interface Zones {
  readonly count: number;
  /** Empty if all members are in one zone. */
  readonly byMember: ReadonlyMap<number, number>;
}

function findZones({ ids, seats }: RingMembers): Zones {
  const count = new Set(seats.map(getZone)).size;
  if (count <= 1) return { count, byMember: new Map() };
  return { count, byMember: new Map(Array.from(ids, (id, row) => [id, getZone(seats[row] as number)])) };
}

function areEqual(a: Int32Array, b: Int32Array): boolean {
  return a.length === b.length && a.every((word, row) => word === b[row]);
}
