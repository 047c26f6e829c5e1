/** The loop of a worker process, and the messages between it and its pool. */
import type { Batch, BatchResult, SeedOutcome } from './batch.ts';
import { BatchTally } from './batch.ts';
import { runInMacrotask } from './run-in-macrotask.ts';

/** A testcase as it is sent to workers: the text of its file when the sweep began. */
export interface TestcaseText {
  readonly file: string;
  readonly text: string;
  /** The bundled code of its custom protocol, if it has one. */
  readonly program?: string;
}

export type WorkerRequest =
  | { readonly kind: 'prepare'; readonly testcases: readonly TestcaseText[] }
  | ({ readonly kind: 'run' } & Batch);

/** A worker reports a batch in several parts, in order of seeds. */
export type WorkerReport =
  | { readonly kind: 'ready' }
  | { readonly kind: 'ran'; readonly result: BatchResult; readonly millis: number };

/** A worker's connection to its sweep. */
export interface WorkerChannel {
  readonly send: (report: WorkerReport) => void;
  readonly onRequest: (handle: (request: WorkerRequest) => void) => void;
}

/** Runs a testcase under one seed. @param testcase its index in the list of testcases */
export type RunSeed = (testcase: number, seed: number) => SeedOutcome;

/** Interval of the reports, and so the most work that is lost when a worker crashes. */
const REPORT_INTERVAL_MS = 250;

/** Runs the batches that a sweep requests, one at a time and in order. @param prepare parses the testcases */
export function serveRequests(
  channel: WorkerChannel,
  prepare: (testcases: readonly TestcaseText[]) => RunSeed,
): void {
  let run: RunSeed | undefined;
  channel.onRequest((request) => {
    if (request.kind === 'prepare') {
      run = prepare(request.testcases);
      channel.send({ kind: 'ready' });
      return;
    }
    if (run === undefined) throw new Error('a worker got a batch before its testcases');
    void runBatch(request, run, channel);
  });
}

/** Runs a batch seed by seed. It yields after each report, so that the worker notices when its sweep has ended. */
export async function runBatch(
  { testcase, from, to }: Batch,
  run: RunSeed,
  channel: Pick<WorkerChannel, 'send'>,
): Promise<void> {
  /** Runs seeds until it is time for a report. @returns the first seed that is left */
  const runUntilReport = (firstSeed: number): number => {
    const tally = new BatchTally(testcase, firstSeed);
    const startedAt = performance.now();
    for (let seed = firstSeed; ; seed += 1) {
      tally.add(run(testcase, seed));
      const millis = performance.now() - startedAt;
      if (seed < to && millis < REPORT_INTERVAL_MS) continue;
      channel.send({ kind: 'ran', result: tally.result(), millis });
      return seed + 1;
    }
  };
  let nextSeed = from;
  while (nextSeed <= to) {
    const firstSeed = nextSeed;
    nextSeed = await runInMacrotask(() => runUntilReport(firstSeed));
  }
}
