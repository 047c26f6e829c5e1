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
import type { ProgramPlan } from '../pace/program-plan.ts';
import type { ProgramStep, SteppedProgram } from '../scenario/stepped-program.ts';
import { quoteWord } from './command-words.ts';
import type { Launcher } from './launcher.ts';
import { getLauncher } from './launcher.ts';
import { ProcessWatch, waitsForTime } from './process-watch.ts';

/** The first step may take this many times as long as others, since some languages compile the program first. */
const START_FACTOR = 3;
/** The number of checks before the first pause, since most steps take only microseconds. */
const CHECKS_WITHOUT_PAUSE = 20;
/** After so many checks, again and again, it is checked whether the program waits with a timeout. */
const CHECKS_PER_TIMEOUT_CHECK = 10;
const MIN_PAUSE_MS = 0.05;
const MAX_PAUSE_MS = 2;
/** The output file is truncated after so many bytes have been read from it. */
const TRUNCATE_AFTER_BYTES = 4 * 1024 * 1024;

/**
 * The first so many steps are checked for a wait with a timeout, and later every so many steps one. Programs mostly set timers at their
 * start, and a check takes as long as a short step.
 */
const TIMEOUT_CHECK_STEPS = 50;
const WAITS_FOR_TIME =
  'it waits for a time (a timer, a sleep or a timeout), and there is no tracer here that gives it that of the simulation';

const chunk = Buffer.alloc(1024 * 1024);
/** The number of programs so far, for the names of their output files. */
let programCount = 0;

/**
 * A program that runs freely and is watched through `/proc`: a step ends when all of its threads wait. Its clock and its randomness are
 * those of the machine.
 */
export class WatchedProgram implements SteppedProgram {
  readonly #plan: ProgramPlan;
  readonly #launcher: Launcher = getLauncher();
  readonly #pipe: string;
  readonly #outputPath: string;
  readonly #input: number;
  /** A file instead of a pipe: a write to it never blocks, and neither does a read. */
  readonly #output: number;
  #watch: ProcessWatch | undefined;
  /** The process id; undefined until it has started. */
  #pid: number | undefined;
  /** Input that the pipe has not taken yet. */
  #pendingInput = '';
  /** The number of bytes that were read from the output file. */
  #readBytes = 0;
  /** The beginning of a line whose end was not read yet. */
  #partialLine = '';
  #ended: string | undefined;
  #isClosed = false;
  #steps = 0;
  /** Whether it was killed for exceeding a limit. Its last output is not read, since it may not fit into memory. */
  #isStopped = false;
  /** Whether `begin` has written input for the next `run`. */
  #hasBegun = false;

  constructor(plan: ProgramPlan) {
    this.#plan = plan;
    programCount += 1;
    this.#pipe = this.#launcher.takePipe();
    this.#outputPath = join(this.#launcher.folder, `output${programCount}`);
    this.#input = openSync(this.#pipe, constants.O_RDWR | constants.O_NONBLOCK);
    this.#output = openSync(this.#outputPath, 'w+');
    this.#launcher.run(this.#startScript());
  }

  write(line: string): void {
    this.#pendingInput += `${line}\n`;
  }

  begin(): void {
    this.#hasBegun = this.#writeInput();
  }

