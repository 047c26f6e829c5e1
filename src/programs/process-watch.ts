import { closeSync, fstatSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { ThreadWatch } from './thread-watch.ts';

/** A process with its threads. */
interface WatchedProcess {
  readonly pid: number;
  /** The file descriptor of `/proc/PID/task`. */
  readonly tasks: number;
  /** The number of links to that folder, which changes with the number of threads. */
  links: number;
  readonly threads: Map<number, ThreadWatch>;
}

/**
 * Detects when a program, with all its threads and child processes, waits for input from outside.
 *
 * The states of several threads cannot be read at the same moment. So `isWaiting` reads in this order: how long each thread has run;
 * that no thread is new; that each one sleeps; and that none has run since the first reading. A thread that is woken has to run before
 * it sleeps again. So if none has run, all were asleep at the same time, and none of them could wake another.
 */
export class ProcessWatch {
  readonly #program: number;
  readonly #processes = new Map<number, WatchedProcess>();

  constructor(program: number) {
    this.#program = program;
    this.#add(program);
  }

  /** Whether the program can continue only after new input. */
  isWaiting(): boolean {
    this.#hasAnyRun();
    return !this.#hasChanged() && this.#areAllAsleep() && !this.#hasAnyRun();
  }

  /** Whether the main process has ended. Its child processes may still run. */
  hasEnded(): boolean {
    const state = this.#processes.get(this.#program)?.threads.get(this.#program)?.state() ?? '';
    return state === '' || state === 'Z' || state === 'X';
  }

  /** The ids of the main process and its child processes. */
  processes(): readonly number[] {
    return [...this.#processes.keys()];
  }

  close(): void {
    for (const pid of this.processes()) this.#remove(pid);
  }

  /** Whether any thread has run since the previous call. */
  #hasAnyRun(): boolean {
    let hasRun = false;
    for (const { threads } of this.#processes.values())
      for (const thread of threads.values()) if (thread.hasRunSinceLastCheck()) hasRun = true;
    return hasRun;
  }

  #areAllAsleep(): boolean {
    for (const { threads } of this.#processes.values())
      for (const thread of threads.values()) if (thread.state() !== 'S') return false;
    return true;
  }

  /** Adds new threads and processes, and removes ended ones. @returns whether there were any */
  #hasChanged(): boolean {
    let hasChanged = false;
    for (const watched of [...this.#processes.values()]) {
      const links = countLinks(watched.tasks);
      if (links !== watched.links) {
        hasChanged = true;
        watched.links = links;
        if (!this.#readThreads(watched)) this.#remove(watched.pid);
      }
      for (const thread of watched.threads.values()) {
        if (!thread.haveChildrenChanged()) continue;
        hasChanged = true;
        for (const child of thread.children()) this.#add(child);
      }
    }
    return hasChanged;
  }

  #add(pid: number): void {
    if (this.#processes.has(pid)) return;
    let tasks: number;
    try {
      tasks = openSync(`/proc/${pid}/task`, 'r');
    } catch {
      // The process has ended.
      return;
    }
    const watched: WatchedProcess = { pid, tasks, links: countLinks(tasks), threads: new Map() };
    this.#processes.set(pid, watched);
    this.#readThreads(watched);
  }

  #remove(pid: number): void {
    const watched = this.#processes.get(pid);
    if (watched === undefined) return;
    this.#processes.delete(pid);
    closeSync(watched.tasks);
    for (const thread of watched.threads.values()) thread.close();
  }

  /** @returns whether the process is still there */
  #readThreads({ pid, threads }: WatchedProcess): boolean {
    let present: ReadonlySet<number>;
    try {
      present = new Set(readdirSync(`/proc/${pid}/task`).map(Number));
    } catch {
      return false;
    }
    for (const [thread, watch] of threads)
      if (!present.has(thread)) {
        watch.close();
        threads.delete(thread);
      }
    for (const thread of present) {
      if (threads.has(thread)) continue;
      try {
        threads.set(thread, new ThreadWatch(pid, thread));
      } catch {
        // The thread has ended since. The next call of `isWaiting` notices it.
      }
    }
    return true;
  }
}

/** @returns -1 if the process has ended */
function countLinks(folder: number): number {
  try {
    return fstatSync(folder).nlink;
  } catch {
    return -1;
  }
}

/** System calls that block, by number, with the index of their timeout argument. Source: syscall_64.tbl of Linux, and syscalls(2). */
const TIMEOUT_ARGUMENTS: ReadonlyMap<number, number> = new Map([
  [7, 2], // poll
  [23, 4], // select
  [35, 0], // nanosleep
  [202, 3], // futex
  [230, 2], // clock_nanosleep
  [232, 3], // epoll_wait
  [270, 4], // pselect6
  [271, 2], // ppoll
  [281, 3], // epoll_pwait
  [441, 3], // epoll_pwait2
]);
/**
 * Calls whose timeout is a number of milliseconds, with −1 for no timeout. The other calls have a pointer, with 0 for no timeout.
 */
const MILLISECOND_TIMEOUTS: ReadonlySet<number> = new Set([7, 232, 281]);

/**
 * Whether the main thread of a program is blocked in a system call with a timeout. Other threads are ignored, since
 * runtimes use timers of their own there. False if the system does not tell.
 */
export function waitsForTime(program: number): boolean {
  if (process.arch !== 'x64') return false;
  let call: string;
  try {
    call = readFileSync(`/proc/${program}/syscall`, 'latin1');
  } catch {
    return false;
  }
  const [number = '', ...args] = call.split(' ');
  const argument = TIMEOUT_ARGUMENTS.get(Number(number));
  if (argument === undefined || number === '') return false;
  const timeout = BigInt(args[argument] ?? '0x0');
  return MILLISECOND_TIMEOUTS.has(Number(number)) ? BigInt.asIntN(32, timeout) >= 0n : timeout !== 0n;
}
