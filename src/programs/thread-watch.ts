import { closeSync, openSync, readSync } from 'node:fs';

/** Shared by all reads, since they are synchronous. The files are shorter than a page. */
const buffer = Buffer.alloc(4096);

/** Reads the current content of a file of `/proc`. @returns '' if its thread has ended */
function readProcFile(file: number): string {
  try {
    return buffer.toString('latin1', 0, readSync(file, buffer, 0, buffer.length, 0));
  } catch {
    return '';
  }
}

/** Reads the state of a thread from `/proc`. Source: proc_pid_stat(5); Documentation/scheduler/sched-stats.rst of Linux. */
export class ThreadWatch {
  readonly #stat: number;
  readonly #runs: number;
  readonly #children: number;
  /** The content of `schedstat` at the previous call: how long the thread has run, and how often. */
  #previousRuns = '';
  #previousChildren = '';
  /** Whether it has run since its child processes were read. */
  #mayHaveNewChildren = true;

  /** @throws Error if the thread has ended */
  constructor(pid: number, thread: number) {
    const folder = `/proc/${pid}/task/${thread}`;
    this.#stat = openSync(`${folder}/stat`, 'r');
    this.#runs = openSync(`${folder}/schedstat`, 'r');
    this.#children = openSync(`${folder}/children`, 'r');
  }

  /** The state: `S` sleeping, `R` running or ready to run, `Z` a zombie; '' if the thread has ended. */
  state(): string {
    const text = readProcFile(this.#stat);
    // `42 (name) S …`: the name may contain blanks and parentheses, so the last one counts.
    return text[text.lastIndexOf(')') + 2] ?? '';
  }

  /** Whether it has run since the previous call. */
  hasRun(): boolean {
    const runs = readProcFile(this.#runs);
    if (runs === this.#previousRuns) return false;
    this.#previousRuns = runs;
    this.#mayHaveNewChildren = true;
    return true;
  }

  /** Whether its child processes have changed since the previous call. */
  haveChildrenChanged(): boolean {
    if (!this.#mayHaveNewChildren) return false;
    this.#mayHaveNewChildren = false;
    const children = readProcFile(this.#children);
    if (children === this.#previousChildren) return false;
    this.#previousChildren = children;
    return true;
  }

  /** The ids of its child processes, as of the latest call of `haveChildrenChanged`. */
  children(): readonly number[] {
    return this.#previousChildren.split(' ').filter(Boolean).map(Number);
  }

  close(): void {
    for (const file of [this.#stat, this.#runs, this.#children]) closeSync(file);
  }
}
