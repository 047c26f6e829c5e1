import { findHosts, getAddress } from '../net/addresses.ts';
import type { ServiceProcess } from '../process/service-process.ts';
import type { Connection, ConnectionUser } from '../tcp/connection.ts';
import type { TcpStack } from '../tcp/tcp-stack.ts';
import type { ProgramInput, ProgramOutput, ServerProgram } from './server-program.ts';

const NANOSECONDS_PER_TICK = 1_000_000;
/** Limit for steps of the program within one tick of the simulator. More are taken for an endless loop. */
const MAX_STEPS_PER_TICK = 10_000;
/**
 * How long Linux repeats the first packet of a connection before it gives up. Source: tcp(7), tcp_syn_retries.
 */
const CONNECT_TIMEOUT_MS = 127_000;
/**
 * If more bytes than this are unsent, the program is run as soon as some of them are sent, since it may wait
 * for that.
 */
const LARGE_BACKLOG_BYTES = 64 * 1024;
/** Source: errno(3). */
const ERRNO = { ECONNRESET: 104, ETIMEDOUT: 110, ECONNREFUSED: 111 } as const;
const NO_BYTES = new Uint8Array();
/** Ignores the events of a connection until the program has been registered as its user. */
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
 * Runs a program in any language on a simulated host. Its sockets are connections of the host's simulated TCP
 * stack.
 */
export class CommandProcess {
  readonly #process: ServiceProcess;
  readonly #stack: TcpStack;
  readonly #program: ServerProgram;
  readonly #connections = new Map<number, OpenConnection>();
  #pendingInputs: ProgramInput[] = [];
  /**
   * The last number given to an accepted connection. These numbers are odd; the program numbers its own
   * connections.
   */
  #lastAcceptedId = -1;
  #isScheduled = false;
  #stopTimer: (() => void) | undefined;
  /** The latest time that the program was run at. Unit: nanoseconds. */
  #programTime = 0;
  /** The beginning of an output line whose end has not been written yet. */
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

  /** Runs the program repeatedly until it waits for input, or for a time after the current tick. */
  #run(): void {
    this.#stopTimer?.();
    this.#stopTimer = undefined;
    const { now } = this.#process;
    const tickEnd = (now + 1) * NANOSECONDS_PER_TICK;
    this.#programTime = Math.max(this.#programTime, now * NANOSECONDS_PER_TICK);
    for (let steps = 0; steps < MAX_STEPS_PER_TICK; steps += 1) {
      const inputs = this.#pendingInputs;
      this.#pendingInputs = [];
      const { records, wakeAt, ended } = this.#program.run(this.#programTime, inputs);
      for (const record of records) this.#handleOutput(record);
      if (ended !== undefined) return this.#handleEnd(ended);
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEnd) {
        this.#stopTimer = this.#process.startTimer(Math.floor(wakeAt / NANOSECONDS_PER_TICK) - now, () =>
          this.#run(),
        );
        return;
      }
      this.#programTime = Math.max(this.#programTime, wakeAt);
    }
    throw new Error(`it went on ${MAX_STEPS_PER_TICK} times within one millisecond`);
  }

  #handleEnd(reason: string): void {
    if (reason === 'exit status 0') this.#process.exit(0);
    const errorOutput = this.#program.lastErrorOutput();
    throw new Error(
      `it ended: ${reason}${errorOutput === '' ? '' : `\nIt wrote last to its standard error:\n${errorOutput}`}`,
    );
  }

  #handleOutput(record: ProgramOutput): void {
    const { kind, connection: id, number, bytes } = record;
    switch (kind) {
      case 'listen':
        this.#stack.listen(number, (connection) => this.#accept(connection, number));
        return;
      case 'unlisten':
        return this.#stack.closeServer(number);
      case 'connect':
        return this.#connect(id, decodeText(bytes), number);
      case 'output':
        return this.#recordOutput(decodeText(bytes));
      default:
        this.#handleConnectionOutput(record, this.#connections.get(id));
    }
  }

  #handleConnectionOutput(
    { kind, connection: id, number, bytes }: ProgramOutput,
    entry: OpenConnection | undefined,
  ): void {
    if (entry === undefined) return;
    const { connection } = entry;
    if (kind === 'data') {
      entry.unsentBytes += bytes.length;
      connection.write(Buffer.from(bytes), () => this.#handleSent(id, entry, bytes.length));
    } else if (kind === 'full') {
      entry.isPaused = number === 1;
      if (!entry.isPaused) connection.read();
    } else {
      if (kind === 'reset') connection.reset();
      else if (number === 1) connection.close();
      else connection.end();
      if (kind === 'reset' || number === 1) this.#connections.delete(id);
    }
  }

  #handleSent(id: number, entry: OpenConnection, size: number): void {
    const wasBacklogged = entry.unsentBytes >= LARGE_BACKLOG_BYTES;
    entry.unsentBytes -= size;
    this.#pendingInputs.push({ kind: 'sent', connection: id, number: size, bytes: NO_BYTES });
    if (wasBacklogged) this.#runSoon();
  }

  #sendInput(kind: ProgramInput['kind'], connection: number, number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection, number, bytes });
    this.#runSoon();
  }

  #accept(connection: Connection, port: number): ConnectionUser {
    this.#lastAcceptedId += 2;
    const id = this.#lastAcceptedId;
    const peer = `${this.#peerAddress(connection.remote)} ${connection.remotePort}\n`;
    return this.#register(id, connection, () => this.#sendInput('accept', id, port, Buffer.from(peer)));
  }

  /**
   * Many servers accept only clients of their own machine unless they are configured, so clients of other
   * services appear as 127.0.0.1. Hosts of the same service see each other's real addresses, since they may
   * have to find each other.
   */
  #peerAddress(host: number): string {
    const { hosts, plan } = this.#process;
    return hosts[host - 1]?.process?.service === plan.service ? getAddress(host) : '127.0.0.1';
  }

  #connect(id: number, address: string, port: number): void {
    const [host] = findHosts(this.#process, address);
    // No host has this address, so packets to it are lost, and the attempt to connect times out.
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

function decodeText(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString();
}
