import { toShortage } from '../../../systems/process/shortage.ts';
import { ShortageError } from '../../../systems/sandbox/tracer-error.ts';
import { KILLED, type ProgramEnd, toProgramEnd } from './program-end.ts';
import type { NetworkedPlan, ProgramPlan } from './program-plan.ts';
import type { ProgramInput, ProgramOutput } from './server-program.ts';
import { startTracer } from './start-tracer.ts';
import { measureStep } from './step-observer.ts';
import { formatRecords, parseRecords } from './tracer-format.ts';
import type { TracerPipes } from './tracer-pipes.ts';
import type { TracerReply } from './tracer-reply.ts';

/** The result of one step, in which a program runs until it blocks. */
export interface TracedStep {
  readonly records: readonly ProgramOutput[];
  /** The virtual time at which the program must run next; undefined if it waits for input or has ended. */
  readonly wakeAt: number | undefined;
  /** Set once the program has ended: a message such as `exit status 1` or `more than 1024 MiB of memory`. */
  readonly ended?: ProgramEnd;
}

/** Sent in place of a time. Must match `tracer/snapshot/snapshot.c` and `tracer/coverage.h`. */
const COMMAND = { save: -1, restore: -2, endRun: -3, drop: -4, reportEndings: -5 } as const;

/**
 * A program that runs in virtual time under the ptrace-based tracer in `tracer/`, and only during a step. Its
 * standard streams, and its sockets if the plan has an address, are records. It never reaches a real network.
 * Methods do not throw if it crashes or fails to start; a step reports how it ended instead. They throw a
 * `ShortageError` if the machine lacks something.
 */
export class TracedProgram {
  readonly #plan: ProgramPlan;
  #tracer: TracerPipes | undefined;
  #hasReadStartupReply = false;
  #startupReply: TracerReply | undefined;
  #isInStep = false;
  #stepTime = 0;
  #endReason = KILLED;
  /** Whether the tracer has a program that can be stepped. With snapshots, it outlives that. */
  #isAlive = true;
  readonly #snapshots = new Set<number>();

  /** @param tracerPath from `findTracer` */
  constructor(tracerPath: string, plan: ProgramPlan | NetworkedPlan) {
    this.#plan = plan;
    try {
      this.#tracer = startTracer(tracerPath, plan);
    } catch (error) {
      if (toShortage(error) !== error) throw toShortage(error);
      this.#endReason = {
        kind: 'tracer',
        text: `it could not be traced: ${error instanceof Error ? error.message : error}`,
      };
    }
  }

  /** Whether a step was started, and its result has not been read. */
  get isInStep(): boolean {
    return this.#isInStep;
  }

  /**
   * Delivers input, then runs the program until it blocks on input or sleeps.
   * @param now virtual nanoseconds since the start of the run; must not decrease between calls
   */
  run(now: number, inputs: readonly ProgramInput[]): TracedStep {
    this.startStep(now, inputs);
    return this.finishStep();
  }

  /** The first half of `run`. It does not wait, so programs can run in parallel. */
  startStep(now: number, inputs: readonly ProgramInput[]): void {
    // A tracer that is still starting would take this request for the response to an event of coverage.
    if (this.#plan.coverage && this.#tracer) this.#startupReply ??= this.#read(this.#tracer);
    if (this.#isAlive) this.#tracer?.sendRequest(now, formatRecords(inputs));
    this.#isInStep = true;
    this.#stepTime = now;
  }

  /** The second half of `run`. */
  finishStep(): TracedStep {
    const step = this.#readStep();
    if (step.ended?.kind === 'shortage') throw new ShortageError(step.ended.text);
    return step;
  }

  #readStep(): TracedStep {
    this.#isInStep = false;
    const tracer = this.#tracer;
    if (tracer === undefined || !this.#isAlive)
      return { records: [], wakeAt: undefined, ended: this.#endReason };
    const reply = measureStep(this.#plan.hostName, this.#stepTime, () => this.#readReply(tracer));
    const records = reply.kind === 'tracer-crashed' ? [] : parseRecords(reply.output);
    // With `wait`, `detail` is the wake time, or -1. Any other kind says how the program ended.
    if (reply.kind === 'wait') return { records, wakeAt: reply.detail < 0 ? undefined : reply.detail };
    this.#endReason = toProgramEnd(reply, this.#plan);
    this.kill();
    return { records, wakeAt: undefined, ended: this.#endReason };
  }

  /** Kills the program and its child processes. Idempotent. */
  kill(): void {
    // Finish the step first. Otherwise, what the program has written to its files would depend on timing.
    if (this.#isInStep) this.#readStep();
    if (this.#isAlive && this.#plan.coverage?.hasInterpreter) this.#command(COMMAND.reportEndings, 0);
    if (this.#isAlive && this.#snapshots.size > 0) this.#command(COMMAND.endRun, 0);
    this.#isAlive = false;
    if (this.#snapshots.size === 0) this.#close();
  }

  /**
   * Saves the program between two steps. With `done` it is no longer alive until it is restored, and `detail` is
   * the snapshot's size in bytes. With `refused` it goes on. Any other reply means that it is lost.
   */
  save(number: number): TracerReply {
    if (!this.#hasReadStartupReply)
      return {
        kind: 'refused',
        detail: 0,
        output: Buffer.from('it has not run yet; give it a `port` or a `ready` condition'),
      };
    const reply = this.#command(COMMAND.save, number);
    if (reply.kind !== 'done') return reply;
    this.#snapshots.add(number);
    this.#isAlive = false;
    return reply;
  }

  /** Brings the program and its files back to a snapshot, if the reply is `done`. */
  restore(number: number): TracerReply {
    const reply = this.#command(COMMAND.restore, number);
    this.#isAlive = reply.kind === 'done';
    return reply;
  }

  dropSnapshot(number: number): void {
    this.#snapshots.delete(number);
    if (this.#isAlive || this.#snapshots.size > 0) this.#command(COMMAND.drop, number);
    else this.#close();
  }

  #command(command: number, snapshot: number): TracerReply {
    this.#tracer?.sendRequest(command, [`${snapshot}`]);
    const reply = (this.#tracer && this.#read(this.#tracer)) ?? {
      kind: 'tracer-failed',
      detail: 0,
      output: Buffer.alloc(0),
    };
    if (reply.kind !== 'done' && reply.kind !== 'refused') this.#close();
    return reply;
  }

  #close(): void {
    this.#tracer?.close();
    this.#tracer = undefined;
  }

  #read(tracer: TracerPipes): TracerReply {
    for (;;) {
      const reply = tracer.read();
      if (reply.kind !== 'code') return reply;
      tracer.sendRequest(0, this.#plan.coverage?.respond(reply) ?? []);
    }
  }

  #readReply(tracer: TracerPipes): TracerReply {
    if (this.#hasReadStartupReply) return this.#read(tracer);
    this.#hasReadStartupReply = true;
    // The first reply comes unasked. If the program failed to start, no other follows.
    const startupReply = this.#startupReply ?? this.#read(tracer);
    if (startupReply.kind !== 'wait') return startupReply;
    const reply = this.#read(tracer);
    if (reply.kind === 'tracer-crashed') return reply;
    return { ...reply, output: Buffer.concat([startupReply.output, reply.output]) };
  }
}
