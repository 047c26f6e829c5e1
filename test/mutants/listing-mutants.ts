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
  {
    name: 'tombstone-skipped-at-once',
    file: 'src/store/node/listing/undecided-tombstones.ts',
    find: '!quorum.isReachedBy(holders)',
    replace: 'quorum.isImpossible || holders.length === 0',
    breaks:
      'a replica skips a tombstone that no other has, so a page leaves out a key that a later read finds',
  },
  {
    name: 'any-version-confirms',
    file: 'src/store/node/listing/undecided-tombstones.ts',
    find: 'record !== undefined && compareVersion(record.version, version) === 0',
    replace: 'record !== undefined && compareVersion(record.version, version) !== Number.POSITIVE_INFINITY',
    breaks: 'a replica with another version of a key confirms its tombstone',
  },
];
