import { describeEnd } from './describe-end.ts';
import type { ProgramPlan } from './program-plan.ts';
import { startTracer } from './start-tracer.ts';
import type { TracerPipes, TracerReply } from './tracer-pipes.ts';

/** The result of letting a program run. */
export interface ProgramStep {
  /** The complete lines that it wrote to its standard output in this step, without line breaks. */
  readonly lines: readonly string[];
  /** When it continues without input, on the same clock as `now`; undefined if it waits only for input, or has ended. */
  readonly wakeAt: number | undefined;
  /** How it ended, for the user, such as `exit status 1` or `more than 1024 MiB of memory`; undefined while it runs. */
  readonly ended?: string;
}

/**
 * A program that communicates over standard input and output. The caller controls its clock, sleeps, randomness and threads. It runs
 * only after `begin` and during `run`. A program that fails or does not start makes no method throw: `run` returns how it ended.
 */
export class TracedProgram {
  readonly #plan: ProgramPlan;
  #tracer: TracerPipes | undefined;
  #hasStarted = false;
  /** Whether it was ordered to continue, and the reply has not been read. */
  #isRunning = false;
  #input: string[] = [];
  /** The beginning of a line whose end was not written yet. */
  #partialLine = Buffer.alloc(0);
  #ended: string | undefined;

  /** @param tracer the path of the tracer, from `findTracer` */
  constructor(tracer: string, plan: ProgramPlan) {
    this.#plan = plan;
    try {
      this.#tracer = startTracer(tracer, plan);
    } catch (error) {
      this.#ended = `it could not be traced: ${error instanceof Error ? error.message : error}`;
    }
  }

  /** Writes a line to the standard input. The program can read it in the next `run`. @param line without a line break */
  write(line: string): void {
    this.#input.push(line, '\n');
  }

  /** Lets the program continue while the caller does something else. The caller then calls `run` with the same `now`. */
  begin(now: number): void {
    if (!this.#isRunning) this.#sendOrder(now);
  }

  /**
   * Lets the program continue until it waits for input or for a later time.
   * @param now virtual time since the start of the run, in nanoseconds; never less than in the call before
   */
  run(now: number): ProgramStep {
    if (this.#tracer === undefined) return { lines: [], wakeAt: undefined, ended: this.#ended ?? 'killed' };
    if (!this.#isRunning) this.#sendOrder(now);
    const reply = this.#readReply(this.#tracer);
    this.#isRunning = false;
    if (reply.kind !== 'wait') return this.#finish(reply);
    const lines = this.#takeLines(reply.output);
    if (this.#input.length === 0) return { lines, wakeAt: reply.number < 0 ? undefined : reply.number };
    // This input was written after `begin`, so the program has not got it yet.
    const next = this.run(now);
    return { ...next, lines: [...lines, ...next.lines] };
  }

  /** Reads the reply to the latest order. Before the first one, the tracer sends another, which says that the program has started. */
  #readReply(tracer: TracerPipes): TracerReply {
    if (this.#hasStarted) return tracer.read();
    this.#hasStarted = true;
    const start = tracer.read();
    return start.kind === 'wait' ? tracer.read() : start;
  }

  #sendOrder(now: number): void {
    this.#tracer?.order(now, this.#input.join(''));
    this.#input = [];
    this.#isRunning = true;
  }

  /** Kills the program and its child processes, after the end of a step in progress. Repeated calls have no effect. */
  kill(): void {
    // Otherwise it would depend on the speed of the machine how far the program gets with writing its files.
    if (this.#isRunning && this.#tracer !== undefined) this.#readReply(this.#tracer);
    this.#isRunning = false;
    this.#tracer?.close();
    this.#tracer = undefined;
  }

  #finish(reply: TracerReply): ProgramStep {
    this.#ended = describeEnd(reply, this.#plan);
    this.kill();
    return { lines: this.#takeLines(reply.output), wakeAt: undefined, ended: this.#ended };
  }

  #takeLines(output: Buffer): readonly string[] {
    const end = output.lastIndexOf('\n');
    if (end === -1) {
      if (output.length > 0) this.#partialLine = Buffer.concat([this.#partialLine, output]);
      return [];
    }
    const lines = Buffer.concat([this.#partialLine, output.subarray(0, end)]).toString();
    this.#partialLine = Buffer.from(output.subarray(end + 1));
    return lines.split('\n');
  }
}
