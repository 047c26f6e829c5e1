import { StringDecoder } from 'node:string_decoder';
import { findHosts, getAddress } from '../net/addresses.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { Connection, ConnectionUser } from '../tcp/connection.ts';
import type { TcpStack } from '../tcp/tcp-stack.ts';
import type { ProgramInput, ProgramOutput, ServerProgram } from './server-program.ts';

const NANOSECONDS_PER_TICK = 1_000_000;
/**
 * A program that needs more steps than this within one simulator tick is assumed to be in an endless loop.
 */
const MAX_STEPS_PER_TICK = 10_000;
/** How long Linux retries a connection attempt before it times out. Source: tcp(7), tcp_syn_retries. */
const CONNECT_TIMEOUT_MS = 127_000;
/**
 * With this many unsent bytes the program may be blocked on a write, so it is woken as soon as some are sent.
 */
const LARGE_BACKLOG_BYTES = 64 * 1024;
/** Source: errno(3). */
const ERRNO = { ECONNRESET: 104, ETIMEDOUT: 110, ECONNREFUSED: 111 } as const;
const NO_BYTES = new Uint8Array();
/** A placeholder listener for a new connection, until `#register` provides the real one. */
const IGNORE_EVENTS: ConnectionUser = {
  onOpen: () => {},
  onData: () => true,
  onEnd: () => {},
  onError: () => {},
};

interface OpenConnection {
  readonly connection: Connection;
  unsentBytes: number;
  isPaused: boolean;
}

/**
 * Runs a service that is an external program, such as a database server, on a simulated host. It steps the
 * program in virtual time, and bridges the program's sockets to the host's simulated TCP stack.
 */
export class CommandProcess {
  readonly #process: ServiceProcess;
  readonly #stack: TcpStack;
  readonly #program: ServerProgram;
  readonly #connections = new Map<number, OpenConnection>();
  #pendingInputs: ProgramInput[] = [];
  /** Accepted connections get odd ids. Those that the program opens itself have even ids. */
  #lastAcceptedId = -1;
  #isScheduled = false;
  #stopWakeTimer: (() => void) | undefined;
  /** The virtual time of the program's latest step, in nanoseconds. */
  #programTime = 0;
  /** Holds back a character that is split between two writes. */
  readonly #outputDecoder = new StringDecoder();
  /** Output after the last line break. */
  #partialLine = '';

  constructor(process: ServiceProcess, stack: TcpStack, program: ServerProgram) {
    this.#process = process;
    this.#stack = stack;
    this.#program = program;
  }

  start(): void {
    this.#runSoon();
  }