  run(): ProgramStep {
    if (this.#ended === undefined) this.#ended = this.#runStep();
    const lines = this.#readLines();
    return this.#ended === undefined
      ? { lines, wakeAt: undefined }
      : { lines, wakeAt: undefined, ended: this.#ended };
  }

  kill(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#ended ??= 'killed';
    const pid = this.#waitForStart(Date.now() + this.#plan.limits.stepMs);
    if (pid !== undefined) {
      endSession(pid);
      this.#launcher.run(`forget ${pid}`);
    }
    this.#watch?.close();
    closeSync(this.#input);
    closeSync(this.#output);
    for (const path of [this.#pipe, this.#outputPath]) rmSync(path, { force: true });
  }

  /** The script prints the process id as the first line of output. `exec` keeps that id for the program. */
  #startScript(): string {
    const { command, args, folder, environment, errorFile } = this.#plan;
    const variables = Object.entries(environment).map(([name, value]) => quoteWord(`${name}=${value}`));
    const words = [command, ...args].map(quoteWord).join(' ');
    const start = `cd ${quoteWord(folder)} && echo $$ && exec env -i ${variables.join(' ')} ${words}`;
    const files = `<${quoteWord(this.#pipe)} >>${quoteWord(this.#outputPath)} 2>>${quoteWord(errorFile)}`;
    return `setsid /bin/sh -c ${quoteWord(start)} ${files} & programs="$programs$! "`;
  }

  /** @returns how it ended, if it did */
  #runStep(): string | undefined {
    const isFirst = this.#pid === undefined;
    const timeoutMs = this.#plan.limits.stepMs * (isFirst ? START_FACTOR : 1);
    const deadline = Date.now() + timeoutMs;
    const pid = this.#waitForStart(deadline);
    if (pid === undefined) return 'it did not start in time';
    this.#watch ??= new ProcessWatch(pid);
    for (;;) {
      const isWritten = this.#hasBegun || this.#writeInput();
      this.#hasBegun = false;
      const end = this.#waitForEndOfStep(this.#watch, pid, deadline);
      if (end !== undefined) return end;
      if (this.#pendingInput === '' || !isWritten) return this.#checkTime(pid);
    }
  }

  /** Stops a program that waits with a timeout, since it would follow the real clock and not that of the simulation. */
  #checkTime(pid: number): string | undefined {
    this.#steps += 1;
    if (this.#steps > TIMEOUT_CHECK_STEPS && this.#steps % TIMEOUT_CHECK_STEPS !== 0) return undefined;
    return waitsForTime(pid) ? this.#stop(pid, WAITS_FOR_TIME) : undefined;
  }

  /** Waits until the program has printed its process id. @returns undefined if it did not in time */
  #waitForStart(deadline: number): number | undefined {
    for (let pauseMs = MIN_PAUSE_MS; this.#pid === undefined; pauseMs = Math.min(2 * pauseMs, MAX_PAUSE_MS)) {
      const read = readSync(this.#output, chunk, 0, 32, 0);
      const text = chunk.toString('latin1', 0, read);
      const end = text.indexOf('\n');
      if (end !== -1) {
        this.#pid = Number(text.slice(0, end));
        this.#readBytes = end + 1;
      } else if (Date.now() > deadline) return undefined;
      else pause(pauseMs);
    }
    return this.#pid;
  }

  /** Writes the pending input, as far as there is space in the pipe. @returns whether anything was written */
  #writeInput(): boolean {
    if (this.#pendingInput === '') return false;
    const bytes = Buffer.from(this.#pendingInput);
    let written = 0;
    try {
      while (written < bytes.length) written += writeSync(this.#input, bytes, written);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
    }
    this.#pendingInput = written === bytes.length ? '' : bytes.subarray(written).toString();
    return written > 0;
  }

  #waitForEndOfStep(watch: ProcessWatch, pid: number, deadline: number): string | undefined {
    let pauseMs = MIN_PAUSE_MS;
    for (let checks = 1; ; checks += 1) {
      if (watch.hasEnded()) return describeExit(pid);
      if (watch.isWaiting()) return undefined;
      if (checks <= CHECKS_WITHOUT_PAUSE) continue;
      const exceededLimit = this.#findExceededLimit(watch);
      if (exceededLimit !== undefined) return this.#stop(pid, exceededLimit);
      // A program that sleeps for short times in a loop may never be seen waiting.
      if (checks % CHECKS_PER_TIMEOUT_CHECK === 0 && waitsForTime(pid))
        return this.#stop(pid, WAITS_FOR_TIME);
      if (Date.now() > deadline)
        return this.#stop(
          pid,
          `it went on for ${this.#plan.limits.stepMs / 1000} seconds without waiting for input`,
        );
      pause(pauseMs);
      pauseMs = Math.min(1.2 * pauseMs, MAX_PAUSE_MS);
    }
  }

  /** Kills the program. @returns the reason */
  #stop(pid: number, reason: string): string {
    endSession(pid);
    this.#isStopped = true;
    return reason;
  }

  /** @returns a description of the exceeded limit; undefined if there is none */
  #findExceededLimit(watch: ProcessWatch): string | undefined {
    const { memoryBytes, outputBytes } = this.#plan.limits;
    const usedBytes = watch.processes().reduce((sum, id) => sum + readResidentBytes(id), 0);
    if (usedBytes > memoryBytes) return `more than ${formatMebibytes(memoryBytes)} of memory`;
    const unreadBytes = fstatSync(this.#output).size - this.#readBytes;
    const errorBytes = statSync(this.#plan.errorFile, { throwIfNoEntry: false })?.size ?? 0;
    return unreadBytes > outputBytes || errorBytes > outputBytes
      ? `more than ${formatMebibytes(outputBytes)} of output`
      : undefined;
  }

  #readLines(): readonly string[] {
    if (this.#isClosed || this.#isStopped) return [];
    for (;;) {
      const read = readSync(this.#output, chunk, 0, chunk.length, this.#readBytes);
      if (read === 0) break;
      this.#readBytes += read;
      this.#partialLine += chunk.toString('utf8', 0, read);
      if (read < chunk.length) break;
    }
    if (this.#readBytes > TRUNCATE_AFTER_BYTES) {
      // The program appends, so it continues at the new end of the file.
      ftruncateSync(this.#output);
      this.#readBytes = 0;
    }
    if (!this.#partialLine.includes('\n')) return [];
    const lines = this.#partialLine.split('\n');
    this.#partialLine = lines.pop() ?? '';
    return lines.filter((line) => line.trim() !== '');
  }
}

function endSession(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch {
    // All of its processes have ended.
  }
}

function readResidentBytes(pid: number): number {
  const PAGE_BYTES = 4096;
  try {
    return PAGE_BYTES * Number(readFileSync(`/proc/${pid}/statm`, 'latin1').split(' ')[1]);
  } catch {
    return 0;
  }
}

function formatMebibytes(bytes: number): string {
  return `${Math.round(bytes / 1024 / 1024)} MiB`;
}

/** Reads the exit status of a zombie process. Source: field 52 of proc_pid_stat(5), in the format of wait(2). */
function describeExit(pid: number): string {
  let fields: readonly string[];
  try {
    fields = readFileSync(`/proc/${pid}/stat`, 'latin1').trim().split(' ');
  } catch {
    return 'it is gone';
  }
  const status = Number(fields.at(-1));
  const signal = status & 0x7f;
  return signal === 0 ? `exit status ${status >> 8}` : `signal ${signal}`;
}

/** Never changes, so that a wait for it is a sleep. */
const cell = new Int32Array(new SharedArrayBuffer(4));

/** Blocks this thread for some milliseconds. */
export function pause(ms: number): void {
  Atomics.wait(cell, 0, 0, ms);
}
