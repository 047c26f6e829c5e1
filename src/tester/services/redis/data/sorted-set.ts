import { compareText } from '../../../../base/lib/order.ts';

export type Member = { readonly member: string; readonly score: number };

/**
 * The value of a Redis sorted set: an array ordered by score and then by member, plus a map of scores. A
 * member's rank is its index in the array. Searches take logarithmic time, and changes linear time.
 */
export class SortedSet {
  readonly #scores: Map<string, number>;
  readonly #members: Member[];

  /** @param members must already be sorted; use `from` otherwise */
  constructor(members: readonly Member[] = []) {
    this.#scores = new Map(members.map(({ member, score }) => [member, score]));
    this.#members = [...members];
  }

  static from(scores: ReadonlyMap<string, number>): SortedSet {
    return new SortedSet([...scores].map(([member, score]) => ({ member, score })).sort(compareMembers));
  }

  get size(): number {
    return this.#members.length;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  get scores(): ReadonlyMap<string, number> {
    return this.#scores;
  }

  scoreOf(member: string): number | undefined {
    return this.#scores.get(member);
  }

  rankOf(member: string): number | undefined {
    const score = this.#scores.get(member);
    return score === undefined ? undefined : this.#findIndex({ member, score });
  }

  set(member: string, score: number): void {
    const oldScore = this.#scores.get(member);
    if (oldScore === score) return;
    if (oldScore !== undefined) this.#members.splice(this.#findIndex({ member, score: oldScore }), 1);
    this.#scores.set(member, score);
    const entry = { member, score };
    const index = this.#findIndex(entry);
    if (index === this.#members.length) this.#members.push(entry);
    else this.#members.splice(index, 0, entry);
  }

  delete(member: string): boolean {
    const score = this.#scores.get(member);
    if (score === undefined) return false;
    this.#members.splice(this.#findIndex({ member, score }), 1);
    return this.#scores.delete(member);
  }

  /** Deletes the members with ranks in `[from, to)`, and returns how many there were. */
  deleteRanks(from: number, to: number): number {
    const deleted = this.#members.splice(from, Math.max(0, to - from));
    for (const { member } of deleted) this.#scores.delete(member);
    return deleted.length;
  }

  /** Counts the members for which `isBelow` holds, by binary search. They must all precede the others. */
  countWhile(isBelow: (member: Member) => boolean): number {
    let low = 0;
    let high = this.#members.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const member = this.#members[middle];
      if (member !== undefined && isBelow(member)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Returns the index at which `entry` is, or would be inserted. */
  #findIndex(entry: Member): number {
    return this.countWhile((other) => compareMembers(other, entry) < 0);
  }
}

function compareMembers(a: Member, b: Member): number {
  if (a.score === b.score) return compareText(a.member, b.member);
  return a.score < b.score ? -1 : 1;
}
