/** The number of positions that each incarnation of a node can use. */
const POSITIONS_PER_INCARNATION = 0x1_0000_0000;
/** A history is shortened when it has this many entries for each member, and EXTRA_ENTRIES more. */
const MAX_ENTRIES_PER_MEMBER = 2;
const EXTRA_ENTRIES = 64;

/**
 * The order in which an introducer got news of its members, so that it can send each node what is new since
 * that one last asked. A position in the history is a number that only grows, even when the introducer restarts.
 */
export class MemberHistory {
  #firstPosition: number;
  #members: number[] = [];

  constructor(incarnation: number) {
    this.#firstPosition = incarnation * POSITIONS_PER_INCARNATION;
  }

  /** The position after the latest entry. */
  get end(): number {
    return this.#firstPosition + this.#members.length;
  }

  /** @param size the number of members */
  add(member: number, size: number): void {
    this.#members.push(member);
    if (this.#members.length < EXTRA_ENTRIES + MAX_ENTRIES_PER_MEMBER * size) return;
    const droppedCount = this.#members.length >>> 1;
    this.#members = this.#members.slice(droppedCount);
    this.#firstPosition += droppedCount;
  }

  /** Members with news since this position, each once; undefined if the history does not reach back so far. */
  since(position: number): readonly number[] | undefined {
    if (position < this.#firstPosition || position > this.end) return undefined;
    return [...new Set(this.#members.slice(position - this.#firstPosition))];
  }
}
