import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';

export interface NodeProcessOptions {
  /** The path of the Orrery script to run with `serve`. */
  readonly program: string;
  readonly flags: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** The file that the process's stderr is appended to. */
  readonly logPath: string;
}

/** One run of a node in a torture test: a child process to kill, pause and send fault commands to. */
export class NodeProcess {
  readonly #child: ChildProcess;
  /** Resolves when the process exits, with its signal or exit status. */
  readonly exited: Promise<string>;
  /** Resolves when the node reports that it is up, or when its process exits. */
  readonly listening: Promise<void>;
  #hasExited = false;
  #isExitExpected = false;

  constructor({ program, flags, environment, logPath }: NodeProcessOptions) {
    const logFd = openSync(logPath, 'a');
    const { PATH = '' } = process.env;
    this.#child = spawn(process.execPath, [program, 'serve', ...flags], {
      stdio: ['ignore', 'ignore', logFd, 'ipc'],
      // Use a separate process group, so that Ctrl-C reaches only the parent, which then stops the nodes.
      detached: true,
      env: { PATH, ...environment },
    });
    // The child has its own copy of the descriptor.
    closeSync(logFd);
    this.exited = new Promise((resolve) => {
      const finish = (cause: string): void => {
        this.#hasExited = true;
        resolve(cause);
      };
      this.#child.once('error', (error) => finish(error.message));
      this.#child.once('exit', (code, signal) => finish(signal ?? `status ${code}`));
    });
    this.listening = new Promise((resolve) => {
      this.#child.once('message', () => resolve());
      this.#child.once('exit', () => resolve());
    });
    // Ignore errors from signaling or messaging a process that has just exited.
    this.#child.on('error', () => {});
  }

  get hasExited(): boolean {
    return this.#hasExited;
  }

  /** Whether the node was asked to leave the ring, so that its exit is not a failure. */
  get isExitExpected(): boolean {
    return this.#isExitExpected;
  }

  /** Sends SIGKILL. Unlike in a power failure, unsynced writes survive in the OS page cache. */
  async kill(): Promise<void> {
    this.#child.kill('SIGKILL');
    await this.exited;
  }

  pause(): void {
    this.#child.kill('SIGSTOP');
  }

  resume(): void {
    this.#child.kill('SIGCONT');
  }

  /** Sends a `FaultCommand` (see `cluster/server/fault-injection`) over IPC, for clock and disk faults. */
  sendCommand(command: object): void {
    // With a callback, a failed send is not emitted as an error.
    if (this.#child.connected) this.#child.send(command, () => {});
  }

  /** Call this before asking the node to leave the ring, after which it exits. */
  expectExit(): void {
    this.#isExitExpected = true;
  }
}
