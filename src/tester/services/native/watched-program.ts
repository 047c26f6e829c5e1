import {
  closeSync,
  constants,
  fstatSync,
  ftruncateSync,
  openSync,
  readFileSync,
  readSync,
  rmSync,
  statSync,
  writeSync,
} from 'node:fs';
import { join } from 'node:path';
import { StringDecoder } from 'node:string_decoder';
import { attempt } from '../../../base/lib/attempt.ts';
import { sleepSync } from '../../../base/os/wait-for-pipe.ts';
import { quoteWord } from '../../../systems/process/command-words.ts';
import { getLauncher, type Launcher } from '../../../systems/process/launcher.ts';
import { formatSignal } from '../../../systems/process/signal-names.ts';
import type { ProgramStep, SteppedProgram } from '../../maelstrom/stepped-program.ts';
import { withoutNodeTimer } from './node-timer.ts';
import { ProcessWatch, waitsForTime } from './process-watch.ts';
import type { ProgramPlan } from './program-plan.ts';

/** The first step gets a longer timeout, since some languages compile the program at startup. */
const FIRST_STEP_TIMEOUT_FACTOR = 3;
/** How many times to poll before sleeping between polls. Most steps take only microseconds. */
const POLLS_WITHOUT_PAUSE = 20;
/** Within a long step, every nth poll also checks whether the program is in a timed wait. */
const POLLS_PER_TIMED_WAIT_CHECK = 10;
const MIN_PAUSE_MS = 0.05;
const MAX_PAUSE_MS = 2;
const PAUSE_GROWTH_FACTOR = 1.2;
const MAX_PID_LINE_BYTES = 32;
/** The output file is truncated once this many bytes have been read from it. */
const TRUNCATE_AFTER_BYTES = 4 * 1024 * 1024;

/**
 * The first n steps end with a check for a timed wait, and after that every nth step. The check costs as much
 * as a short step, and most programs set their timers at startup.
 */
const STEPS_PER_TIMED_WAIT_CHECK = 50;
/** Only the tracer can put timers on virtual time. */
const TIMED_WAIT_MESSAGE =
  'it waits for a time (a timer, a sleep or a timeout), and there is no tracer here that gives it that of the simulation';

const readBuffer = Buffer.alloc(1024 * 1024);
/** Used to give each output file a unique name. */
let programCount = 0;

/**
 * The fallback for machines without the tracer: a program that runs freely, with the real clock and real
 * randomness. A step ends when `/proc` shows that all of its threads are blocked.
 */
export class WatchedProgram implements SteppedProgram {
  readonly #plan: ProgramPlan;
  readonly #launcher: Launcher = getLauncher();
  readonly #inputPath: string;
  readonly #outputPath: string;
  readonly #inputFd: number;
  /** A regular file rather than a pipe, so that neither writes nor reads block. */
  readonly #outputFd: number;
  #watch: ProcessWatch | undefined;
  /** The process id; undefined until it has started. */
  #pid: number | undefined;
  /** Input that has not been written yet. Bytes, because the pipe may fill up in the middle of a character. */
  #pendingInput: Buffer[] = [];
  /** Holds back a character that is split between two reads. */
  readonly #outputDecoder = new StringDecoder();
  #readOffset = 0;
  /** Output that has been read but not returned. Between steps, only what follows the last line break. */
  #unsplitOutput = '';
  #endReason: string | undefined;
  #isClosed = false;
  #stepCount = 0;
  /** If set, the remaining output is not read, since it may not fit into memory. */
  #wasKilledForLimit = false;
  /** Whether `startStep` has already written input of the coming step. */
  #hasWrittenInStartStep = false;

  constructor(plan: ProgramPlan) {
    this.#plan = plan;
    programCount += 1;
    this.#inputPath = this.#launcher.takePipe();
    this.#outputPath = join(this.#launcher.folder, `output${programCount}`);
    // Opening a named pipe only for writing would fail until the program has opened its end.
    this.#inputFd = openSync(this.#inputPath, constants.O_RDWR | constants.O_NONBLOCK);
    this.#outputFd = openSync(this.#outputPath, 'w+');
    this.#launcher.run(this.#buildStartScript());
  }

  /** Queues a line for standard input. */
  write(line: string): void {
    this.#pendingInput.push(Buffer.from(`${line}\n`));
  }

  /** Sends the queued input without waiting, so that programs can work in parallel. */
  startStep(): void {
    this.#hasWrittenInStartStep = this.#writeInput();
  }

