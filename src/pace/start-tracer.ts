import { spawn } from 'node:child_process';
import type { NetworkedPlan, ProgramPlan } from './program-plan.ts';
import { TracerPipes } from './tracer-pipes.ts';

/** The time on the clock of every program at the start of a run: 2020-01-01, in nanoseconds since 1970. */
const START_TIME_NS = '1577836800000000000';
const EMPTY = Buffer.alloc(0);

/** A process that starts a tracer for each program. It ends with this thread. */
class TracerSpawner {
  readonly #pid: number;
  readonly #pipes: TracerPipes;

  constructor(tracer: string) {
    const child = spawn(tracer, [`${process.pid}`], { stdio: 'ignore' });
    // Reported below. The event would come only after the simulation, and an error without a listener ends the process.
    child.on('error', () => undefined);
    child.unref();
    if (child.pid === undefined) throw new Error(`${tracer} does not start`);
    this.#pid = child.pid;
    this.#pipes = new TracerPipes(child.pid);
  }

  /** @returns the pipes of a new tracer */
  start(plan: ProgramPlan | NetworkedPlan): TracerPipes {
    const { address, names } = 'address' in plan ? plan : { address: '', names: '' };
    const { command, args, folder, environment, errorFile, seed, limits } = plan;
    const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    const values = [
      seed,
      START_TIME_NS,
      limits.memoryBytes,
      limits.outputBytes,
      limits.stepMs * 1e6,
      address,
      names,
      variables.length,
    ];
    const fields = [folder, errorFile, ...values.map(String), ...variables, command, ...args];
    this.#pipes.order(0, Buffer.from(fields.map((field) => `${field}\0`).join('')));
    if (this.#pipes.read().kind !== 'ready') throw new Error('the process that starts tracers has ended');
    const pipes = new TracerPipes(this.#pid);
    this.#pipes.order(0, EMPTY);
    return pipes;
  }
}

let spawner: TracerSpawner | undefined;

/** Starts a program with a tracer of its own. @param tracer the path of the tracer @throws Error if the tracer does not start */
export function startTracer(tracer: string, plan: ProgramPlan | NetworkedPlan): TracerPipes {
  spawner ??= new TracerSpawner(tracer);
  try {
    return spawner.start(plan);
  } catch (error) {
    spawner = undefined;
    throw error;
  }
}
