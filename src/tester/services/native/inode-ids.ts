import { must } from '../../../base/lib/assert.ts';

/**
 * Numbers the files of a host from 1, in the order in which its programs report them. The real inode numbers differ
 * between runs, and change when a snapshot brings back a deleted file.
 */
export class InodeIds {
  readonly #ids: Map<number, number>;
  /** The real number of each id, at the index below it. */
  readonly #reals: number[];

  constructor(ids = new Map<number, number>(), reals: number[] = []) {
    this.#ids = ids;
    this.#reals = reals;
  }

  get(real: number): number {
    return this.#ids.getOrInsertComputed(real, () => this.#reals.push(real));
  }

  findReal(id: number): number {
    return must(this.#reals[id - 1], 'inode', id);
  }

  /** Call this when another file may get the real number. */
  forget(real: number): void {
    this.#ids.delete(real);
  }

  /** @param renumbered the new real numbers of some files, by their old ones */
  copy(renumbered: ReadonlyMap<number, number>): InodeIds {
    const renumber = (real: number): number => renumbered.get(real) ?? real;
    const ids = new Map([...this.#ids].map(([real, id]) => [renumber(real), id]));
    return new InodeIds(ids, this.#reals.map(renumber));
  }
}
