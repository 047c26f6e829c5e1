/** Implements the library's `sweep`: runs one scenario under many seeds. */

import { availableParallelism } from 'node:os';
import { must } from '../base/lib/assert.ts';
import { MAX_DURATION_MS, parseDuration } from '../base/os/parse-number.ts';
import { sweepAndShrink } from '../runner/drive/sweep-and-shrink.ts';
import type { Loader } from '../runner/open/load.ts';
import { withoutDefaults } from '../runner/open/parse/format-scenario.ts';
import { simulate } from '../runner/run/simulate.ts';
import { measureBaselines } from '../runner/search/pool/measure-baselines.ts';
import { defaultSeeds, MAX_WORKERS } from '../runner/search/sweep/bounds.ts';
import { formatRepeatWarning } from '../runner/search/sweep/summary.ts';
import { CustomProtocolError } from '../systems/sandbox/custom-protocol-error.ts';
import { checkDeterministic } from './in-process-protocol.ts';
import { type OpenedScenario, openScenario, type ScenarioSource } from './open.ts';
import { parseSeeds, rejectUnknownOptions, requireInteger, resolveFolder } from './options.ts';
import { SweepError, type SweepSummary } from './sweep-error.ts';
import { createShrinkPolicy, describeFailures } from './sweep-failures.ts';

export interface SweepOptions {
  /** A number of seeds starting at 1, or `[first, last]`. Default: 1000, or with `time` as many as fit. */
  readonly seeds?: number | readonly [first: number, last: number] | undefined;
  /** Number of worker processes. Default: one per core. */
  readonly workers?: number | undefined;
  /** Time limit for the whole sweep (for one run, see `timeout`): milliseconds, or a string such as `10m`. */
  readonly time?: number | string | undefined;
  /** Time limit for each single run, in milliseconds. A slower run counts as failed. Default: one minute. */
  readonly timeout?: number | undefined;
  /** Base folder for relative paths, as in `run`. */
  readonly folder?: string | URL | undefined;
  /** Aborts the sweep, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Called periodically while the sweep runs. */
  readonly onProgress?: ((progress: SweepProgress) => void) | undefined;
}

export interface SweepProgress {
  /** Number of finished runs. */
  readonly done: number;
  /** Total number of runs, finished or not. */
  readonly wanted: number;
  /** Number of runs that did not pass. */
  readonly failed: number;
}

const DEFAULT_RUN_TIMEOUT_MS = 60_000;
const KNOWN_OPTIONS: Readonly<Record<keyof SweepOptions, true>> = {
  seeds: true,
  workers: true,
  time: true,
  timeout: true,
  signal: true,
  onProgress: true,
  folder: true,
};

/** @throws SweepError if a run did not pass, a check had nothing to judge, or no run finished in time */
export async function sweepScenario(
  source: ScenarioSource,
  options: SweepOptions,
  loader: Loader,
): Promise<SweepSummary> {
  const {
    signal,
    onProgress = () => {},
    workers = availableParallelism(),
    timeout = DEFAULT_RUN_TIMEOUT_MS,
  } = options;
  rejectUnknownOptions(options, KNOWN_OPTIONS);
  signal?.throwIfAborted();
  requireInteger('workers', workers, 1, MAX_WORKERS);
  requireInteger('timeout', timeout, 1, MAX_DURATION_MS);
  const timeLimitMs = parseTimeLimit(options);
  const seeds = parseSeeds(options.seeds) ?? defaultSeeds(timeLimitMs);
  const opened = openScenario(source, resolveFolder(options), loader);
  const { testcase, inProcessProtocol } = opened;
  if (inProcessProtocol !== undefined) requireDeterministic(opened, seeds.from);
  const predecessor = await measureBaselines([testcase], { stderr: 'ignore', signal });

  const { summary: swept, shrunk } = await sweepAndShrink({
    testcases: [testcase],
    seeds,
    timeLimitMs,
    target:
      inProcessProtocol === undefined
        ? { kind: 'workers', size: workers, timeoutMs: timeout, stderr: 'ignore', predecessor }
        : { kind: 'in-process' },
    signal: signal ?? new AbortController().signal,
    // The library's sweeps cannot be resumed, so they keep no journal.
    journal: { add: () => {} },
    resumedJournal: undefined,
    onProgress: ({ done, planned, failed }) => onProgress({ done, wanted: planned, failed }),
    report: () => signal?.throwIfAborted(),
    shrinking: createShrinkPolicy(opened, signal),
  });

  const testcaseSummary = must(swept.testcases[0], 'summary');
  const { title } = testcase.build(seeds.from);
  const { runs, held, digest, unrepeatable } = testcaseSummary;
  if (unrepeatable !== undefined) process.emitWarning(`${title}: ${formatRepeatWarning(unrepeatable)}`);
  // An aborted sweep has already thrown.
  const ended = swept.ended === 'time' ? 'time' : 'finished';
  const summary: SweepSummary = { title, runs, failed: runs - held, ended, digest };
  const failures = await describeFailures(opened, testcaseSummary, shrunk);
  signal?.throwIfAborted();
  if (failures.length > 0 || runs === 0)
    throw new SweepError(summary, failures, (text) => withoutDefaults(text, loader.extension));
  return summary;
}

/** Throws a `UserError` for a nondeterministic protocol, before the sweep starts. */
function requireDeterministic({ testcase }: OpenedScenario, seed: number): void {
  const scenario = testcase.build(seed);
  try {
    checkDeterministic(scenario, `${simulate(scenario).digest}`);
  } catch (error) {
    // A protocol error is an ordinary failure, which the sweep itself will report.
    if (!(error instanceof CustomProtocolError)) throw error;
  }
}

function parseTimeLimit({ time }: SweepOptions): number | undefined {
  return time === undefined
    ? undefined
    : parseDuration(typeof time === 'number' ? `${time}ms` : time, 'time');
}
