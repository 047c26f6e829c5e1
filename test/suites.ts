/**
 * The suites of tests, in the order in which they start, so that no long test is left to one core at the end. A test
 * belongs to the suite that its name has, as in `follow.cli.test.ts`, or else to the first that lists its folder.
 */
export interface Suite {
  readonly name: string;
  /** Below `test`. */
  readonly folders: readonly string[];
  /** About this many files share a worker. */
  readonly batchSize: number;
  /** Its batches are spread among those of the other suites, which use the cores meanwhile. */
  readonly mostlyWaits?: true;
}

export const SUITES: readonly Suite[] = [
  {
    name: 'race',
    folders: ['runner/search/race', 'runner/search/explore', 'runner/search/flow'],
    batchSize: 4,
  },
  {
    name: 'cli',
    folders: ['cli', 'runner/open', 'runner/search/sweep', 'systems/protocol/load', 'systems/sandbox/load'],
    batchSize: 8,
  },
  {
    name: 'store',
    folders: ['store/client', 'store/server', 'store/torture'],
    batchSize: 8,
    mostlyWaits: true,
  },
  { name: 'package', folders: ['package'], batchSize: 8 },
  { name: 'programs', folders: ['systems/native', 'systems/servers'], batchSize: 8 },
  { name: 'services', folders: ['systems/node', 'systems/services', 'systems/transports'], batchSize: 16 },
  { name: 'browser', folders: ['browser'], batchSize: 8 },
  { name: 'mutants', folders: ['mutants'], batchSize: 8 },
  { name: 'arm64', folders: ['arm64'], batchSize: 100 },
  { name: 'computing', folders: ['.'], batchSize: 100 },
];

/** These start commands, clusters, servers or browsers. */
export const REAL_SUITES = SUITES.map(({ name }) => name).filter(
  (name) => !['arm64', 'computing'].includes(name),
);