  /** Sends the queued input, waits until the program blocks, and returns its output. */
  run(): ProgramStep {
    if (this.#endReason === undefined) this.#endReason = this.#runStep();
    const lines = this.#readLines();
    return this.#endReason === undefined
      ? { lines, wakeAt: undefined }
      : { lines, wakeAt: undefined, ended: this.#endReason };
  }

  kill(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#endReason ??= 'killed';
    const pid = this.#waitForStart(Date.now() + this.#plan.limits.stepMs);
    if (pid !== undefined) {
      killProcessGroup(pid);
      // `forget` is defined in the launcher's shell, and reaps the process.
      this.#launcher.run(`forget ${pid}`);
    }
    this.#watch?.close();
    closeSync(this.#inputFd);
    closeSync(this.#outputFd);
    for (const path of [this.#inputPath, this.#outputPath]) rmSync(path, { force: true });
  }

  /** Builds the shell command that starts the program. It first prints its pid, which `exec` keeps. */
  #buildStartScript(): string {
    const { command, args, folder, environment, errorFile } = withoutNodeTimer(this.#plan);
    const variables = Object.entries(environment).map(([name, value]) => quoteWord(`${name}=${value}`));
    const commandLine = [command, ...args].map(quoteWord).join(' ');
    const start = `cd ${quoteWord(folder)} && echo $$ && exec env -i ${variables.join(' ')} ${commandLine}`;
    const redirections = `<${quoteWord(this.#inputPath)} >>${quoteWord(this.#outputPath)} 2>>${quoteWord(errorFile)}`;
    // Adding the pid to `programs` lets the launcher kill it on exit.
    return `setsid /bin/sh -c ${quoteWord(start)} ${redirections} & programs="$programs$! "`;
  }

  /** Feeds the pending input and waits until the program blocks. Returns how it ended, if it has. */
  #runStep(): string | undefined {
    const isFirst = this.#pid === undefined;
    const timeoutMs = this.#plan.limits.stepMs * (isFirst ? FIRST_STEP_TIMEOUT_FACTOR : 1);
    const deadline = Date.now() + timeoutMs;
    const pid = this.#waitForStart(deadline);
    if (pid === undefined) return 'it did not start in time';
    this.#watch ??= new ProcessWatch(pid);
    for (;;) {
      const hasWritten = this.#hasWrittenInStartStep || this.#writeInput();
      this.#hasWrittenInStartStep = false;
      const endReason = this.#waitForEndOfStep(this.#watch, pid, deadline);
      if (endReason !== undefined) return endReason;
      // Input that did not fit into the pipe needs another round, unless the program has stopped reading.
      if (this.#pendingInput.length === 0 || !hasWritten) return this.#checkForTimedWait(pid);
    }
  }

  /** Kills a program that is in a timed wait, since it would follow the real clock. */
  #checkForTimedWait(pid: number): string | undefined {
    this.#stepCount += 1;
    if (this.#stepCount > STEPS_PER_TIMED_WAIT_CHECK && this.#stepCount % STEPS_PER_TIMED_WAIT_CHECK !== 0)
      return undefined;
    return waitsForTime(pid) ? this.#killForLimit(pid, TIMED_WAIT_MESSAGE) : undefined;
  }

  /** Waits for the program to print its pid. Returns the pid, or undefined after the deadline. */
  #waitForStart(deadline: number): number | undefined {
    for (let pauseMs = MIN_PAUSE_MS; this.#pid === undefined; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
      const byteCount = readSync(this.#outputFd, readBuffer, 0, MAX_PID_LINE_BYTES, 0);
      const text = readBuffer.toString('latin1', 0, byteCount);
      const lineEnd = text.indexOf('\n');
      if (lineEnd !== -1) {
        this.#pid = Number(text.slice(0, lineEnd));
        this.#readOffset = lineEnd + 1;
      } else if (Date.now() > deadline) return undefined;
      else sleepSync(pauseMs);
    }
    return this.#pid;
  }

  /** Writes as much pending input as fits into the pipe. Returns whether anything was written. */
  #writeInput(): boolean {
    if (this.#pendingInput.length === 0) return false;
    const bytes = Buffer.concat(this.#pendingInput);
    let written = 0;
    try {
      while (written < bytes.length) written += writeSync(this.#inputFd, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    this.#pendingInput = written === bytes.length ? [] : [bytes.subarray(written)];
    return written > 0;
  }

  /** Polls with backoff until the program blocks. Returns how it ended, or undefined if it is alive. */
  #waitForEndOfStep(watch: ProcessWatch, pid: number, deadline: number): string | undefined {
    let pauseMs = MIN_PAUSE_MS;
    for (let pollCount = 1; ; pollCount += 1) {
      if (watch.hasEnded()) return describeExit(pid);
      if (watch.isWaiting()) return undefined;
      if (pollCount <= POLLS_WITHOUT_PAUSE) continue;
      const exceededLimit = this.#findExceededLimit(watch);
      if (exceededLimit !== undefined) return this.#killForLimit(pid, exceededLimit);
      // A program that sleeps for short times in a loop may never be seen waiting.
      if (pollCount % POLLS_PER_TIMED_WAIT_CHECK === 0 && waitsForTime(pid))
        return this.#killForLimit(pid, TIMED_WAIT_MESSAGE);
      if (Date.now() > deadline)
        return this.#killForLimit(
          pid,
          `it went on for ${this.#plan.limits.stepMs / 1000} seconds without waiting for input`,
        );
      sleepSync(pauseMs);
      pauseMs = Math.min(PAUSE_GROWTH_FACTOR * pauseMs, MAX_PAUSE_MS);
    }
  }

  /** Kills the program and returns `reason`. */
  #killForLimit(pid: number, reason: string): string {
    killProcessGroup(pid);
    this.#wasKilledForLimit = true;
    return reason;
  }

  /** Returns a description of the limit that the program exceeds, if any. */
  #findExceededLimit(watch: ProcessWatch): string | undefined {
    const { memoryBytes, outputBytes } = this.#plan.limits;
    const usedBytes = watch.processIds().reduce((sum, id) => sum + readResidentBytes(id), 0);
    if (usedBytes > memoryBytes) return `more than ${formatMebibytes(memoryBytes)} of memory`;
    const unreadBytes = fstatSync(this.#outputFd).size - this.#readOffset;
    const errorBytes = statSync(this.#plan.errorFile, { throwIfNoEntry: false })?.size ?? 0;
    return unreadBytes > outputBytes || errorBytes > outputBytes
      ? `more than ${formatMebibytes(outputBytes)} of output`
      : undefined;
  }

  #readLines(): readonly string[] {
    if (this.#isClosed || this.#wasKilledForLimit) return [];
    for (;;) {
      const byteCount = readSync(this.#outputFd, readBuffer, 0, readBuffer.length, this.#readOffset);
      if (byteCount === 0) break;
      this.#readOffset += byteCount;
      this.#unsplitOutput += this.#outputDecoder.write(readBuffer.subarray(0, byteCount));
      if (byteCount < readBuffer.length) break;
    }
    if (this.#readOffset > TRUNCATE_AFTER_BYTES) {
      // The program appends, so it continues at the new end of the file.
      ftruncateSync(this.#outputFd);
      this.#readOffset = 0;
    }
    if (!this.#unsplitOutput.includes('\n')) return [];
    const lines = this.#unsplitOutput.split('\n');
    this.#unsplitOutput = lines.pop() ?? '';
    // A blank line carries no message.
    return lines.filter((line) => line.trim() !== '');
  }
}

function killProcessGroup(pid: number): void {
  // All of its processes may have ended.
  attempt(() => process.kill(-pid, 'SIGKILL'));
}

/** Source: proc_pid_status(5), whose unit is the same for every size of pages. Returns 0 if the process is gone. */
function readResidentBytes(pid: number): number {
  const status = attempt(() => readFileSync(`/proc/${pid}/status`, 'latin1')) ?? '';
  return 1024 * Number(/^VmRSS:\s*(\d+) kB$/m.exec(status)?.[1] ?? 0);
}

function formatMebibytes(bytes: number): string {
  return `${Math.round(bytes / 1024 / 1024)} MiB`;
}

/** Reads the exit status of a zombie process. Source: field 52 of proc_pid_stat(5), in the format of wait(2). */
function describeExit(pid: number): string {
  const fields = attempt(() => readFileSync(`/proc/${pid}/stat`, 'latin1').trim().split(' '));
  if (fields === undefined) return 'it is gone';
  const status = Number(fields.at(-1));
  const signal = status & 0x7f;
  return signal === 0 ? `exit status ${status >> 8}` : formatSignal(signal);
}
