/** Implements the library's `race`. */

import { availableParallelism } from 'node:os';
import { openScenario, type ScenarioSource } from '../../api/open.ts';
import { rejectUnknownOptions, requireInteger, resolveFolder } from '../../api/options.ts';
import { MAX_SEED } from '../../base/lib/random.ts';
import { throwMasked } from '../../base/os/secrets.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { PLAIN } from '../../runner/report/terminal/paint.ts';
import { AcceptedKeys } from '../../runner/search/accepted/accepted-keys.ts';
import { TESTER_LOADER } from '../load.ts';
import { DEFAULT_BUDGET_MS, type RaceResult } from '../race/find-races.ts';
import { searchRaces } from '../race/race-search.ts';
import { formatRaceFinding, formatRaceSummary, isFailing } from '../race/report/race.ts';
import { MAX_ALIKE } from '../race/search/plan.ts';
import type { RaceDepth } from '../race/strategies/strategy.ts';

export interface RaceOptions {
  /** Default: the scenario's seed, or 1. */
  readonly seed?: number | undefined;
  /** Base folder for relative paths, as in `run`. */
  readonly folder?: string | URL | undefined;
  /** Number of processes. Default: one per core. */
  readonly workers?: number | undefined;
  /** How much is tried, as with `--quick` and `--thorough`. */
  readonly depth?: RaceDepth | undefined;
  /** The search ends after this time. Default: ten minutes. */
  readonly timeMs?: number | undefined;
  /** The keys of known findings, which do not fail the search. */
  readonly accepted?: readonly string[] | undefined;
  /** Folder in whose `race/` the pages and scenarios of findings are written. Default: no files. */
  readonly out?: string | undefined;
}

export interface RaceSummary extends RaceResult {
  /** Whether the search was complete, and found nothing but mild and accepted findings. */
  readonly passed: boolean;
  /** The path of the page that lists the findings, if `out` was given. */
  readonly report?: string;
  /** Returns what the command `race` prints. */
  explain(): string;
}

const KNOWN_OPTIONS: Readonly<Record<keyof RaceOptions, true>> = {
  seed: true,
  folder: true,
  workers: true,
  depth: true,
  timeMs: true,
  accepted: true,
  out: true,
};
const MAX_WORKERS = 1024;

/**
 * Finds races and crash bugs in the application of a scenario, from the requests of its clients.
 *
 * @example
 * const result = await race('orrery.yaml');
 * assert.ok(result.passed, result.explain());
 */
export function race(source: ScenarioSource, options: RaceOptions = {}): Promise<RaceSummary> {
  return raceScenario(source, options).catch(throwMasked);
}

async function raceScenario(source: ScenarioSource, options: RaceOptions): Promise<RaceSummary> {
  rejectUnknownOptions(options, KNOWN_OPTIONS);
  const { testcase } = openScenario(source, resolveFolder(options), TESTER_LOADER);
  const { seed = testcase.seed, workers = availableParallelism(), timeMs = DEFAULT_BUDGET_MS } = options;
  requireInteger('seed', seed, 0, MAX_SEED);
  requireInteger('workers', workers, 1, MAX_WORKERS);
  requireInteger('timeMs', timeMs, 1, Number.MAX_SAFE_INTEGER);
  const { depth = 'default' } = options;
  if (!Object.hasOwn(MAX_ALIKE, depth))
    throw badUsage(`depth is ${JSON.stringify(depth)}; allowed: ${Object.keys(MAX_ALIKE).join(', ')}`);
  const commands = new Map<string, readonly string[]>();
  const { result, indexPath } = await searchRaces(testcase, seed, {
    workers,
    depth,
    timeLimitMs: timeMs,
    getAccepted: () => new AcceptedKeys(options.accepted),
    outFolder: options.out,
    onSaved: ({ key }, command) => commands.set(key, [`  reproduce  ${command}`]),
  });
  const explain = (): string =>
    [
      ...result.findings
        .filter(isFailing)
        .flatMap((finding) => [
          ...formatRaceFinding(finding, PLAIN),
          ...(commands.get(finding.key) ?? []),
          '',
        ]),
      ...formatRaceSummary(result, PLAIN),
    ].join('\n');
  return {
    ...result,
    passed: result.verdict === 'passed',
    ...(indexPath !== undefined && { report: indexPath }),
    explain,
  };
}
