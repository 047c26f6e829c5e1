import { connect, type Socket } from 'node:net';
import type { Outcome, Protocol } from './protocols.ts';

/** Delay before a lost connection is opened again. Unit: milliseconds. */
const RECONNECT_DELAY_MS = 20;

/** One connection of a client, with one request at a time. It is opened again if it is lost. */
export class Connection {
  readonly #port: number;
  readonly #protocol: Protocol;
  readonly #onIdle: (connection: Connection) => void;
  readonly #onReply: (outcome: Outcome, dueAt: number) => void;
  #socket: Socket | undefined;
  #received = '';
  #dueAt = 0;
  #isWaiting = false;
  #isClosed = false;

  /**
   * @param onIdle called whenever it can send a request
   * @param onReply called with the outcome of each request, and the time at which it was due
   */
  constructor(
    port: number,
    protocol: Protocol,
    onIdle: (connection: Connection) => void,
    onReply: (outcome: Outcome, dueAt: number) => void,
  ) {
    this.#port = port;
    this.#protocol = protocol;
    this.#onIdle = onIdle;
    this.#onReply = onReply;
    this.#open();
  }

  /** When the open request was due; undefined if there is none. */
  get waitsSince(): number | undefined {
    return this.#isWaiting ? this.#dueAt : undefined;
  }

  /** @param dueAt when the request should have been sent */
  send(text: string, dueAt: number): void {
    this.#dueAt = dueAt;
    this.#isWaiting = true;
    this.#socket?.write(text, 'latin1');
  }

  close(): void {
    this.#isClosed = true;
    this.#socket?.destroy();
  }

  #open(): void {
    const socket = connect({ port: this.#port, host: '127.0.0.1', noDelay: true });
    this.#socket = socket;
    this.#received = '';
    socket.setEncoding('latin1');
    socket.on('connect', () => this.#onIdle(this));
    socket.on('data', (part: string) => this.#receive(part));
    socket.on('error', () => {});
    socket.on('close', () => {
      if (this.#isClosed) return;
      if (this.#isWaiting) this.#finish('failed');
      setTimeout(() => this.#isClosed || this.#open(), RECONNECT_DELAY_MS);
    });
  }

  #receive(part: string): void {
    this.#received = this.#received === '' ? part : this.#received + part;
    const reply = this.#protocol.parseReply(this.#received);
    if (reply === undefined) return;
    this.#received = this.#received.slice(reply.length);
    this.#finish(reply.outcome);
    this.#onIdle(this);
  }

  #finish(outcome: Outcome): void {
    this.#isWaiting = false;
    this.#onReply(outcome, this.#dueAt);
  }
}
