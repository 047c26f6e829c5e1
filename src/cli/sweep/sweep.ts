import { closeSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT, EXIT_BY_VERDICT, type ExitStatus } from '../../base/os/exit-status.ts';
import { makeFolder } from '../../base/os/make-folder.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import { findTestcases } from '../../runner/open/find.ts';
import { loadTestcase, type Testcase } from '../../runner/open/testcase.ts';
import { formatJUnit } from '../../runner/report/junit.ts';
import { formatSweepJson } from '../../runner/report/sweep-result.ts';
import { formatSweep } from '../../runner/report/terminal/sweep.ts';
import type { Executor } from '../../runner/sweep/backlog.ts';
import { Journal, type JournalHeader, type StoredJournal } from '../../runner/sweep/journal.ts';
import type { Broker } from '../../runner/sweep/queue/broker.ts';
import { type SweepSummary, sweep } from '../../runner/sweep/sweep.ts';
import { FOLDER_SCAN_EXTENSIONS } from '../../runner/open/parse/testcase.ts';
import { listSettingRemarks } from '../../sim/scenario/setting-remarks.ts';
import { err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { formatResumeCommand, formatSweepName, formatWorkerCommand, type SweepFlags } from './flags.ts';
import { ProgressPrinter } from './progress.ts';
import {
  createQueueExecutor,
  createQueueName,
  drainAndDeleteQueue,
  readQueueName,
} from './queue-executor.ts';
import { connectToRedis } from './redis.ts';
import { createSweepReport } from './report.ts';
import { createHeader, readJournalToResume, requireNoInterruptedSweep, summaryPath } from './resume.ts';
import { shrinkFailures } from './shrink-failures.ts';
import { createLocalExecutor } from './spawn-worker.ts';

/**
 * Implements the `sweep` command: runs testcases under many seeds, in local worker processes or on other
 * machines through a Redis queue. Results are appended to a journal as they arrive, so that `--resume` can
 * continue later.
 */
export async function sweepTestcases(flags: SweepFlags): Promise<ExitStatus> {
  const paint = await choosePaint(flags.color);
  const prepared = await prepareSweep(flags);
  const { testcases, folder, broker } = prepared;
  for (const { name, seed, build } of testcases)
    for (const remark of listSettingRemarks(build(seed))) err.line(`${name}: ${remark}`);
  const progress = new ProgressPrinter(flags.timeLimitMs);
  const summary = await withIoErrorMessage(folder, () => runSweep(flags, prepared, progress)).finally(() => {
    progress.end();
    broker?.close();
  });

  const report = createSweepReport(summary, testcases);
  const write = (path: string, text: string) => withIoErrorMessage(path, () => writeFileSync(path, text));
  await write(summaryPath(folder), formatSweepJson(report));
  if (flags.junit !== undefined) await write(flags.junit, formatJUnit(report, progress.throughput.elapsedMs));
  const shouldShrink = flags.shrink && summary.ended !== 'stopped';
  const shrunkPaths = shouldShrink
    ? await withIoErrorMessage(folder, () => shrinkFailures(report, testcases, folder, flags))
    : [];

  const hints = { folder, resumeCommand: formatResumeCommand(flags), shrunkPaths };
  if (flags.json) out.write(formatSweepJson(report));
  else out.lines(formatSweep(report, progress.throughput, hints, paint));
  return report.verdict === 'crashed' ? EXIT.internalError : EXIT_BY_VERDICT[report.verdict];
}

interface PreparedSweep {
  readonly testcases: readonly Testcase[];
  readonly header: JournalHeader;
  readonly resumedJournal: StoredJournal | undefined;
  readonly folder: string;
  readonly broker: Broker | undefined;
}

/** Loads the testcases and connects to Redis, so that anything unusable fails before the first run. */
async function prepareSweep(flags: SweepFlags): Promise<PreparedSweep> {
  const { paths, junit, queueUrl } = flags;
  const testcases = findTestcases(paths, FOLDER_SCAN_EXTENSIONS).map(loadTestcase);
  const folder = join(flags.outFolder, 'sweep', formatSweepName(paths));
  const resumedJournal = flags.resume ? readJournalToResume(folder) : undefined;
  // The code of a custom protocol is not sent to other machines.
  const customTestcase = testcases.find(({ source }) => source.program !== undefined);
  if (queueUrl !== undefined && customTestcase !== undefined)
    throw badUsage(
      `${customTestcase.file} has a custom protocol, which cannot run on other machines; sweep it without --queue`,
    );
  const localHeader = createHeader(flags, testcases, resumedJournal);
  if (resumedJournal === undefined)
    await withIoErrorMessage(folder, () => requireNoInterruptedSweep(folder, localHeader));
  const header = queueUrl === undefined ? localHeader : { ...localHeader, queue: createQueueName() };
  const broker = queueUrl === undefined ? undefined : await connectToRedis(queueUrl);
  // Check that the JUnit file is writable. Mode 'a' keeps its content.
  if (junit !== undefined) await withIoErrorMessage(junit, () => closeSync(openSync(junit, 'a')));
  return { testcases, header, resumedJournal, folder, broker };
}

/** Runs until all seeds are done, time is up, or Ctrl-C is pressed. A second Ctrl-C kills the process. */
async function runSweep(
  flags: SweepFlags,
  prepared: PreparedSweep,
  progress: ProgressPrinter,
): Promise<SweepSummary> {
  const { testcases, header, resumedJournal, folder, broker } = prepared;
  const abortController = new AbortController();
  const abort = (): void => abortController.abort();
  makeFolder(folder);
  // Read this before the journal gets a new header, which names a new queue.
  const previousQueue = readQueueName(folder);
  // A summary marks the sweep as ended, so remove the one from an earlier sweep.
  rmSync(summaryPath(folder), { force: true });
  const journal =
    resumedJournal === undefined
      ? Journal.create(folder, header)
      : Journal.resume(folder, resumedJournal, header);
  process.once('SIGINT', abort);
  process.once('SIGTERM', abort);
  try {
    const previous =
      broker !== undefined && previousQueue !== undefined
        ? await drainAndDeleteQueue(broker, previousQueue, journal, resumedJournal)
        : resumedJournal;
    return await sweep({
      testcaseCount: testcases.length,
      seeds: header.seeds,
      journal,
      timeLimitMs: flags.timeLimitMs,
      resumedJournal: previous,
      // With a queue, the real count is only known once workers connect.
      workerCount: broker === undefined ? flags.workers : 1,
      executor:
        broker === undefined
          ? createLocalExecutor(testcases, flags)
          : startQueueExecutor(flags, header, broker, progress),
      signal: abortController.signal,
      onProgress: (state) => progress.update(state),
    });
  } finally {
    journal.close();
    process.off('SIGINT', abort);
    process.off('SIGTERM', abort);
  }
}

/** Prints the command that starts a worker, and returns an executor that submits batches to the queue. */
function startQueueExecutor(
  flags: SweepFlags,
  header: JournalHeader,
  broker: Broker,
  progress: ProgressPrinter,
): Executor {
  err.line(`workers: ${formatWorkerCommand(flags)}`);
  const { runTimeoutMs } = flags;
  return createQueueExecutor(broker, header, { name: formatSweepName(flags.paths), runTimeoutMs }, progress);
}

/** Runs `action`, and converts file system and Redis errors to user errors that say what to change. */
async function withIoErrorMessage<T>(path: string, action: () => T): Promise<Awaited<T>> {
  try {
    return await action();
  } catch (error) {
    if (error instanceof Error && error.name === 'ReplyError')
      throw badInput(`Redis refused a command of the sweep: ${error.message}`);
    if (!isSystemError(error)) throw error;
    throw badInput(
      `${path}: cannot be written, ${describeSystemError(error)}; choose another path with --out or --junit`,
    );
  }
}
