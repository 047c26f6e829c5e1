import { StringDecoder } from 'node:string_decoder';
import type { Connection, ConnectionHandler } from '../../sim/kernel/connection.ts';
import { CONNECT_TIMEOUT_MS, IGNORE_EVENTS } from '../../sim/kernel/connection.ts';
import type { TcpStack } from '../../sim/kernel/tcp-stack.ts';
import { findHosts, getAddress } from '../node/net/addresses.ts';
import type { ServiceProcess } from '../node/process/service-process.ts';
import type { ProgramInput, ProgramOutput, ServerProgram } from './server-program.ts';

const NANOSECONDS_PER_TICK = 1_000_000;
/** A program that needs more steps than this within one tick is assumed to be in an endless loop. */
const MAX_STEPS_PER_TICK = 10_000;
/** With this many unsent bytes the program may be blocked on a write, so it is woken once some are sent. */
const LARGE_BACKLOG_BYTES = 64 * 1024;
/** Source: errno(3). */
const ERRNO = { ECONNRESET: 104, ETIMEDOUT: 110, ECONNREFUSED: 111 } as const;
const NO_BYTES = new Uint8Array();

/** A socket that the program has open. */
interface ProgramSocket {
  readonly connection: Connection;
  unsentBytes: number;
  isPaused: boolean;
}

/**
 * Runs a service that is an external program, such as a database server, on a simulated host. It steps the
 * program in virtual time, and bridges the program's sockets to the host's simulated TCP stack.
 * `ProtocolNode` puts the host's name before the errors thrown here, which can enter the trace.
 */
export class CommandProcess {
  readonly #process: ServiceProcess;
  readonly #stack: TcpStack;
  readonly #program: ServerProgram;
  readonly #sockets = new Map<number, ProgramSocket>();
  #pendingInputs: ProgramInput[] = [];
  /** Accepted connections get odd ids. Those that the program opens itself have even ids. */
  #nextAcceptedId = 1;
  #isScheduled = false;
  #stopWakeTimer: (() => void) | undefined;
  /** The virtual time of the program's latest step. */
  #programTimeNs = 0;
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
    const tickEndNs = (tick + 1) * NANOSECONDS_PER_TICK;
    this.#programTimeNs = Math.max(this.#programTimeNs, tick * NANOSECONDS_PER_TICK);
    for (let stepCount = 0; stepCount < MAX_STEPS_PER_TICK; stepCount += 1) {
      const inputs = this.#pendingInputs;
      this.#pendingInputs = [];
      const { records, wakeAt, ended } = this.#program.run(this.#programTimeNs, inputs);
      for (const record of records) this.#handleOutput(record);
      if (ended !== undefined) return this.#handleEnd(ended);
      if (wakeAt === undefined) return;
      if (wakeAt >= tickEndNs) {
        const delayTicks = Math.floor(wakeAt / NANOSECONDS_PER_TICK) - tick;
        this.#stopWakeTimer = this.#process.startTimer(delayTicks, () => this.#run());
        return;
      }
      this.#programTimeNs = Math.max(this.#programTimeNs, wakeAt);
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

  #handleOutput({ kind, connection: id, number, bytes }: ProgramOutput): void {
    if (kind === 'listen') this.#stack.listen(number, (connection) => this.#accept(connection, number));
    else if (kind === 'unlisten') this.#stack.closeServer(/* port */ number);
    else if (kind === 'connect') this.#connect(id, Buffer.from(bytes).toString(), /* port */ number);
    else if (kind === 'output') this.#logOutputLines(this.#outputDecoder.write(bytes));
    else if (kind === 'data') this.#write(id, bytes);
    else if (kind === 'full') this.#setPaused(id, number === 1);
    else if (kind === 'reset') this.#removeSocket(id)?.reset();
    // An `end` either closes the socket, or only shuts down its writing side.
    else if (number === 1) this.#removeSocket(id)?.close();
    else this.#sockets.get(id)?.connection.end();
  }

  #write(id: number, bytes: Uint8Array): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    socket.unsentBytes += bytes.length;
    socket.connection.write(Buffer.from(bytes).toString('latin1'), () =>
      this.#handleSent(id, socket, bytes.length),
    );
  }

  #setPaused(id: number, isPaused: boolean): void {
    const socket = this.#sockets.get(id);
    if (socket === undefined) return;
    socket.isPaused = isPaused;
    if (!isPaused) socket.connection.resume();
  }

  /** Forgets a socket and returns its connection, or undefined if it was closed already. */
  #removeSocket(id: number): Connection | undefined {
    const socket = this.#sockets.get(id);
    this.#sockets.delete(id);
    return socket?.connection;
  }

  #handleSent(id: number, socket: ProgramSocket, size: number): void {
    const wasBacklogged = socket.unsentBytes >= LARGE_BACKLOG_BYTES;
    socket.unsentBytes -= size;
    this.#pendingInputs.push({ kind: 'sent', connection: id, number: size, bytes: NO_BYTES });
    if (wasBacklogged) this.#runSoon();
  }

  /** Queues a record and wakes the program. `ProgramInput` defines `number` and `bytes` for each kind. */
  #sendInput(kind: ProgramInput['kind'], connection: number, number = 0, bytes: Uint8Array = NO_BYTES): void {
    this.#pendingInputs.push({ kind, connection, number, bytes });
    this.#runSoon();
  }

  #accept(connection: Connection, port: number): ConnectionHandler {
    const id = this.#nextAcceptedId;
    this.#nextAcceptedId += 2;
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
    connection.handler = this.#register(id, connection, () =>
      this.#sendInput('open', id, connection.localPort),
    );
  }

  #register(id: number, connection: Connection, onOpen: () => void): ConnectionHandler {
    const socket: ProgramSocket = { connection, unsentBytes: 0, isPaused: false };
    this.#sockets.set(id, socket);
    return {
      onOpen,
      onData: (text) => {
        const bytes = Buffer.from(text, 'latin1');
        this.#sendInput('data', id, 0, bytes);
        return !socket.isPaused;
      },
      onEnd: () => this.#sendInput('end', id),
      onError: (code) => {
        this.#sockets.delete(id);
        this.#sendInput('reset', id, ERRNO[code]);
      },
    };
  }

  #logOutputLines(text: string): void {
    const lines = `${this.#partialLine}${text}`.split('\n');
    this.#partialLine = lines.pop() ?? '';
    for (const line of lines) if (line.trim() !== '') this.#process.note(line);
  }
}
