import type { Mutant } from './mutant.ts';

/** Bugs in the pages of keys. */
export const LISTING_MUTANTS: readonly Mutant[] = [
  {
    name: 'listed-from-one-replica',
    file: 'src/store/node/listing/pending-listing.ts',
    find: '!this.#isQuorum(key, holders)',
    replace: '!this.#newestByKey.get(key)?.live && !this.#isQuorum(key, holders)',
    breaks: 'a page shows a value that only one replica has',
  },
  {
    name: 'hidden-by-one-tombstone',
    file: 'src/store/node/listing/pending-listing.ts',
    find: '!this.#isQuorum(key, holders)',
    replace: 'this.#newestByKey.get(key)?.live && !this.#isQuorum(key, holders)',
    breaks: 'a page leaves out a key that only one replica has deleted',
  },
];
