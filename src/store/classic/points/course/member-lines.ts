/** Matches a node address. The bounded repetitions keep a long run of digits from taking quadratic time. */
const ADDRESS = /(?<!\d)\d{1,5}\.\d{1,3}\.\d{1,3}\.\d{1,3}:\d{1,5}/g;

/**
 * Collects the join, removal and failure lines of a `dbg.log`, the log that all nodes of a classic testcase
 * share, for the `CourseGrader`. Duplicate lines count once.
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
  countJoins(): readonly {
    readonly observer: string;
    readonly total: number;
    readonly otherCount: number;
  }[] {
    return [...this.#joins].map(([observer, joined]) => {
      const otherJoins = [...joined].filter((joinText) => !joinText.includes(` ${observer} `));
      return { observer, total: joined.size, otherCount: otherJoins.length };
    });
  }

  get failedAddresses(): readonly string[] {
    return [...this.#failed];
  }

  get removalCount(): number {
    return this.#removals.size;
  }

  /** Returns a removal line that mentions no failed node, if there is one. */
  findFalseRemoval(): string | undefined {
    return [...this.#removals].find(
      (line) => !line.match(ADDRESS)?.some((address) => this.#failed.has(address)),
    );
  }

  /** Describes a repeated removal, if there is one, as in `1.0.0.0:0 removed 5.0.0.0:0 twice`. */
  findRepeatedRemoval(): string | undefined {
    const countByPair = new Map<string, number>();
    for (const line of this.#removals) {
      const [observer, member] = line.match(ADDRESS) ?? [];
      if (observer === undefined || member === undefined) continue;
      const removal = `${observer} removed ${member}`;
      countByPair.set(removal, (countByPair.get(removal) ?? 0) + 1);
    }
    const [removal, count] = [...countByPair].find(([, times]) => times > 1) ?? [];
    if (removal === undefined) return undefined;
    return `${removal} ${count === 2 ? 'twice' : `${count} times`}`;
  }

  /** Returns the number of removal lines that mention this address, as the observer or the removed node. */
  countRemovalsMentioning(address: string): number {
    return this.#removalCounts.get(address) ?? 0;
  }

  /** Adds `2.0.0.0:0 [3] Node 1.0.0.0:0 joined at time 3` without its ticks, so a rejoin counts once. */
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
      this.#removalCounts.set(address, this.countRemovalsMentioning(address) + 1);
  }
}
