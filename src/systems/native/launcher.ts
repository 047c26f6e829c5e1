import { execFileSync, spawn } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { quoteWord } from './command-words.ts';

/**
 * The preamble of the launcher shell. The shell reads commands from a pipe, so it exits when this process
 * dies, even by SIGKILL. Its EXIT trap then kills all programs and their children.
 *
 * Each program is a session leader, so its pid is also its process group id. The pid cannot be reused until
 * `forget` has reaped it. The trap kills the pid as well as the group, since a starting program has no group
 * yet.
 */
const SHELL_PREAMBLE = `
programs=' '
forget() { wait "$1" 2>/dev/null; programs="\${programs%% $1 *} \${programs#* $1 }"; }
trap 'for program in $programs; do kill -s KILL "$program" "-$program" 2>/dev/null; done; cd / && rm -rf "$folder"' EXIT
`;

/** The number of pipes to create at once, since each call of `mkfifo` starts a process. */
const PIPE_BATCH = 16;

/**
 * A helper shell that starts untraced programs, and kills them when this process exits. Node cannot manage
 * them directly, because it reports child exits through the event loop, which a simulation blocks.
 */
export class Launcher {
  /** A temporary folder for the programs' pipes and files. Removed when this process exits. */
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-programs-'));
  readonly #commandsFd: number;
  readonly #unusedPipes: string[] = [];
  #pipeCount = 0;

  constructor() {
    const path = this.takePipe();
    // Opening one end of a named pipe blocks until the other is open, so both are opened first.
    const bothEnds = openSync(path, constants.O_RDWR);
    const input = openSync(path, constants.O_RDONLY);
    this.#commandsFd = openSync(path, constants.O_WRONLY);
    // Queue the preamble before the shell starts, so that it cleans up even if this process dies right away.
    this.run(`folder=${quoteWord(this.folder)}${SHELL_PREAMBLE}`);
    const shell = spawn('/bin/sh', [], {
      stdio: [input, 'ignore', 'ignore'],
      cwd: this.folder,
      // In its own session, the shell survives a signal to this process group, and can clean up.
      detached: true,
    });
    shell.unref();
    closeSync(bothEnds);
    closeSync(input);
  }

  /** Returns the path of a new named pipe. None is reused, as a killed program may briefly keep reading. */
  takePipe(): string {
    if (this.#unusedPipes.length === 0) {
      const paths = Array.from({ length: PIPE_BATCH }, (_, index) =>
        join(this.folder, `pipe${this.#pipeCount + index}`),
      );
      execFileSync('mkfifo', paths);
      this.#pipeCount += PIPE_BATCH;
      this.#unusedPipes.push(...paths);
    }
    return this.#unusedPipes.pop() ?? this.takePipe();
  }

  /** Sends script lines to the shell. They must not block, or later commands would be held up. */
  run(lines: string): void {
    const bytes = Buffer.from(`${lines}\n`);
    for (let written = 0; written < bytes.length; ) written += writeSync(this.#commandsFd, bytes, written);
  }

  /** Ends the shell and all programs. */
  close(): void {
    closeSync(this.#commandsFd);
    rmSync(this.folder, { recursive: true, force: true });
  }
}

let sharedLauncher: Launcher | undefined;

/** Returns the launcher that all programs of this process share. */
export function getLauncher(): Launcher {
  sharedLauncher ??= new Launcher();
  return sharedLauncher;
}
