/** log2 of the number of references per page. */
const PAGE_BITS = 6;
const PAGE_SIZE = 1 << PAGE_BITS;
const OFFSET_MASK = PAGE_SIZE - 1;
/** How many pages after the current one are checked for reuse. */
const PAGES_TO_CHECK = 4;

/** A block of consecutively added references, which expire together. */
class Page {
  /** Preallocated, to avoid copying as it fills. */
  readonly references: unknown[] = new Array(PAGE_SIZE);
  /** The reference that was added last. */
  lastReference: unknown;
  /** The last tick at which any reference on this page is needed. */
  neededUntil = 0;
}

/**
 * Assigns handles to the objects that queued events refer to, so that `EventQueue` can store events as plain
 * integers that the garbage collector need not scan.
 *
 * References are never freed individually. They are grouped into pages, and a page is replaced once all of
 * its references have expired. A fresh page is allocated each time, because writing into an old one would
 * trigger V8's write barrier (measured with the `kernel` benchmark).
 */
export class ReferenceTable {
  readonly #pages = [new Page()];
  #currentPage = this.#pages[0] as Page;
  /** The handle of the last reference added: `(pageIndex << PAGE_BITS) + offset`. Handles start at 1. */
  #lastHandle = 0;

  /**
   * Stores a reference and returns its handle, which stays valid through tick `neededUntil`. Consecutive calls
   * with the same object, such as a message sent to many nodes, share one handle.
   */
  store(reference: unknown, now: number, neededUntil: number): number {
    if (reference !== this.#currentPage.lastReference) this.#add(reference, now);
    const page = this.#currentPage;
    if (neededUntil > page.neededUntil) page.neededUntil = neededUntil;
    return this.#lastHandle;
  }

  get(handle: number): unknown {
    return (this.#pages[handle >> PAGE_BITS] as Page).references[handle & OFFSET_MASK];
  }

  #add(reference: unknown, now: number): void {
    this.#lastHandle += 1;
    if ((this.#lastHandle & OFFSET_MASK) === 0) this.#startPage(now);
    const page = this.#currentPage;
    page.references[this.#lastHandle & OFFSET_MASK] = reference;
    page.lastReference = reference;
  }

  /** Starts a new page in place of the nearest expired one, or at the end if none of the next few has expired. */
  #startPage(now: number): void {
    const pages = this.#pages;
    const fullPageIndex = (this.#lastHandle >> PAGE_BITS) - 1;
    let pageIndex = pages.length;
    for (let ahead = 1; ahead <= PAGES_TO_CHECK && pageIndex === pages.length; ahead += 1) {
      const candidateIndex = (fullPageIndex + ahead) % pages.length;
      if ((pages[candidateIndex] as Page).neededUntil < now) pageIndex = candidateIndex;
    }
    this.#currentPage = new Page();
    pages[pageIndex] = this.#currentPage;
    this.#lastHandle = pageIndex << PAGE_BITS;
  }
}
