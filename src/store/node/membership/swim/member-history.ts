/** Each incarnation (boot) gets its own range, so that positions keep increasing across restarts. */
const POSITIONS_PER_INCARNATION = 0x1_0000_0000;
/** The older half of the history is dropped at this many entries per member, plus `EXTRA_ENTRIES`. */
const MAX_ENTRIES_PER_MEMBER = 2;
const EXTRA_ENTRIES = 64;

/**
 * A bounded log of which members have changed, kept by SWIM introducers (seed nodes). A node sends the
 * position from its last request, and gets only the changes since then.
 */
export class MemberHistory {
  #firstPosition: number;
  #changedMembers: number[] = [];

  constructor(incarnation: number) {
    this.#firstPosition = incarnation * POSITIONS_PER_INCARNATION;
  }

  /** The position after the latest entry. */
  get endPosition(): number {
    return this.#firstPosition + this.#changedMembers.length;
  }

  /** Appends a change of `member`. `memberCount` determines how much history to keep. */
  add(member: number, memberCount: number): void {
    this.#changedMembers.push(member);
    if (this.#changedMembers.length < EXTRA_ENTRIES + MAX_ENTRIES_PER_MEMBER * memberCount) return;
    const droppedCount = this.#changedMembers.length >>> 1;
    this.#changedMembers = this.#changedMembers.slice(droppedCount);
    this.#firstPosition += droppedCount;
  }

  /** Returns the distinct members changed since `position`, or undefined if it is outside the history. */
  changedSince(position: number): readonly number[] | undefined {
    if (position < this.#firstPosition || position > this.endPosition) return undefined;
    return [...new Set(this.#changedMembers.slice(position - this.#firstPosition))];
  }
}
