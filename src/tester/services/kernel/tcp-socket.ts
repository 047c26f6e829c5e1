import { must } from '../../../base/lib/assert.ts';
import { Queue } from '../../../base/lib/queue.ts';
import type { ConnectionEvent } from '../../../sim/trace/socket-event.ts';
import { LOOPBACK_ADDRESS } from '../../plan/addresses.ts';
import type { Connection, ConnectionError, KeepAlive } from './connection.ts';
import type { Machine } from './machine.ts';
import type { SocketWatcher } from './monitor.ts';
import type { KernelProcess } from './process.ts';
import type { Gate } from './read-gates.ts';
import type { StreamFilter } from './stream-filter.ts';

/** Receives the events of a socket, each in a task of its process. */
export interface SocketHandler {
  /** The connection that the process asked for has been established. */
  onOpen?(): void;
  /** @returns false to stop reading until `resume` is called */
  onData(bytes: string): boolean;
  onEnd(): void;
  /** Comes after the data that arrived before the error, as on Linux. */
  onError(code: ConnectionError): void;
}

export const IGNORE_EVENTS: SocketHandler = { onData: () => true, onEnd: () => {}, onError: () => {} };

/** A write that is waiting for room in the send buffer. */
interface PendingWrite {
  bytes: string;
  readonly onDone: (error?: ConnectionError) => void;
}

/** A process's end of a TCP connection. */
export class TcpSocket {
  handler: SocketHandler = IGNORE_EVENTS;
  readonly connection: Connection;
  readonly process: KernelProcess;
  /** Set if the program takes every write for done, so that `close` must still send those that wait. */
  keepsPendingWrites = false;
  readonly #machine: Machine;
  /** Has the kernel send for this socket at the end of the step. */
  readonly #markActive: (socket: TcpSocket) => void;
  readonly #forget: () => void;
  readonly #filter: StreamFilter | undefined;
  readonly #watcher: SocketWatcher | undefined;
  #pendingWrites = new Queue<PendingWrite>();
  /** Bytes that count as written, and enter the send buffer when a blocking call of the process returns. */
  #heldBackBytes = 0;
  #readBytes = 0;
  #isEndPending = false;
  #isReading = true;
  #isClosed = false;
  /** Whether something on the path has ended both directions in order. */
  #isCut = false;
  /** Whether the next read begins a message: the first one, or the first after a write. */
  #isAtMessage = true;
  #isDeliveryPosted = false;
  readonly #reported = { open: false, end: false, error: false };

  constructor(
    machine: Machine,
    process: KernelProcess,
    connection: Connection,
    markActive: (socket: TcpSocket) => void,
  ) {
    this.#machine = machine;
    this.process = process;
    this.connection = connection;
    this.#markActive = markActive;
    const { isClient, remoteHost, port } = connection.identity;
    this.#reported.open = !isClient;
    this.#filter = isClient ? machine.createFilter?.(remoteHost, port) : undefined;
    this.#forget = process.hold(() => this.close());
    connection.onChange = (isMoreComing) => this.#handleChange(isMoreComing);
    this.observe(isClient ? { kind: 'connect', server: remoteHost, port } : { kind: 'accept' });
    this.#watcher = machine.monitor?.watchSocket(this, machine.host);
    this.#handleChange(false);
  }

  /** Names the connection for an observer. It is the same at both ends. */
  get key(): string {
    const { isClient, remoteHost, id } = this.connection.identity;
    return `${isClient ? this.#machine.host : remoteHost}/${id}`;
  }

