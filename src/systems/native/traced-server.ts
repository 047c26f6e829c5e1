import { describeEnd } from './describe-end.ts';
import type { NetworkedPlan } from './program-plan.ts';
import type { ProgramInput, ProgramOutput } from './server-program.ts';
import { startTracer } from './start-tracer.ts';
import type { TracerPipes, TracerReply } from './tracer-pipes.ts';

/** The result of one step, in which a server runs until it blocks. */
export interface ServerStep {
  readonly records: readonly ProgramOutput[];
  /** The virtual time at which it must run next; undefined if it waits for the network or has ended. */
  readonly wakeAt: number | undefined;
  /** Set once the server has ended: a message such as `exit status 1`. */
  readonly ended?: string;
}

/**
 * A program, such as a database server, that runs in virtual time under the ptrace-based tracer in `tracer/`,
 * with its sockets on the simulated network. It runs only during `run`, and never reaches a real network.
 */
export class TracedServer {
  readonly #plan: NetworkedPlan;
  #tracer: TracerPipes | undefined;
  #hasStarted = false;

  /**
   * @param tracerPath from `findTracer`
   * @throws Error if the tracer does not start
   */
  constructor(tracerPath: string, plan: NetworkedPlan) {
    this.#plan = plan;
    this.#tracer = startTracer(tracerPath, plan);
  }

  /**
   * Delivers network events, then runs the program until it blocks on the network or sleeps.
   * @param now virtual nanoseconds since the start of the run; must not decrease between calls
   */
  run(now: number, records: readonly ProgramInput[]): ServerStep {
    const tracer = this.#tracer;
    if (tracer === undefined) return { records: [], wakeAt: undefined, ended: 'killed' };
    // The tracer's first reply comes unasked, and says whether the program has started.
    const startupReply = this.#hasStarted ? undefined : tracer.read();
    this.#hasStarted = true;
    if (startupReply !== undefined && startupReply.kind !== 'wait') return this.#finish(startupReply);
    tracer.sendRequest(now, Buffer.concat(records.map(formatRecord)));
    const next = tracer.read();
    const reply = startupReply
      ? { ...next, output: Buffer.concat([startupReply.output, next.output]) }
      : next;
    // With `wait`, `detail` is the wake time, or -1. Any other kind says how the program ended.
    if (reply.kind !== 'wait') return this.#finish(reply);
    return { records: parseRecords(reply.output), wakeAt: reply.detail < 0 ? undefined : reply.detail };
  }

  #finish(reply: TracerReply): ServerStep {
    this.kill();
    return { records: parseRecords(reply.output), wakeAt: undefined, ended: describeEnd(reply, this.#plan) };
  }

  /** Kills the program and its child processes. Idempotent. */
  kill(): void {
    this.#tracer?.close();
    this.#tracer = undefined;
  }
}

/** Serializes a record as the line `KIND CONNECTION NUMBER SIZE`, followed by `SIZE` bytes. */
function formatRecord({ kind, connection, number, bytes }: ProgramInput): Buffer {
  return Buffer.concat([Buffer.from(`${kind} ${connection} ${number} ${bytes.length}\n`), bytes]);
}

function parseRecords(output: Buffer): readonly ProgramOutput[] {
  const records: ProgramOutput[] = [];
  for (let offset = 0; offset < output.length; ) {
    const headerEnd = output.indexOf('\n', offset);
    const [kind, connection, number, size] = output.toString('latin1', offset, headerEnd).split(' ');
    offset = headerEnd + 1 + Number(size);
    records.push({
      kind: kind as ProgramOutput['kind'],
      connection: Number(connection),
      number: Number(number),
      bytes: output.subarray(headerEnd + 1, offset),
    });
  }
  return records;
}
