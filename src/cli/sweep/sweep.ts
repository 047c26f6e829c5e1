import { closeSync, existsSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { EXIT, EXIT_BY_VERDICT, type ExitStatus } from '../../base/os/exit-status.ts';
import { describeSystemError, isSystemError } from '../../base/os/system-error.ts';
import { badInput, badUsage } from '../../base/os/user-error.ts';
import { findTestcases } from '../../runner/open/find.ts';
import { loadTestcase } from '../../runner/open/load.ts';
import { CLASSIC_EXTENSIONS, FOLDER_SCAN_EXTENSIONS } from '../../runner/open/parse/testcase.ts';
import { formatExplainHint } from '../../runner/open/run-command.ts';
import type { Testcase } from '../../runner/open/testcase.ts';
import { formatJUnit } from '../../runner/report/junit.ts';
import { formatSweepJson, type SweepReport } from '../../runner/report/sweep-result.ts';
import { formatSweep } from '../../runner/report/terminal/sweep.ts';
import type { Executor } from '../../runner/sweep/backlog.ts';
import type { JournalHeader, StoredJournal } from '../../runner/sweep/journal.ts';
import type { Broker } from '../../runner/sweep/queue/broker.ts';
import {
  createQueueExecutor,
  createQueueName,
  drainAndDeleteQueue,
  readQueueName,
} from '../../runner/sweep/queue/executor.ts';
import {
  createHeader,
  openJournal,
  readJournalToResume,
  requireNoInterruptedSweep,
  summaryPath,
} from '../../runner/sweep/resume.ts';
import type { ShrinkPolicy } from '../../runner/sweep/shrink-failures.ts';
import { type SweepOutcome, sweepAndShrink } from '../../runner/sweep/sweep-and-shrink.ts';
import { formatSweepName } from '../../runner/sweep/sweep-name.ts';
import { listSettingRemarks } from '../../sim/scenario/setting-remarks.ts';
import { err, out } from '../output.ts';
import { choosePaint } from '../paint.ts';
import { formatResumeCommand, formatWorkerCommand, type SweepDefaults, type SweepFlags } from './flags.ts';
import { ProgressPrinter } from './progress.ts';
import { connectToRedis } from './redis.ts';
import { createSweepReport } from './report.ts';

const MAX_SHRUNK_GROUPS = 20;

/**
 * Implements the `sweep` command: runs testcases under many seeds, in local worker processes or on other
 * machines through a Redis queue. Results are appended to a journal as they arrive, so that `--resume` can
 * continue later.
 */
export async function sweepTestcases(flags: SweepFlags, defaults: SweepDefaults): Promise<ExitStatus> {
  const paint = await choosePaint(flags.color);
  const prepared = await prepareSweep(flags);
  const { testcases, folder } = prepared;
  for (const { name, seed, build } of testcases)
    for (const remark of listSettingRemarks(build(seed))) err.line(`${name}: ${remark}`);
  const progress = new ProgressPrinter(flags.timeLimitMs);
  const { summary, shrunk } = await withIoErrorMessage(folder, () => runSweep(flags, prepared, progress));

  const report = createSweepReport(summary, testcases);
  // These include the files left by an earlier sweep.
  const shrunkPaths = shrunk.map(({ outputPath }) => outputPath).filter((path) => existsSync(path));
  const hints = { folder, resumeCommand: formatResumeCommand(flags, defaults), shrunkPaths };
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
  const { paths, loss, junit, queueUrl } = flags;
  const files = findTestcases(paths, loss === undefined ? FOLDER_SCAN_EXTENSIONS : CLASSIC_EXTENSIONS);
  const testcases = files.map((file) => loadTestcase(file, loss));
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

/**
 * Runs until all seeds are done, time is up, or Ctrl-C is pressed, then writes the reports and shrinks. A second
 * Ctrl-C, or one while shrinking, kills the process.
 */
async function runSweep(
  flags: SweepFlags,
  prepared: PreparedSweep,
  progress: ProgressPrinter,
): Promise<SweepOutcome> {
  const { testcases, header, resumedJournal, folder, broker } = prepared;
  const abortController = new AbortController();
  const abort = (): void => abortController.abort();
  // What only the runs need is released before shrinking starts, or after an error; each of them once.
  const cleanups = [() => progress.end(), () => broker?.close()];
  const release = (): void => {
    for (const cleanUp of cleanups.splice(0)) cleanUp();
  };
  try {
    // Read this before the journal gets a new header, which names a new queue.
    const previousQueue = readQueueName(folder);
    const journal = openJournal(folder, header, resumedJournal);
    process.once('SIGINT', abort).once('SIGTERM', abort);
    cleanups.push(
      () => process.off('SIGINT', abort).off('SIGTERM', abort),
      () => journal.close(),
    );
    const previous =
      broker !== undefined && previousQueue !== undefined
        ? await drainAndDeleteQueue(broker, previousQueue, journal, resumedJournal)
        : resumedJournal;
    return await sweepAndShrink({
      testcases,
      seeds: header.seeds,
      journal,
      timeLimitMs: flags.timeLimitMs,
      resumedJournal: previous,
      target:
        broker === undefined
          ? { kind: 'workers', workers: flags.workers, runTimeoutMs: flags.runTimeoutMs }
          : { kind: 'queue', executor: startQueueExecutor(flags, header, broker, progress) },
      signal: abortController.signal,
      onProgress: (state) => progress.update(state),
      onSwept: async (summary) => {
        release();
        const report = createSweepReport(summary, testcases);
        await writeReports(report, folder, flags.junit, progress.throughput.elapsedMs);
        if (flags.shrink && summary.ended !== 'stopped') printMissedPoints(report, testcases);
      },
      shrinking: flags.shrink ? createShrinkPolicy(folder, flags) : undefined,
    });
  } finally {
    release();
  }
}

async function writeReports(
  report: SweepReport,
  folder: string,
  junit: string | undefined,
  elapsedMs: number,
): Promise<void> {
  const write = (path: string, text: string) => withIoErrorMessage(path, () => writeFileSync(path, text));
  await write(summaryPath(folder), formatSweepJson(report));
  if (junit !== undefined) await write(junit, formatJUnit(report, elapsedMs));
}

/** `--shrink` writes a minimal testcase for each group of similar failures to `shrunk/` in the sweep's folder. */
function createShrinkPolicy(folder: string, { workers, runTimeoutMs }: SweepFlags): ShrinkPolicy {
  return {
    select: (failures) => failures.slice(0, MAX_SHRUNK_GROUPS),
    pathFor: ({ testcase: { name }, seed, checker }) =>
      join(folder, 'shrunk', `${name.replaceAll('/', '-')}-${seed}-${checker}.yaml`),
    writesFiles: true,
    timeBudgetMs: runTimeoutMs,
    workers: { count: workers, timeoutMs: runTimeoutMs },
  };
}

/** Classic testcases fail by missing points, which cannot be shrunk. Points to `explain` instead. */
function printMissedPoints({ testcases }: SweepReport, loaded: readonly Testcase[]): void {
  for (const [index, { groups }] of testcases.entries()) {
    const testcase = loaded[index];
    const brokenGroup = groups.find(({ kind }) => kind === 'broken');
    if (brokenGroup === undefined || testcase?.kind !== 'classic') continue;
    const [seed = 0] = brokenGroup.seeds;
    err.line(`${testcase.name}: missed points cannot be shrunk; ${formatExplainHint(testcase, seed)}`);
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
  return createQueueExecutor(broker, header, { name: formatSweepName(flags.paths), runTimeoutMs }, (count) =>
    progress.updateWorkers(count),
  );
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