  /** Tells the run's observer, if there is one, of something that the process does with this socket. */
  observe(event: ConnectionEvent): void {
    const { observer, host } = this.#machine;
    if (observer === undefined) return;
    const side = this.connection.identity.isClient ? 'client' : 'server';
    this.process.inTurn(() =>
      observer.record(
        Object.assign({ tick: this.#machine.now, host, connection: this.key, side } as const, event),
      ),
    );
  }

  get isClient(): boolean {
    return this.connection.identity.isClient;
  }

  get remoteHost(): number {
    return this.connection.identity.remoteHost;
  }

  get remotePort(): number {
    const { isClient, port, id } = this.connection.identity;
    return isClient ? port : Number.parseInt(id, 10);
  }

  get localPort(): number {
    const { isClient, port, id } = this.connection.identity;
    return isClient ? Number.parseInt(id, 10) : port;
  }

  get remoteAddress(): string {
    return this.connection.identity.loopback
      ? LOOPBACK_ADDRESS
      : this.#machine.names.getAddress(this.remoteHost);
  }

  get localAddress(): string {
    return this.connection.identity.loopback
      ? LOOPBACK_ADDRESS
      : this.#machine.names.getAddress(this.#machine.host);
  }

  /** How much of the oldest unfinished write is still waiting for room in the send buffer. */
  get waitingBytes(): number {
    return this.#pendingWrites.first?.bytes.length ?? 0;
  }

  /** Writes bytes. `onDone` is called once the send buffer has taken them all, at once if they fit. */
  write(written: string, onDone: (error?: ConnectionError) => void): void {
    if (this.process.isHalted) return;
    const { error, output } = this.connection;
    if (error !== undefined) return onDone(this.#reported.error ? 'EPIPE' : error);
    if (this.#isClosed || this.#isEndPending) return onDone('EPIPE');
    if (output.hasEnded) return onDone(this.#isCut ? undefined : 'EPIPE');
    const filtered = this.#filterOutput(written);
    const bytes = filtered && (this.#watcher?.onWrite(filtered) ?? filtered);
    // The watcher may have broken the connection.
    if (bytes === '') return onDone(this.#isCut ? 'EPIPE' : this.connection.error);
    this.#isAtMessage = true;
    this.observe({ kind: 'write', bytes });
    if (this.#pendingWrites.length === 0 && bytes.length <= this.#freeBytes) {
      this.#addOutput(bytes);
      return onDone();
    }
    this.#pendingWrites.push({ bytes, onDone });
    this.#continueWriting();
  }

  /** Shuts down the writing side, after all that was written. */
  end(): void {
    if (this.process.isHalted) return;
    this.#isEndPending = true;
    this.#continueWriting();
  }

  /** Goes on reading after `onData` returned false. */
  resume(): void {
    if (this.#isReading) return;
    this.#isReading = true;
    this.#postDelivery();
  }

  setKeepAlive(keepAlive: KeepAlive | undefined): void {
    this.connection.setKeepAlive(keepAlive);
  }

  /** Closes the socket. The kernel still sends what it has taken, but unread data turns the close into a reset. */
  close(): void {
    if (this.#isClosed || this.process.isHalted) return;
    this.#isClosed = true;
    this.#forget();
    this.#watcher?.onEnd('close');
    if (!this.keepsPendingWrites) this.#pendingWrites = new Queue();
    this.connection.setKeepAlive(undefined);
    if (!this.connection.isOpen || this.connection.input.unreadBytes > 0) return this.reset();
    this.observe({ kind: 'close' });
    this.end();
  }

  /** Closes the socket with a reset, as SO_LINGER with a time of 0 does. */
  reset(): void {
    if (this.process.isHalted && !this.#isClosed) return;
    if (this.connection.error === undefined) this.observe({ kind: 'reset' });
    this.#isClosed = true;
    this.#forget();
    this.#watcher?.onEnd('close');
    this.process.inTurn(() => {
      // A real kernel has sent earlier writes by now.
      this.connection.sendOutput();
      this.connection.reset();
    });
  }

  /** Ends the connection at both ends, as a proxy or a firewall would. What has not been read is lost. */
  interrupt(how: 'reset' | 'close'): void {
    if (!this.connection.isOpen && how === 'reset') return this.#refuse();
    this.connection.input.discard();
    if (how === 'reset') return this.connection.reset();
    this.#isCut = true;
    for (const { onDone } of this.#takePendingWrites()) this.process.post(() => onDone('EPIPE'));
    this.process.inTurn(() => {
      this.connection.output.addEnd();
      this.#handleChange(false);
    });
  }

  /** From now on no segment gets through, or again all do. */
  setSilent(isSilent: boolean): void {
    this.connection.isSilent = isSilent;
    if (isSilent) this.connection.input.discard();
  }

  /** A refusal takes time, or a client that tries again at once would do so for ever in one millisecond. */
  #refuse(): void {
    this.connection.isSilent = true;
    this.#machine.startTimer(1, () => {
      this.connection.isSilent = false;
      this.connection.reset();
    });
  }

  *#takePendingWrites(): Iterable<PendingWrite> {
    for (let write = this.#pendingWrites.shift(); write !== undefined; write = this.#pendingWrites.shift())
      yield write;
  }

  #filterOutput(bytes: string): string {
    if (this.#filter === undefined) return bytes;
    const { sent, reply } = this.#filter.write(bytes);
    if (reply !== '') this.process.post(() => this.#isClosed || this.#passData(reply));
    return sent;
  }

  get #gate(): Gate | undefined {
    const { gates } = this.#machine;
    return gates.isEmpty
      ? undefined
      : gates.find(this.key, this.connection.identity.isClient ? 'client' : 'server');
  }

  get #freeBytes(): number {
    return this.connection.output.freeBytes - this.#heldBackBytes;
  }

  #addOutput(bytes: string): void {
    this.#heldBackBytes += bytes.length;
    this.process.inTurn(() => {
      this.#heldBackBytes -= bytes.length;
      this.connection.output.add(bytes);
      this.#markActive(this);
    });
  }

  #handleChange(isMoreComing: boolean): void {
    this.#markActive(this);
    if (this.#isCut) this.connection.input.discard();
    // Nobody can read data that arrives after the close.
    if (this.#isClosed && this.connection.input.unreadBytes > 0) return this.reset();
    this.#continueWriting();
    const { network, dice } = this.#machine;
    // The process may wake only after the rest of this millisecond's packets, and then reads them together.
    if (isMoreComing && !this.#isDeliveryPosted && network.reads !== 'whole' && dice.below(2) === 0) {
      this.#isDeliveryPosted = true;
      this.process.startTimer(0, () => this.#deliver());
    } else this.#postDelivery();
  }

  #continueWriting(): void {
    const { output, error } = this.connection;
    for (let write = this.#pendingWrites.first; write !== undefined; write = this.#pendingWrites.first) {
      const { bytes, onDone } = write;
      if (error === undefined) {
        const part = bytes.slice(0, this.#freeBytes);
        if (part !== '') this.#addOutput(part);
        write.bytes = bytes.slice(part.length);
        if (write.bytes !== '') return;
      }
      this.#pendingWrites.shift();
      this.process.post(() => onDone(error));
    }
    if (!this.#isEndPending) return;
    this.process.inTurn(() => {
      output.addEnd();
      this.#markActive(this);
    });
  }

  #postDelivery(): void {
    if (this.#isDeliveryPosted || this.#findEvent() === undefined) return;
    this.#isDeliveryPosted = true;
    this.process.post(() => this.#deliver());
  }

  #findEvent(): 'open' | 'gate' | 'data' | 'end' | 'error' | undefined {
    const { isOpen, input, error } = this.connection;
    if (this.#isClosed) return undefined;
    if (isOpen && !this.#reported.open) return 'open';
    if (!this.#isReading) return undefined;
    const gate = this.#gate;
    if (gate?.onReached !== undefined && gate.offset <= this.#readBytes && error === undefined) return 'gate';
    if (input.unreadBytes > 0) {
      if (gate === undefined || gate.offset > this.#readBytes) return 'data';
      gate.wake = () => this.#postDelivery();
      return gate.isEnd && !this.#reported.end ? 'end' : undefined;
    }
    if ((input.hasEnded || this.#isCut) && !this.#reported.end) return 'end';
    return error !== undefined && !this.#reported.error ? 'error' : undefined;
  }

  #deliver(): void {
    this.#isDeliveryPosted = false;
    const event = this.#findEvent();
    if (event === undefined || (event === 'data' && this.#stall())) return;
    if (event === 'gate') return this.#reachGate();
    const { input, error } = this.connection;
    const { network, dice } = this.#machine;
    const bytes =
      event === 'data'
        ? input.read(
            network.reads === 'whole' ? undefined : dice,
            (this.#gate?.offset ?? Infinity) - this.#readBytes,
          )
        : '';
    this.#readBytes += bytes.length;
    this.#watcher?.onRead(bytes.length);
    if (event === 'data' || event === 'end') this.#machine.onRead?.(this.remoteHost);
    if (event === 'data') this.observe({ kind: 'read', byteCount: bytes.length });
    else this.#reported[event] = true;
    if (event === 'error') this.observe({ kind: 'error', code: error ?? 'ECONNRESET' });
    if (event === 'end' || event === 'error') this.#watcher?.onEnd(event);
    // Before the handler runs, since it may throw and its process may survive that.
    this.#markActive(this);
    this.#postDelivery();
    if (event === 'open') this.handler.onOpen?.();
    else if (event === 'data') this.#passData(this.#filter?.read(bytes) ?? bytes);
    else if (event === 'error') this.handler.onError(error ?? 'ECONNRESET');
    else {
      this.#passData(this.#filter?.end() ?? '');
      this.handler.onEnd();
    }
  }

  #reachGate(): void {
    const gate = must(this.#gate, 'a gate');
    const { onReached } = gate;
    gate.onReached = undefined;
    onReached?.(this);
    this.#postDelivery();
  }

  /** Returns whether the read that is due has been put off. */
  #stall(): boolean {
    const stall =
      this.#isAtMessage && this.remoteHost !== this.#machine.host ? this.#machine.stalls?.draw() : undefined;
    this.#isAtMessage = false;
    if (stall === undefined) return false;
    this.#isDeliveryPosted = true;
    if (stall.isOfProcess) this.process.stall(stall.ms);
    this.#machine.startTimer(stall.ms, () => this.process.post(() => this.#deliver()));
    return true;
  }

  #passData(bytes: string): void {
    if (bytes !== '' && !this.handler.onData(bytes)) this.#isReading = false;
  }
}
