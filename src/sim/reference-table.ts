/** Binary logarithm of the number of references on a page. */
const PAGE_BITS = 6;
const PAGE_SIZE = 1 << PAGE_BITS;
/** Number of pages after the current one that are checked for reuse. */
const PAGES_TO_CHECK = 4;

/** ReferenceTable that were added at about the same time. */
class Page {
  /** Allocated at its full length, since an array that grows is copied. */
  readonly references: unknown[] = new Array(PAGE_SIZE);
  /** The latest reference. */
  lastReference: unknown;
  /** The last tick at which one of them is needed. */
  neededUntil = 0;
}

/**
 * The objects to which queued events refer, by number, for as long as they are needed. A message to several nodes is
 * stored once, and the many records of the queue contain no pointers for the garbage collector to follow. Pages that
 * are full are not written to any more, since that would cost write barriers (bench: kernel).
 */
export class ReferenceTable {
  readonly #pages = [new Page()];
  /** The current page. */
  #page = this.#pages[0] as Page;
  /** The number of the latest reference. */
  #lastNumber = 0;

  /** @returns the number of the reference, valid up to tick `until` */
  hold(reference: unknown, now: number, until: number): number {
    if (reference !== this.#page.lastReference) this.#add(reference, now);
    const page = this.#page;
    if (until > page.neededUntil) page.neededUntil = until;
    return this.#lastNumber;
  }

  get(number: number): unknown {
    return (this.#pages[number >> PAGE_BITS] as Page).references[number & (PAGE_SIZE - 1)];
  }

  #add(reference: unknown, now: number): void {
    this.#lastNumber += 1;
    if ((this.#lastNumber & (PAGE_SIZE - 1)) === 0) this.#startPage(now);
    const page = this.#page;
    page.references[this.#lastNumber & (PAGE_SIZE - 1)] = reference;
    page.lastReference = reference;
  }

  /** Starts a new page, reusing an expired one if there is one among the next. */
  #startPage(now: number): void {
    const pages = this.#pages;
    const fullPageIndex = (this.#lastNumber >> PAGE_BITS) - 1;
    let pageIndex = pages.length;
    for (let ahead = PAGES_TO_CHECK; ahead > 0; ahead -= 1) {
      const candidateIndex = (fullPageIndex + ahead) % pages.length;
      if ((pages[candidateIndex] as Page).neededUntil < now) pageIndex = candidateIndex;
    }
    this.#page = new Page();
    pages[pageIndex] = this.#page;
    this.#lastNumber = pageIndex << PAGE_BITS;
  }
}
