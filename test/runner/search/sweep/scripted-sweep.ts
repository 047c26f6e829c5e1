import type { ChildProcess } from 'node:child_process';
import type { Executor } from '../../../../src/runner/search/sweep/backlog.ts';
import type { BatchResult } from '../../../../src/runner/search/sweep/batch.ts';
import { BatchFeeder, createBatchWorkers } from '../../../../src/runner/search/sweep/batch-feeder.ts';
import type { StoredJournal } from '../../../../src/runner/search/sweep/journal.ts';
import { countSeeds } from '../../../../src/runner/search/sweep/seed-range.ts';
import { type SweepSummary, sweep } from '../../../../src/runner/search/sweep/sweep.ts';
import { scriptedTestcase, spawnScriptedWorker, type WorkerScript } from './scripted-worker.ts';

export interface SweepOutcome {
  readonly summary: SweepSummary;
  /** In the order in which they were reported. */
  readonly results: readonly BatchResult[];
}

export interface ScriptedSweepOptions {
  readonly to?: number;
  readonly workers?: number;
  readonly runTimeoutMs?: number;
  readonly timeMs?: number;
  readonly past?: readonly BatchResult[];
  readonly stop?: AbortSignal;
  readonly spawn?: () => ChildProcess;
  /** A pool of scripted workers where it is left out. */
  readonly executor?: Executor;
  readonly onDone?: (done: number) => void;
}

/** Sweeps over scripted testcases, in real worker processes. */
export async function sweepScripted(
  scripts: readonly WorkerScript[],
  options: ScriptedSweepOptions = {},
): Promise<SweepOutcome> {
  const { to = 40, workers = 2, runTimeoutMs = 60_000, timeMs, past } = options;
  const results: BatchResult[] = [];
  const testcases = scripts.map((script) => scriptedTestcase(script));
  const seeds = { from: 1, to };
  const pool: Executor = (backlog, onResult) => {
    const { spawn = spawnScriptedWorker } = options;
    return new BatchFeeder(
      backlog,
      createBatchWorkers(testcases, { size: workers, spawn, timeoutMs: runTimeoutMs }),
      onResult,
    );
  };
  const summary = await sweep({
    testcaseCount: testcases.length,
    seeds,
    workerCount: workers,
    timeLimitMs: timeMs,
    executor: options.executor ?? pool,
    signal: options.stop ?? new AbortController().signal,
    journal: { add: (result) => void results.push(result) },
    resumedJournal: past === undefined ? undefined : journalOf(past),
    onProgress: ({ done }) => options.onDone?.(done),
  });
  return { summary, results };
}

function journalOf(results: readonly BatchResult[]): StoredJournal {
  const header = { journal: 1, program: '', testcases: [], seeds: { from: 1, to: 1 } } as const;
  return { header, results, validBytes: 0 };
}

/** The seeds of all results, ascending; a seed that is in two results comes twice. */
export function seedsOf(results: readonly BatchResult[]): readonly number[] {
  return results
    .flatMap((result) => Array.from({ length: countSeeds(result) }, (_, i) => result.from + i))
    .sort((a, b) => a - b);
}

export function upTo(last: number): readonly number[] {
  return Array.from({ length: last }, (_, i) => i + 1);
}
