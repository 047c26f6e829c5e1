import { readFileSync } from 'node:fs';
import { must } from '../src/base/lib/assert.ts';
import { isOfDeletedProduct } from './products.ts';
import type { Cost } from './times.ts';

type Costs = ReadonlyMap<string, Cost>;

export interface Suite {
  readonly name: string;
  /** Below `test`. */
  readonly folders: readonly string[];
  /** At most this many files share a worker. */
  readonly batchSize: number;
  /** Its batches are spread among those of the other suites, which use the cores meanwhile. */
  readonly mostlyWaits?: true;
}

export const SUITES: readonly Suite[] = [
  {
    name: 'race',
    folders: ['tester/race', 'tester/explore'],
    batchSize: 8,
  },
  {
    name: 'cli',
    folders: [
      'cli',
      'cluster/cli',
      'tester/cli',
      'runner/open',
      'runner/search/queue',
      'runner/search/sweep',
      'systems/protocol/load',
      'systems/sandbox/load',
    ],
    batchSize: 16,
  },
  {
    name: 'live',
    folders: ['cluster/client', 'cluster/controller', 'cluster/server', 'cluster/torture'],
    batchSize: 16,
    mostlyWaits: true,
  },
  { name: 'package', folders: ['package'], batchSize: 8 },
  {
    name: 'programs',
    folders: ['tester/corpus', 'systems/process', 'tester/services/native', 'tester/services/servers'],
    batchSize: 16,
  },
  {
    name: 'services',
    folders: ['tester/services/node', 'tester/services/hosting', 'tester/services/transports'],
    batchSize: 24,
  },
  { name: 'browser', folders: ['browser', 'cluster/browser', 'tester/browser'], batchSize: 8 },
  { name: 'mutants', folders: ['mutants'], batchSize: 8 },
  { name: 'arm64', folders: ['tester/arm64'], batchSize: 100 },
  { name: 'tidy', folders: ['tidy'], batchSize: 100 },
  { name: 'slow', folders: [], batchSize: 24 },
  { name: 'computing', folders: [], batchSize: 100 },
];

/** These start commands, clusters, servers or browsers, or compute for long. */
export const REAL_SUITES = SUITES.map(({ name }) => name).filter(
  (name) => !['arm64', 'tidy', 'computing'].includes(name),
);

/** Both limits are compared with `times.tsv`, so scale them if a faster or slower machine records it. */
const MAX_QUICK_CPU_MS = 300;
/** A longer batch could be left to one core at the end. Each further batch loads the simulator, in 2 to 3 s of CPU time. */
const MAX_BATCH_MS = 200_000;

/** Returns the folders of suites that do not exist, unless their whole product is gone. */
export function listStaleFolders(exists: (path: string) => boolean): readonly string[] {
  return SUITES.flatMap(({ folders }) => folders.map((folder) => `test/${folder}`)).filter(
    (path) => !exists(path) && !isOfDeletedProduct(path, exists),
  );
}

/** The name of a file decides, as in `follow.cli.test.ts`, or else its folder, or else its cost. */
export function findSuite(file: string, costs: Costs): Suite {
  const byCost = (costs.get(file)?.cpu ?? 0) > MAX_QUICK_CPU_MS ? 'slow' : 'computing';
  const suite =
    SUITES.find(({ name }) => file.endsWith(`.${name}.test.ts`)) ??
    SUITES.find(({ folders }) => folders.some((path) => file.startsWith(`test/${path}/`))) ??
    SUITES.find(({ name }) => name === byCost);
  return must(suite, 'a suite');
}

/** Returns the files of each worker. The longest batches start first, but the tester's quick tests start last. */
export function listBatches(files: readonly string[], costs: Costs): readonly (readonly string[])[] {
  const comesLast = ([file = '']: readonly string[]): boolean =>
    isOfTester(file) && findSuite(file, costs).name === 'computing';
  return [false, true]
    .map((waits) =>
      SUITES.filter(({ mostlyWaits = false }) => mostlyWaits === waits)
        .flatMap((suite) => splitSuite(suite, files, costs))
        .sort(
          (a, b) =>
            Number(comesLast(a)) - Number(comesLast(b)) || sumElapsed(b, costs) - sumElapsed(a, costs),
        ),
    )
    .flatMap((batches) =>
      batches.map((batch, index) => ({
        batch,
        // The share of the time that has passed at its start. By their number, most batches start near the end.
        place: sumElapsed(batches.slice(0, index).flat(), costs) / (sumElapsed(batches.flat(), costs) || 1),
      })),
    )
    .sort((a, b) => a.place - b.place)
    .map(({ batch }) => batch);
}

/** Neighbours stay together, since they warm up the same code. */
function splitSuite(suite: Suite, allFiles: readonly string[], costs: Costs): readonly (readonly string[])[] {
  const files = allFiles.filter((file) => findSuite(file, costs) === suite);
  const alone = files.filter(needsOwnWorker);
  const batches: string[][] = [];
  for (const file of files.filter((one) => !alone.includes(one))) {
    const last = batches.at(-1);
    // The rules of tidy share the parsed sources.
    const fits = suite.name === 'tidy' || last?.every((other) => isOfTester(other) === isOfTester(file));
    if (last && fits && last.length < suite.batchSize && sumElapsed([...last, file], costs) <= MAX_BATCH_MS)
      last.push(file);
    else batches.push([file]);
  }
  return [...alone.map((file) => [file]), ...batches];
}

/** What a hook sets up, usually a cluster, would stay up for the whole batch. The launcher would show others' programs. */
export function needsOwnWorker(file: string): boolean {
  return /test\.before\(|getLauncher\(/.test(readFileSync(file, 'utf8'));
}

function isOfTester(file: string): boolean {
  return file.startsWith('test/tester/');
}

function sumElapsed(files: readonly string[], costs: Costs): number {
  return files.reduce((sum, file) => sum + (costs.get(file)?.elapsed ?? 0), 0);
}