  #runSoon(): void {
    if (this.#isScheduled || this.#process.hasExited) return;
    this.#isScheduled = true;
    this.#process.addImmediate(() => {
      this.#isScheduled = false;
      this.#run();
    });
  }

  /** Steps the program until it blocks on input or sleeps past the current tick. */
  #run(): void {
    this.#stopWakeTimer?.();
    this.#stopWakeTimer = undefined;
    const tick = this.#process.now;
    const tickEnd = (tick + 1) * NANOSECONDS_PER_TICK;
    this.#programTime = Math.max(this.#programTime, tick * NANOSECONDS_PER_TICK);
    for (let steps = 0; steps < MAX_STEPS_PER_TICK; steps += 1) {
      const inputs = this.#pendingInputs;
      this.#pendingInputs = [];
      const { records, wakeAt, ended } = this.#program.run(this.#programTime, inputs);
      for (const record of records) this.#handleOutput(record);
      if (ended !== undefined) return this.#handleEnd(ended);
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEnd) {
        const delayTicks = Math.floor(wakeAt / NANOSECONDS_PER_TICK) - tick;
        this.#stopWakeTimer = this.#process.startTimer(delayTicks, () => this.#run());
        return;
      }
      this.#programTime = Math.max(this.#programTime, wakeAt);
    }
    throw new Error(`it went on ${MAX_STEPS_PER_TICK} times within one millisecond`);
  }

  #handleEnd(reason: string): void {
    // `exit` throws, so the rest handles failures only.
    if (reason === 'exit status 0') this.#process.exit(0);
    const errorOutput = this.#program.lastErrorOutput();
    const details = errorOutput === '' ? '' : `\nIt wrote last to its standard error:\n${errorOutput}`;
    throw new Error(`it ended: ${reason}${details}`);
  }

  #handleOutput(record: ProgramOutput): void {
    const { kind, connection: id, number: port, bytes } = record;
    switch (kind) {
      case 'listen':
        this.#stack.listen(port, (connection) => this.#accept(connection, port));
        return;
      case 'unlisten':
        return this.#stack.closeServer(port);
      case 'connect':
        return this.#connect(id, Buffer.from(bytes).toString(), port);
      case 'output':
        return this.#recordOutput(this.#outputDecoder.write(bytes));
      default:
        this.#handleConnectionOutput(record, this.#connections.get(id));
    }
  }

  /** Handles the records `data`, `full`, `reset` and `end`. Those of a closed connection are ignored. */
  #handleConnectionOutput(
    { kind, connection: id, number: flag, bytes }: ProgramOutput,
    entry: OpenConnection | undefined,
  ): void {
    if (entry === undefined) return;
    const { connection } = entry;
    if (kind === 'data') {
      entry.unsentBytes += bytes.length;
      connection.write(Buffer.from(bytes), () => this.#handleSent(id, entry, bytes.length));
    } else if (kind === 'full') {
      entry.isPaused = flag === 1;
      if (!entry.isPaused) connection.read();
    } else if (kind === 'reset') {
      connection.reset();
      this.#connections.delete(id);
    } else if (flag === 1) {
      // The program closed the socket, rather than only shutting down its writing side.
      connection.close();
      this.#connections.delete(id);
    } else connection.end();
  }

  #handleSent(id: number, entry: OpenConnection, size: number): void {
    const wasBacklogged = entry.unsentBytes >= LARGE_BACKLOG_BYTES;
    entry.unsentBytes -= size;
    this.#pendingInputs.push({ kind: 'sent', connection: id, number: size, bytes: NO_BYTES });
    if (wasBacklogged) this.#runSoon();
  }

  /** Queues a record and wakes the program. `ProgramInput` defines `number` and `bytes` for each kind. */
  #sendInput(kind: ProgramInput['kind'], connection: number, number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection, number, bytes });
    this.#runSoon();
  }

  #accept(connection: Connection, port: number): ConnectionUser {
    this.#lastAcceptedId += 2;
    const id = this.#lastAcceptedId;
    const peer = `${this.#peerAddress(connection.remoteHost)} ${connection.remotePort}\n`;
    return this.#register(id, connection, () => this.#sendInput('accept', id, port, Buffer.from(peer)));
  }

  /**
   * Returns the client address that the program sees. Many servers accept only local clients by default, so
   * clients from other services appear as 127.0.0.1. Hosts of the same service see each other's real
   * addresses, which they may need for clustering.
   */
  #peerAddress(host: number): string {
    const { hosts, plan } = this.#process;
    return hosts[host - 1]?.process?.service === plan.service ? getAddress(host) : '127.0.0.1';
  }

  #connect(id: number, address: string, port: number): void {
    const [host] = findHosts(this.#process, address);
    // No host has this address, so its packets are lost and the attempt times out.
    if (host === undefined)
      return void this.#process.startTimer(CONNECT_TIMEOUT_MS, () =>
        this.#sendInput('reset', id, ERRNO.ETIMEDOUT),
      );
    const connection = this.#stack.connect(host, port, IGNORE_EVENTS);
    connection.user = this.#register(id, connection, () => this.#sendInput('open', id, connection.localPort));
  }

  #register(id: number, connection: Connection, onOpen: () => void): ConnectionUser {
    const entry: OpenConnection = { connection, unsentBytes: 0, isPaused: false };
    this.#connections.set(id, entry);
    return {
      onOpen,
      onData: (bytes) => {
        this.#sendInput('data', id, 0, bytes);
        return !entry.isPaused;
      },
      onEnd: () => this.#sendInput('end', id),
      onError: (code) => {
        this.#connections.delete(id);
        this.#sendInput('reset', id, ERRNO[code]);
      },
    };
  }

  #recordOutput(text: string): void {
    const lines = `${this.#partialLine}${text}`.split('\n');
    this.#partialLine = lines.pop() ?? '';
    for (const line of lines) if (line.trim() !== '') this.#process.note(line);
  }
}
