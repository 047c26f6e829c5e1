import { describeEnd } from './describe-end.ts';
import type { ProgramPlan } from './program-plan.ts';
import { startTracer } from './start-tracer.ts';
import type { TracerPipes, TracerReply } from './tracer-pipes.ts';

/** The result of one step, in which a program runs until it blocks. */
export interface ProgramStep {
  /** The complete lines written to standard output in this step, without line breaks. */
  readonly lines: readonly string[];
  /** The virtual time at which the program must run next; undefined if it waits for input or has ended. */
  readonly wakeAt: number | undefined;
  /** Set once the program has ended: a message such as `exit status 1` or `more than 1024 MiB of memory`. */
  readonly ended?: string;
}

/**
 * A program that communicates over standard input and output and runs in virtual time, under the ptrace-based
 * tracer in `tracer/`. The program runs only after `startStep` and during `run`. Methods do not throw if it
 * crashes or fails to start; `run` reports how it ended instead.
 */
export class TracedProgram {
  readonly #plan: ProgramPlan;
  #tracer: TracerPipes | undefined;
  #hasReadStartupReply = false;
  /** Whether a step is in flight: it was requested from the tracer, and the reply has not been read. */
  #isRunning = false;
  #input: string[] = [];
  /** Output after the last line break. */
  #partialLine = Buffer.alloc(0);
  #endReason: string | undefined;

  /** @param tracerPath from `findTracer` */
  constructor(tracerPath: string, plan: ProgramPlan) {
    this.#plan = plan;
    try {
      this.#tracer = startTracer(tracerPath, plan);
    } catch (error) {
      this.#endReason = `it could not be traced: ${error instanceof Error ? error.message : error}`;
    }
  }

  /** Queues a line for standard input, to be delivered in the next step. A line break is appended. */
  write(line: string): void {
    this.#input.push(line, '\n');
  }

  /** Starts a step without waiting for it, so programs can run in parallel. Call `run` with `now` next. */
  startStep(now: number): void {
    if (!this.#isRunning) this.#sendRequest(now);
  }

  /**
   * Runs the program until it blocks on input or sleeps.
   * @param now virtual nanoseconds since the start of the run; must not decrease between calls
   */
  run(now: number): ProgramStep {
    if (this.#tracer === undefined)
      return { lines: [], wakeAt: undefined, ended: this.#endReason ?? 'killed' };
    if (!this.#isRunning) this.#sendRequest(now);
    const reply = this.#readReply(this.#tracer);
    this.#isRunning = false;
    // Any kind but `wait` says how the program ended.
    if (reply.kind !== 'wait') return this.#finish(reply);
    const lines = this.#takeLines(reply.output);
    const waitsOnlyForInput = reply.detail < 0;
    if (this.#input.length === 0) return { lines, wakeAt: waitsOnlyForInput ? undefined : reply.detail };
    // Input was queued after `startStep`, so run another step to deliver it.
    const next = this.run(now);
    return { ...next, lines: [...lines, ...next.lines] };
  }

  /** Reads the reply to the latest request. The first call also consumes the tracer's startup reply. */
  #readReply(tracer: TracerPipes): TracerReply {
    if (this.#hasReadStartupReply) return tracer.read();
    this.#hasReadStartupReply = true;
    const startupReply = tracer.read();
    // If the program failed to start, no further reply follows.
    return startupReply.kind === 'wait' ? tracer.read() : startupReply;
  }

  #sendRequest(now: number): void {
    this.#tracer?.sendRequest(now, this.#input.join(''));
    this.#input = [];
    this.#isRunning = true;
  }

  /** Kills the program and its child processes, after any step in flight has finished. Idempotent. */
  kill(): void {
    // Finish the step first. Otherwise, what the program has written to its files would depend on timing.
    if (this.#isRunning && this.#tracer !== undefined) this.#readReply(this.#tracer);
    this.#isRunning = false;
    this.#tracer?.close();
    this.#tracer = undefined;
  }

  #finish(reply: TracerReply): ProgramStep {
    this.#endReason = describeEnd(reply, this.#plan);
    this.kill();
    return { lines: this.#takeLines(reply.output), wakeAt: undefined, ended: this.#endReason };
  }

  #takeLines(output: Buffer): readonly string[] {
    const lastLineBreak = output.lastIndexOf('\n');
    if (lastLineBreak === -1) {
      if (output.length > 0) this.#partialLine = Buffer.concat([this.#partialLine, output]);
      return [];
    }
    const lines = Buffer.concat([this.#partialLine, output.subarray(0, lastLineBreak)]).toString();
    this.#partialLine = Buffer.from(output.subarray(lastLineBreak + 1));
    return lines.split('\n');
  }
}
