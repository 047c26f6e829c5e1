import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quoteWord } from './command-words.ts';

/**
 * Reads commands from a pipe until the writing process has ended, also by SIGKILL. Then it kills all programs and their child
 * processes. Each program leads a session, so its process id is also the id of its process group. The system does not reuse the id
 * before `forget` has waited for the process. A program that is just starting has no session yet, so its process is killed first.
 */
const SCRIPT = `
programs=' '
forget() { wait "$1" 2>/dev/null; programs="\${programs%% $1 *} \${programs#* $1 }"; }
trap 'for program in $programs; do kill -s KILL "$program" "-$program" 2>/dev/null; done; cd / && rm -rf "$folder"' EXIT
`;

/** The number of pipes to create at once, since each call of `mkfifo` starts a process. */
const PIPE_BATCH = 16;

/**
 * A shell that starts the programs of this process, and kills them when this process has ended. This process cannot start them itself:
 * Node reports the exit of a child through the event loop, which is blocked during a simulation. How a program ended is read from `/proc`.
 */
export class Launcher {
  /** Holds the pipes and files of the programs. It is removed when this process ends. */
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-programs-'));
  readonly #commands: number;
  readonly #unusedPipes: string[] = [];
  #pipeCount = 0;

  constructor() {
    const path = this.takePipe();
    // Opening one end of a named pipe blocks until the other is open, so both are opened first.
    const bothEnds = openSync(path, constants.O_RDWR);
    const input = openSync(path, constants.O_RDONLY);
    this.#commands = openSync(path, constants.O_WRONLY);
    // Written before the shell starts. If this process ends from here on, the shell still cleans up.
    this.run(`folder=${quoteWord(this.folder)}${SCRIPT}`);
    const shell = spawn('/bin/sh', [], {
      stdio: [input, 'ignore', 'ignore'],
      cwd: this.folder,
      detached: true,
    });
    shell.unref();
    closeSync(bothEnds);
    closeSync(input);
  }

  /** Returns the path of a new pipe. Pipes are not reused: a killed program may still read from its pipe for a moment. */
  takePipe(): string {
    if (this.#unusedPipes.length === 0) {
      const paths = Array.from({ length: PIPE_BATCH }, (_, nth) =>
        join(this.folder, `pipe${this.#pipeCount + nth}`),
      );
      execFileSync('mkfifo', paths);
      this.#pipeCount += PIPE_BATCH;
      this.#unusedPipes.push(...paths);
    }
    return this.#unusedPipes.pop() ?? this.takePipe();
  }

  /** Runs lines of a shell script. They must not block, since later lines would wait for them. */
  run(lines: string): void {
    const bytes = Buffer.from(`${lines}\n`);
    for (let written = 0; written < bytes.length; ) written += writeSync(this.#commands, bytes, written);
  }

  /** Ends the shell and all programs. */
  close(): void {
    closeSync(this.#commands);
    rmSync(this.folder, { recursive: true, force: true });
  }
}

let shared: Launcher | undefined;

/** Returns the launcher that all programs of this process share. */
export function getLauncher(): Launcher {
  shared ??= new Launcher();
  return shared;
}
