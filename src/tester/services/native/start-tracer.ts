import { spawn, spawnSync } from 'node:child_process';
import { readlinkSync } from 'node:fs';
import { must } from '../../../base/lib/assert.ts';
import { getEpochMs } from '../../../scenario/date.ts';
import type { NetworkedPlan, ProgramPlan } from './program-plan.ts';
import { TracerPipes } from './tracer-pipes.ts';

/** Every request to a tracer process carries a virtual time, which the fork server ignores. */
const NO_TIME = 0;
/** Sent in place of that time. Must match `tracer/main.c`. */
const LIST_EXTENTS = 1;

type Extent = readonly [start: number, end: number];

/** Client of the fork server (`tracer/main.c`), which starts the tracers and dies with this thread. */
class TracerSpawner {
  readonly #pid: number;
  readonly #pipes: TracerPipes;

  constructor(tracerPath: string) {
    // Ctrl-C signals the whole process group, but a command may still need its tracers to save its work.
    const child = spawn(tracerPath, [readlinkSync('/proc/thread-self')], { stdio: 'ignore', detached: true });
    // A failed spawn is reported below. The `error` event arrives only after the simulation, and would crash
    // the process without a listener.
    child.on('error', () => undefined);
    child.unref();
    if (child.pid === undefined)
      throw spawnSync(tracerPath).error ?? new Error(`${tracerPath} does not start`);
    this.#pid = child.pid;
    this.#pipes = new TracerPipes(child.pid);
  }

  /** Starts a tracer for the program, and returns the pipes to it. */
  start(plan: ProgramPlan | NetworkedPlan): TracerPipes {
    const host = 'address' in plan ? [plan.address, plan.hostFolder, plan.projectFolder] : ['', '', ''];
    const { command, args, folder, environment, errorFile, seed, limits } = plan;
    const variables = Object.entries(environment).map(([name, value]) => `${name}=${value}`);
    // The order of the fields must match `enum field` in `tracer/program.c`.
    const fields = [
      folder,
      errorFile,
      seed,
      BigInt(getEpochMs(plan.date)) * 1_000_000n,
      limits.memoryBytes,
      limits.outputBytes,
      limits.stepMs * 1e6, // in nanoseconds
      ...host,
      plan.hasTerminal ? 1 : '',
      plan.coverage ? 1 : '',
      plan.processors ?? 1,
      plan.isUnbufferedByDefault ? 1 : '',
      variables.length,
      ...variables,
      command,
      ...args,
    ];
    this.#pipes.sendRequest(
      NO_TIME,
      fields.map((field) => Buffer.from(`${field}\0`)),
    );
    if (this.#pipes.read().kind !== 'ready') throw new Error('the process that starts tracers has ended');
    // The descriptors that `TracerPipes` opens in the server's /proc folder now lead to the new tracer.
    const pipes = new TracerPipes(this.#pid);
    // An empty request tells the server that the new pipes are open, so it can close its copies.
    this.#pipes.sendRequest(NO_TIME, []);
    return pipes;
  }

  listExtents(path: string): readonly Extent[] {
    this.#pipes.sendRequest(LIST_EXTENTS, [Buffer.from(`${path}\0`)]);
    const extents: Extent[] = [];
    for (let reply = this.#pipes.read(); reply.kind !== 'ready'; reply = this.#pipes.read()) {
      if (reply.kind !== 'data') throw new Error(`the tracer cannot read ${path}`);
      extents.push([reply.detail, this.#pipes.read().detail]);
    }
    return extents;
  }
}

let spawner: TracerSpawner | undefined;

/**
 * Starts a program under its own tracer, which runs it in virtual time.
 * @param tracerPath from `findTracer`; only used when the fork server has to be started
 * @throws Error if the tracer does not start
 */
export function startTracer(tracerPath: string, plan: ProgramPlan | NetworkedPlan): TracerPipes {
  spawner ??= new TracerSpawner(tracerPath);
  try {
    return spawner.start(plan);
  } catch (error) {
    // The server may have died, so the next call starts a new one.
    spawner = undefined;
    throw error;
  }
}

/** Lists the parts of a file that are no holes. Node lacks SEEK_DATA, and the file's own tracer may have ended. */
export function listExtents(path: string): readonly Extent[] {
  return must(spawner, 'the fork server').listExtents(path);
}
