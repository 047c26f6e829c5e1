import { type ChildProcess, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { must } from '../../../src/base/lib/assert.ts';
import { application } from '../../cli/application.ts';
import { freePorts } from '../../free-ports.ts';
import { TIMEOUT_MS, until } from '../../until.ts';
import { send } from './clients.ts';

/**
 * Makes a call that retries until its timeout, and then fails. On a busy machine no attempt may end in that time, so
 * the timeout doubles until the error has the `wanted` message, up to a limit.
 */
export async function failInTime(
  firstMs: number,
  wanted: RegExp,
  call: (timeoutMs: number) => Promise<unknown>,
): Promise<unknown> {
  for (let timeoutMs = firstMs; ; timeoutMs *= 2) {
    try {
      return await call(timeoutMs);
    } catch (error) {
      if (wanted.test((error as Error).message) || timeoutMs > TIMEOUT_MS / 8) throw error;
    }
  }
}

/** A process that another test has just forked holds a closed listener until it executes its program. */
export function untilPortIsClosed(port: number): Promise<true> {
  const probe = (): Promise<true | undefined> =>
    new Promise((resolve) => {
      const socket = connect(port, '127.0.0.1', () => resolve(void socket.destroy()));
      socket.once('error', () => resolve(true));
    });
  return until('a closed port', probe);
}

/** A process of the Application, until it is stopped. */
export class Running {
  readonly process: ChildProcess;
  readonly ended: Promise<number | null>;
  output = '';

  constructor(
    args: readonly string[],
    environment: Readonly<Record<string, string>> = {},
    program: string = application,
  ) {
    const { PATH = '' } = process.env;
    // However the tests end, the IPC channel closes, and the process exits with it.
    const stdio = ['ignore', 'pipe', 'pipe', 'ipc'] as const;
    // Without --data, a node keeps its keys below its working folder.
    const cwd = args.includes('serve') ? mkdtempSync(join(tmpdir(), 'orrery-serve-')) : undefined;
    this.process = spawn(program, args, { cwd, env: { PATH, ...environment }, stdio: [...stdio] });
    if (cwd !== undefined) this.process.once('exit', () => rmSync(cwd, { recursive: true, force: true }));
    this.process.stdout?.on('data', (part) => this.#collect(part));
    this.process.stderr?.on('data', (part) => this.#collect(part));
    this.ended = new Promise((resolve) => this.process.once('close', (code) => resolve(code)));
  }

  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> {
    this.process.kill(signal);
    return this.ended;
  }

  /** Resolves when the output contains the text. */
  async says(text: string): Promise<void> {
    let isOver = false;
    void this.ended.then(() => {
      isOver = true;
    });
    await until(`'${text}' in ${this.output}`, async () => {
      if (this.output.includes(text)) return true;
      if (isOver) throw new Error(`it ended without '${text}': ${this.output}`);
      return undefined;
    });
  }

  #collect(part: unknown): void {
    this.output += String(part);
  }
}

function killIfRunning(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ESRCH')) throw error;
  }
}

interface NodeReport {
  readonly node_id: number;
  readonly address: string;
  readonly status: string;
  readonly starts: number;
  /** Null while it is down. */
  readonly pid: number | null;
}

/** A cluster in processes, with its own ports and folder. */
export class TestCluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'orrery-cluster-'));
  readonly #size: number;
  readonly #first: number;
  readonly #running: Running;

  private constructor(size: number, first: number, flags: readonly string[]) {
    this.#size = size;
    this.#first = first;
    const settings = ['--nodes', String(size), '--port', String(first), '--data', this.folder];
    // The tests check results, not speed: this timeout is not reached on a busy machine.
    this.#running = new Running(['cluster', ...settings, '--operation-timeout-ms', '5000', ...flags]);
  }

  static async start(size: number, flags: readonly string[] = []): Promise<TestCluster> {
    const cluster = new TestCluster(size, await freePorts(size + 1), flags);
    await cluster.#running.says('ready; Ctrl-C stops it');
    return cluster;
  }

  get controller(): string {
    return `http://127.0.0.1:${this.#first}`;
  }

  /** @returns the address of a node; numbers begin at 1 */
  node(number: number): string {
    return `127.0.0.1:${this.#first + number}`;
  }

  get nodes(): readonly string[] {
    return Array.from({ length: this.#size }, (_, index) => this.node(index + 1));
  }

  get output(): string {
    return this.#running.output;
  }

  async report(): Promise<readonly NodeReport[]> {
    const { body } = await send('GET', `${this.controller}/status`);
    return (JSON.parse(body) as { readonly nodes: readonly NodeReport[] }).nodes;
  }

  signalController(signal: NodeJS.Signals): void {
    this.#running.process.kill(signal);
  }

  /** Kills nodes, by default as a power failure would. */
  async kill(numbers: readonly number[], signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    const report = await this.report();
    for (const number of numbers) {
      const pid = report[number - 1]?.pid;
      if (pid !== null) killIfRunning(must(pid, 'its process'), signal);
    }
  }

  /** Resolves when every node has started this often, is ready, and sees all others as alive. */
  async waitUntilHealthy(starts: readonly number[]): Promise<void> {
    await until('a healthy cluster', async () => {
      const report = await this.report();
      if (
        report.some(
          ({ status, starts: startCount }, index) => status !== 'online' || startCount < (starts[index] ?? 1),
        )
      )
        return undefined;
      const views = await Promise.all(this.nodes.map((node) => send('GET', `http://${node}/nodes`)));
      const seesAllNodes = ({ body }: { readonly body: string }) =>
        body.split('"alive"').length - 1 === this.#size;
      return views.every(seesAllNodes) ? true : undefined;
    });
  }

  async stop(): Promise<number | null> {
    // A test that has failed may have left it frozen.
    this.signalController('SIGCONT');
    const status = await this.#running.stop();
    rmSync(this.folder, { recursive: true, force: true });
    return status;
  }
}
