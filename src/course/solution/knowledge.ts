/**
 * Follows what each node of a solution can know. All nodes share one process, so a node could read or write another's
 * memory, or just log the right lines. Without messages it knows only itself, the introducer and its own clients' keys.
 *
 * The bytes of a packet are opaque, so a packet counts as telling all that its sender can know. It arrives when its
 * receiver takes it, which may be sooner than in the trace. A packet may also point to its sender's member list, so it
 * tells the members that the sender can know by the end of the tick in which it arrives.
 */
import { type StateFinding, UNTOLD_KNOWLEDGE } from '../../scenario/own-node.ts';
import { readClaims, readWriter } from './log-lines.ts';

const INTRODUCER = 1;
const MAX_QUOTED_LENGTH = 200;

/** A set of small numbers. */
type Bits = bigint;

const toBit = (index: number): Bits => 1n << BigInt(index);

export class Knowledge {
  readonly #nodeCount: number;
  /** These two are indexed by the ID of a node. */
  readonly #members: Bits[];
  readonly #keys: Bits[];
  readonly #keyBits = new Map<string, Bits>();
  readonly #packets = new Map<number, { readonly sender: number; readonly keys: Bits }>();
  /** For each sender, the nodes that have taken a packet of it in this tick. */
  readonly #receivers = new Map<number, Set<number>>();

  constructor(nodeCount: number) {
    this.#nodeCount = nodeCount;
    this.#members = Array.from({ length: nodeCount + 1 }, (_, id) => toBit(id) | toBit(INTRODUCER));
    this.#keys = this.#members.map(() => 0n);
  }

  beginTick(): void {
    this.#receivers.clear();
  }

  addRequest(coordinator: number, key: string): void {
    const bit = this.#keyBits.getOrInsert(key, toBit(this.#keyBits.size));
    this.#addKeys(coordinator, bit);
  }

  addSent(sender: number, packet: number): void {
    this.#packets.set(packet, { sender, keys: this.#keys[sender] ?? 0n });
  }

  addTaken(receiver: number, packet: number): void {
    const { sender, keys } = this.#packets.get(packet) ?? { sender: receiver, keys: 0n };
    this.#packets.delete(packet);
    this.#addKeys(receiver, keys);
    this.#receivers.getOrInsertComputed(sender, () => new Set()).add(receiver);
    this.#spreadMembers(sender, receiver);
  }

  /** @param line one line of `dbg.log` */
  checkLine(node: number, line: string): StateFinding | undefined {
    const logs = `node ${node} logs "${line.trim().slice(0, MAX_QUOTED_LENGTH)}"`;
    const writer = readWriter(line) ?? node;
    if (writer !== node && this.#isNode(writer))
      return {
        kind: "a node logs under another node's address",
        why: `${logs}; pass the node's own address, &memberNode->addr, to the log`,
      };
    const { members, key, isAcknowledged } = readClaims(line);
    if (key === undefined) return members.map((id) => this.#checkMember(node, id, logs)).find(Boolean);
    return (
      this.#checkKey(node, key, logs) ?? (isAcknowledged ? this.#checkQuorum(node, key, logs) : undefined)
    );
  }

  canKnowAllMembers(node: number): boolean {
    return this.#members[node] === toBit(this.#nodeCount + 1) - toBit(1);
  }

  checkMemberList(node: number, tick: number, members: readonly number[]): StateFinding | undefined {
    return members
      .map((id) =>
        this.#checkMember(node, id, `node ${node} has node ${id} in its memberList at tick ${tick}`),
      )
      .find((finding) => finding !== undefined);
  }

  checkTable(node: number, tick: number, keys: Iterable<string>): StateFinding | undefined {
    return Iterator.from(keys)
      .map((key) => this.#checkKey(node, key, `node ${node} holds ${key} in its ht at tick ${tick}`))
      .find((finding) => finding !== undefined);
  }

  #checkMember(node: number, member: number, deed: string): StateFinding | undefined {
    if (!this.#isNode(member) || (this.#members[node] ?? 0n) & toBit(member)) return undefined;
    const why = `${deed}, but no chain of messages has led to it from node ${member}`;
    return { kind: UNTOLD_KNOWLEDGE, member, why };
  }

  /** A key that no client has used is the node's own invention, which other checks report. */
  #checkKey(node: number, key: string, deed: string): StateFinding | undefined {
    const bit = this.#keyBits.get(key);
    if (bit === undefined || (this.#keys[node] ?? 0n) & bit) return undefined;
    const why = `${deed}, but no chain of messages has led to it from a node that got a request for this key`;
    return { kind: UNTOLD_KNOWLEDGE, key, why };
  }

  #checkQuorum(coordinator: number, key: string, deed: string): StateFinding | undefined {
    const bit = this.#keyBits.get(key);
    const isShared = (keys: Bits, node: number): boolean =>
      node !== coordinator && (keys & (bit ?? 0n)) !== 0n;
    if (bit === undefined || this.#nodeCount === 1 || this.#keys.some(isShared)) return undefined;
    const why = `${deed}, but no message has taken this key to another node yet, so no quorum can have replied`;
    return { kind: UNTOLD_KNOWLEDGE, key, why };
  }

  #addKeys(node: number, keys: Bits): void {
    this.#keys[node] = (this.#keys[node] ?? 0n) | keys;
  }

  #spreadMembers(sender: number, receiver: number): void {
    const before = this.#members[receiver] ?? 0n;
    this.#members[receiver] = before | (this.#members[sender] ?? 0n);
    if (this.#members[receiver] === before) return;
    for (const next of this.#receivers.get(receiver) ?? []) this.#spreadMembers(receiver, next);
  }

  #isNode(id: number): boolean {
    return id >= 1 && id <= this.#nodeCount;
  }
}
