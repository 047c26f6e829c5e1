/** Matches a node address. The bounded repetitions keep a long run of digits from taking quadratic time. */
const ADDRESS = /(?<!\d)\d{1,5}\.\d{1,3}\.\d{1,3}\.\d{1,3}:\d{1,5}/g;

/**
 * Collects the join, removal and failure lines of a `dbg.log` for the `CourseGrader`. Duplicate lines count
 * once.
 */
export class MemberLines {
  /** By observer: the distinct joins that it logged. */
  readonly #joins = new Map<string, Set<string>>();
  readonly #removals = new Set<string>();
  /** By address: the number of removal lines that mention it. */
  readonly #removalCounts = new Map<string, number>();
  readonly #failed = new Set<string>();

  addLine(line: string): void {
    if (line.includes('joined')) this.#addJoin(line);
    if (line.includes('removed')) this.#addRemoval(line);
    // A line starts with the address of the node that logged it.
    if (line.includes('Node failed at time')) this.#failed.add(line.slice(0, line.indexOf(' ')));
  }

  /** Returns each observer's number of joins, in total and excluding its own. */
  joins(): readonly { readonly observer: string; readonly total: number; readonly ofOthers: number }[] {
    return [...this.#joins].map(([observer, joined]) => {
      const otherJoins = [...joined].filter((joinText) => !joinText.includes(` ${observer} `));
      return { observer, total: joined.size, ofOthers: otherJoins.length };
    });
  }

  /** Addresses of the failed nodes. */
  get failed(): readonly string[] {
    return [...this.#failed];
  }

  get removals(): ReadonlySet<string> {
    return this.#removals;
  }

  /** Returns a removal line that mentions no failed node, if there is one. */
  findOtherRemoval(): string | undefined {
    return [...this.#removals].find(
      (line) => !line.match(ADDRESS)?.some((address) => this.#failed.has(address)),
    );
  }

  /** Describes a repeated removal, if there is one, as in `1.0.0.0:0 removed 5.0.0.0:0 twice`. */
  findRepeatedRemoval(): string | undefined {
    const removalCounts = new Map<string, number>();
    for (const line of this.#removals) {
      const [observer, member] = line.match(ADDRESS) ?? [];
      if (observer === undefined || member === undefined) continue;
      const removal = `${observer} removed ${member}`;
      removalCounts.set(removal, (removalCounts.get(removal) ?? 0) + 1);
    }
    const [removal, count] = [...removalCounts].find(([, times]) => times > 1) ?? [];
    if (removal === undefined) return undefined;
    return `${removal} ${count === 2 ? 'twice' : `${count} times`}`;
  }

  /**
   * Returns the number of removal lines that mention this address, as either the observer or the removed
   * node.
   */
  countRemovalsWith(address: string): number {
    return this.#removalCounts.get(address) ?? 0;
  }

  /**
   * Adds a line such as `2.0.0.0:0 [3] Node 1.0.0.0:0 joined at time 3`. Drops the ticks, so that a rejoin
   * counts once.
   */
  #addJoin(line: string): void {
    // Six words reach up to `joined`. The second word is the tick.
    const [observer = '', , ...words] = line.split(' ', 6);
    const joined = this.#joins.get(observer) ?? new Set();
    this.#joins.set(observer, joined.add(words.join(' ')));
  }

  #addRemoval(line: string): void {
    if (this.#removals.has(line)) return;
    this.#removals.add(line);
    for (const address of new Set(line.match(ADDRESS)))
      this.#removalCounts.set(address, this.countRemovalsWith(address) + 1);
  }
}
