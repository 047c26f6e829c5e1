import { closeSync, fstatSync, openSync, readdirSync } from 'node:fs';
import { attempt } from '../../../base/lib/attempt.ts';
import { isMeasuringSpeed, readProcText, ThreadWatch } from './thread-watch.ts';

/** A process and its threads. */
interface WatchedProcess {
  readonly pid: number;
  /** An open descriptor of `/proc/PID/task`. */
  readonly taskFolderFd: number;
  /** The link count of that directory, which changes with the number of threads. */
  linkCount: number;
  readonly threads: Map<number, ThreadWatch>;
}

/**
 * Detects through `/proc` when a program, including all its threads and child processes, is blocked on input.
 * Used by `WatchedProgram` to find the end of a step.
 *
 * The threads cannot be inspected atomically, so `isWaiting` samples their run times, checks that no thread
 * is new and that all are asleep, and samples the run times again. If no thread ran in between, all were
 * asleep at the same moment, and none of them can wake another.
 */
export class ProcessWatch {
  readonly #mainPid: number;
  readonly #processes = new Map<number, WatchedProcess>();

  constructor(mainPid: number) {
    this.#mainPid = mainPid;
    this.#add(mainPid);
  }

  /** Whether the program can continue only after new input. */
  isWaiting(): boolean {
    this.#sampleRunTimes();
    const hasNewThreads = this.#refresh();
    return !hasNewThreads && this.#areAllAsleep() && !this.#sampleRunTimes().hasAnyRun;
  }

  /** Whether the main process is gone, a zombie or dead. Its children may still be running. */
  hasEnded(): boolean {
    const state = this.#processes.get(this.#mainPid)?.threads.get(this.#mainPid)?.state() ?? '';
    return state === '' || state === 'Z' || state === 'X';
  }

  /** The ids of the main process and its child processes. */
  processIds(): readonly number[] {
    return [...this.#processes.keys()];
  }

  close(): void {
    for (const pid of this.processIds()) this.#remove(pid);
  }

  /** Samples the run time of every thread, and reports whether any has changed since the previous sample. */
  #sampleRunTimes(): { readonly hasAnyRun: boolean } {
    let hasAnyRun = false;
    for (const { threads } of this.#processes.values())
      for (const thread of threads.values()) if (thread.hasRunSinceLastCheck()) hasAnyRun = true;
    return { hasAnyRun };
  }

  #areAllAsleep(): boolean {
    for (const { threads } of this.#processes.values())
      for (const thread of threads.values()) if (thread.state() !== 'S') return false;
    return true;
  }

  /** Starts watching new threads and processes, and drops exited ones. Returns whether anything changed. */
  #refresh(): boolean {
    let hasChanged = false;
    for (const watched of [...this.#processes.values()]) {
      const linkCount = countLinks(watched.taskFolderFd);
      if (linkCount !== watched.linkCount) {
        hasChanged = true;
        watched.linkCount = linkCount;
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
    const taskFolderFd = attempt(() => openSync(`/proc/${pid}/task`, 'r'));
    // The process has ended.
    if (taskFolderFd === undefined) return;
    const watched: WatchedProcess = {
      pid,
      taskFolderFd,
      linkCount: countLinks(taskFolderFd),
      threads: new Map(),
    };
    this.#processes.set(pid, watched);
    this.#readThreads(watched);
  }

  #remove(pid: number): void {
    const watched = this.#processes.get(pid);
    if (watched === undefined) return;
    this.#processes.delete(pid);
    closeSync(watched.taskFolderFd);
    for (const thread of watched.threads.values()) thread.close();
  }

  /** Updates the threads of a process from `/proc`. Returns false if the process is gone. */
  #readThreads({ pid, threads }: WatchedProcess): boolean {
    const liveThreadIds = attempt(() => new Set(readdirSync(`/proc/${pid}/task`).map(Number)));
    if (liveThreadIds === undefined) return false;
    for (const [threadId, watch] of threads)
      if (!liveThreadIds.has(threadId)) {
        watch.close();
        threads.delete(threadId);
      }
    for (const threadId of liveThreadIds) {
      if (threads.has(threadId)) continue;
      // If the thread has just exited, the next `isWaiting` call will notice.
      attempt(() => threads.set(threadId, new ThreadWatch(pid, threadId)));
    }
    return true;
  }
}

/** Returns the link count of a `/proc` directory, or -1 if its process is gone. */
function countLinks(fd: number): number {
  return attempt(() => fstatSync(fd).nlink) ?? -1;
}

type TimeoutArgument = readonly [index: number, type: 'milliseconds' | 'pointer'];

/**
 * The timeout argument of each blocking system call, by processor and by the call's number in Linux's <asm/unistd.h>. A
 * timeout is either in milliseconds, with -1 for none, or a pointer, with NULL for none.
 */
const TIMEOUT_ARGUMENTS: Partial<Record<NodeJS.Architecture, Readonly<Record<number, TimeoutArgument>>>> = {
  x64: {
    7: [2, 'milliseconds'], // poll
    23: [4, 'pointer'], // select
    35: [0, 'pointer'], // nanosleep
    202: [3, 'pointer'], // futex
    230: [2, 'pointer'], // clock_nanosleep
    232: [3, 'milliseconds'], // epoll_wait
    270: [4, 'pointer'], // pselect6
    271: [2, 'pointer'], // ppoll
    281: [3, 'milliseconds'], // epoll_pwait
    441: [3, 'pointer'], // epoll_pwait2
  },
  arm64: {
    22: [3, 'milliseconds'], // epoll_pwait
    72: [4, 'pointer'], // pselect6
    73: [2, 'pointer'], // ppoll
    98: [3, 'pointer'], // futex
    101: [0, 'pointer'], // nanosleep
    115: [2, 'pointer'], // clock_nanosleep
    441: [3, 'pointer'], // epoll_pwait2
  },
};

/**
 * Whether a program's main thread is blocked with a timeout, which `WatchedProgram` cannot simulate. Other
 * threads are ignored, since language runtimes run their own timers there. False if `/proc` does not tell.
 */
export function waitsForTime(pid: number): boolean {
  const call = readProcText(`/proc/${pid}/syscall`);
  if (call === '' || isMeasuringSpeed(readProcText(`/proc/${pid}/stat`), () => call)) return false;
  // The line holds the number of the call in decimal, and then its arguments in hexadecimal.
  const [callNumber, ...args] = call.split(' ');
  const timeoutArgument = TIMEOUT_ARGUMENTS[process.arch]?.[Number(callNumber)];
  if (timeoutArgument === undefined) return false;
  const [index, type] = timeoutArgument;
  const timeout = BigInt(args[index] ?? '0x0');
  return type === 'milliseconds' ? BigInt.asIntN(32, timeout) >= 0n : timeout !== 0n;
}
