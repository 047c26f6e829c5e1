import { describeEnd } from './describe-end.ts';
import type { NetworkedPlan } from './program-plan.ts';
import { startTracer } from './start-tracer.ts';
import type { TracerPipes } from './tracer-pipes.ts';

/** An event on a connection of a program. `tracer/connections.c` defines `number` and `bytes` for each kind. */
export interface NetworkRecord<Kind extends string> {
  readonly kind: Kind;
  readonly connection: number;
  readonly number: number;
  readonly bytes: Uint8Array;
}

export type ToProgram = NetworkRecord<'accept' | 'open' | 'data' | 'end' | 'reset' | 'sent'>;
export type FromProgram = NetworkRecord<
  'listen' | 'unlisten' | 'connect' | 'data' | 'end' | 'reset' | 'full' | 'output'
>;

/** The result of letting a server run. */
export interface ServerStep {
  readonly records: readonly FromProgram[];
  /** When it continues by itself, on the same clock as `now`; undefined if it waits only for the network, or has ended. */
  readonly wakeAt: number | undefined;
  /** How it ended, for the user; undefined while it runs. */
  readonly ended?: string;
}

/**
 * A program whose sockets are on a simulated network. The caller controls its clock, sleeps, randomness and threads. It runs only during
 * `run`, and never reaches a real network.
 */
export class TracedServer {
  readonly #plan: NetworkedPlan;
  #tracer: TracerPipes | undefined;
  #hasStarted = false;

  /** @param tracer the path of the tracer, from `findTracer` @throws Error if the tracer does not start */
  constructor(tracer: string, plan: NetworkedPlan) {
    this.#plan = plan;
    this.#tracer = startTracer(tracer, plan);
  }

  /**
   * Lets the program continue until it waits for the network or for a later time.
   * @param now virtual time since the start of the run, in nanoseconds; never less than in the call before
   */
  run(now: number, records: readonly ToProgram[]): ServerStep {
    const tracer = this.#tracer;
    if (tracer === undefined) return { records: [], wakeAt: undefined, ended: 'killed' };
    const start = this.#hasStarted ? undefined : tracer.read();
    this.#hasStarted = true;
    if (start === undefined || start.kind === 'wait')
      tracer.order(now, Buffer.concat(records.map(formatRecord)));
    const reply = start === undefined || start.kind === 'wait' ? tracer.read() : start;
    const step = { records: parseRecords(reply.output) };
    if (reply.kind === 'wait') return { ...step, wakeAt: reply.number < 0 ? undefined : reply.number };
    this.kill();
    return { ...step, wakeAt: undefined, ended: describeEnd(reply, this.#plan) };
  }

  /** Kills the program and its child processes. Repeated calls have no effect. */
  kill(): void {
    this.#tracer?.close();
    this.#tracer = undefined;
  }
}

/** `KIND CONNECTION NUMBER SIZE`, a line break, and `SIZE` bytes. */
function formatRecord({ kind, connection, number, bytes }: ToProgram): Buffer {
  return Buffer.concat([Buffer.from(`${kind} ${connection} ${number} ${bytes.length}\n`), bytes]);
}

function parseRecords(text: Buffer): readonly FromProgram[] {
  const records: FromProgram[] = [];
  for (let offset = 0; offset < text.length; ) {
    const end = text.indexOf('\n', offset);
    const [kind, connection, number, size] = text.toString('latin1', offset, end).split(' ');
    offset = end + 1 + Number(size);
    records.push({
      kind: kind as FromProgram['kind'],
      connection: Number(connection),
      number: Number(number),
      bytes: text.subarray(end + 1, offset),
    });
  }
  return records;
}
