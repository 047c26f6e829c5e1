import type { ServiceProcess } from '../process/service-process.ts';
import type { Segment } from './segment.ts';

/**
 * Receives the events of a connection: usually a socket. A connection has no user after the process has closed
 * it.
 */
export interface ConnectionUser {
  onOpen?(): void;
  /** @returns false to pause the connection until `read` is called */
  onData(bytes: Buffer): boolean;
  onEnd(): void;
  onError(code: 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT'): void;
}

/**
 * Retransmission as in Linux: 6 times while a connection is opened, and 15 times for data. Source: tcp(7),
 * tcp_syn_retries and tcp_retries2.
 */
const OPENING_RETRIES = { firstDelayMs: 1_000, attempts: 7 };
const DATA_RETRIES = { firstDelayMs: 200, attempts: 16 };
const MAX_RETRY_DELAY_MS = 120_000;
/** Unanswered keep-alive probes, and the time between them. Source: Node's net.md, `socket.setKeepAlive`. */
const KEEP_ALIVE = { probes: 10, intervalMs: 1_000 };
/** Limit for segments that were sent and not acknowledged. */
const MAX_UNACKNOWLEDGED = 32;
/** Limit for segments that wait until the user reads them. */
const MAX_UNREAD = 32;

interface OutgoingSegment {
  readonly seq: number;
  readonly kind: 'open' | 'data' | 'end';
  readonly data: string | undefined;
  readonly onSent: (() => void) | undefined;
}

/**
 * One end of a TCP connection in the simulated operating system. It delivers data in order, retransmits lost
 * segments, and can outlive the socket and its process.
 */
export class Connection {
  user: ConnectionUser | undefined;
  readonly remote: number;
  readonly remotePort: number;
  readonly localPort: number;
  readonly #process: ServiceProcess;
  readonly #head: Pick<Segment, 'id' | 'fromClient' | 'port'>;
  /** Segments that were sent but not acknowledged, followed by those that have not been sent. */
  #outbox: OutgoingSegment[] = [];
  #unacknowledged = 0;
  #nextSeq = 0;
  #nextExpectedSeq = 0;
  readonly #outOfOrder = new Map<number, Segment>();
  #unread: Segment[] = [];
  #isReading = true;
  #isPeerPaused = false;
  #isOpen = false;
  /** Whether the last segment of this end has been queued. */
  #hasEnded = false;
  #isClosed = false;
  #mustAcknowledge = false;
  #retries = 0;
  #stopTimer: (() => void) | undefined;
  #keepAliveMs: number | undefined;
  #stopKeepAliveTimer: (() => void) | undefined;
  /** Whether a segment has arrived since the keep-alive timer was started. */
  #hasReceived = false;

  constructor(
    process: ServiceProcess,
    options: { head: Connection['head']; remote: number; remotePort: number; localPort: number },
  ) {
    this.#process = process;
    this.#head = options.head;
    this.remote = options.remote;
    this.remotePort = options.remotePort;
    this.localPort = options.localPort;
    // A server has already received the opening segment of the client.
    this.#nextExpectedSeq = options.head.fromClient ? 0 : 1;
    this.#queue('open');
  }

  get head(): Pick<Segment, 'id' | 'fromClient' | 'port'> {
    return this.#head;
  }

  /** @param onSent called when the operating system has taken the bytes */
  write(bytes: Buffer, onSent: () => void): void {
    this.#queue('data', onSent, bytes.toString('latin1'));
  }

  end(onSent?: () => void): void {
    this.#queue('end', onSent);
  }

  /** The user can receive more data. */
  read(): void {
    if (this.#isReading) return;
    this.#isReading = true;
    const unread = this.#unread;
    this.#unread = [];
    for (const segment of unread) this.#deliver(segment);
    if (unread.length >= MAX_UNREAD) this.#send('ack');
  }

  /** The process has closed its socket. */
  close(): void {
    this.user = undefined;
    if (this.#isClosed) return;
    this.setKeepAlive(undefined);
    if (!this.#isOpen && this.#head.fromClient) this.#dispose();
    else if (this.#unread.length > 0) this.reset();
    else this.end();
  }

  reset(): void {
    if (this.#isClosed) return;
    this.#send('reset');
    this.#dispose();
  }

  receive(segment: Segment): void {
    if (this.#isClosed) {
      // The first reset may have been lost. Source: RFC 9293, 3.5.2.
      if (segment.kind !== 'reset') this.#send('reset');
      return;
    }
    if (segment.kind === 'reset') return this.#fail(this.#isOpen ? 'ECONNRESET' : 'ECONNREFUSED');
    this.#hasReceived = true;
    this.#handleAcknowledgement(segment);
    if (segment.seq === undefined) return;
    this.#mustAcknowledge = true;
    if (segment.seq < this.#nextExpectedSeq || this.#unread.length >= MAX_UNREAD) return;
    this.#outOfOrder.set(segment.seq, segment);
    for (
      let next = this.#outOfOrder.get(this.#nextExpectedSeq);
      next;
      next = this.#outOfOrder.get(this.#nextExpectedSeq)
    ) {
      this.#outOfOrder.delete(this.#nextExpectedSeq);
      this.#nextExpectedSeq += 1;
      this.#handleSegment(next);
    }
  }

  /** @param idleMs the peer is probed after a period of this length without any segment; undefined: never */
  setKeepAlive(idleMs: number | undefined): void {
    if (idleMs === this.#keepAliveMs) return;
    this.#keepAliveMs = idleMs;
    this.#stopKeepAliveTimer?.();
    if (idleMs !== undefined && !this.#isClosed) this.#watchPeer(idleMs, 0);
  }

  #watchPeer(idleMs: number, sentProbes: number): void {
    this.#hasReceived = false;
    this.#stopKeepAliveTimer = this.#process.startTimer(
      sentProbes === 0 ? idleMs : KEEP_ALIVE.intervalMs,
      () => {
        // Unacknowledged segments have a timeout of their own.
        if (this.#hasReceived || this.#outbox.length > 0) return this.#watchPeer(idleMs, 0);
        if (sentProbes === KEEP_ALIVE.probes) return this.#fail('ETIMEDOUT');
        // A probe repeats a sequence number, which the peer must acknowledge. Source: RFC 9293, 3.8.4.
        this.#send('ack', this.#nextSeq - 1);
        this.#watchPeer(idleMs, sentProbes + 1);
      },
    );
  }

  /** Acknowledges received segments, unless another segment of this step has done so. */
  sendAcknowledgement(): void {
    if (this.#mustAcknowledge) this.#send('ack');
  }

  #handleSegment(segment: Segment): void {
    if (segment.kind === 'open') this.#open();
    else if (this.user !== undefined) this.#deliver(segment);
    // No user is left to read the data.
    else if (segment.kind === 'data') this.reset();
  }

  #deliver(segment: Segment): void {
    if (!this.#isReading) this.#unread.push(segment);
    else if (segment.kind === 'end') this.user?.onEnd();
    else this.#isReading = this.user?.onData(Buffer.from(segment.data ?? '', 'latin1')) ?? true;
  }

  #open(): void {
    this.#isOpen = true;
    this.user?.onOpen?.();
  }

  #queue(kind: OutgoingSegment['kind'], onSent?: () => void, data?: string): void {
    if (this.#isClosed || this.#hasEnded) return;
    this.#hasEnded = kind === 'end';
    this.#outbox.push({ seq: this.#nextSeq, kind, data, onSent });
    this.#nextSeq += 1;
    this.#sendQueued();
  }

  /**
   * Sends as many segments as the window allows. A client sends only the first one until the connection is
   * open.
   */
  #sendQueued(): void {
    const windowSize = this.#isOpen || !this.#head.fromClient ? MAX_UNACKNOWLEDGED : 1;
    while (this.#unacknowledged < Math.min(windowSize, this.#outbox.length) && !this.#isPeerPaused) {
      const next = this.#outbox[this.#unacknowledged];
      this.#unacknowledged += 1;
      if (next === undefined) return;
      this.#send(next.kind, next.seq, next.data);
      this.#reportSent(next);
    }
    if (this.#stopTimer === undefined && this.#outbox.length > 0) this.#startRetryTimer();
  }

  #reportSent({ onSent }: OutgoingSegment): void {
    if (!this.#process.hasExited) onSent?.();
  }

  #handleAcknowledgement({ ack, isFull }: Segment): void {
    const previousLength = this.#outbox.length;
    while (this.#outbox[0] !== undefined && this.#outbox[0].seq < ack) {
      this.#outbox.shift();
      this.#unacknowledged -= 1;
    }
    if (!this.#isOpen && !this.#head.fromClient && ack > 0) this.#open();
    const wasFull = this.#isPeerPaused;
    this.#isPeerPaused = isFull === true;
    if (this.#outbox.length === previousLength && wasFull === this.#isPeerPaused) return;
    this.#retries = 0;
    this.#stopTimer?.();
    this.#stopTimer = undefined;
    this.#sendQueued();
  }

  #startRetryTimer(): void {
    const { firstDelayMs } = this.#isOpen ? DATA_RETRIES : OPENING_RETRIES;
    this.#stopTimer = this.#process.startSystemTimer(
      Math.min(firstDelayMs * 2 ** this.#retries, MAX_RETRY_DELAY_MS),
      () => this.#retry(),
    );
  }

  #retry(): void {
    this.#stopTimer = undefined;
    const [first] = this.#outbox;
    if (this.#isClosed || first === undefined) return;
    // A peer whose buffer is full still replies, so retransmission continues without a limit.
    if (!this.#isPeerPaused) this.#retries += 1;
    if (this.#retries >= (this.#isOpen ? DATA_RETRIES : OPENING_RETRIES).attempts)
      return this.#fail('ETIMEDOUT');
    if (this.#unacknowledged === 0) {
      this.#unacknowledged = 1;
      this.#reportSent(first);
    }
    this.#send(first.kind, first.seq, first.data);
    this.#startRetryTimer();
  }

  #send(kind: Segment['kind'], seq?: number, data?: string): void {
    this.#mustAcknowledge = false;
    const { id, fromClient, port } = this.#head;
    const isFull = this.#unread.length >= MAX_UNREAD ? true : undefined;
    const segment: Segment = { id, fromClient, port, kind, seq, ack: this.#nextExpectedSeq, data, isFull };
    this.#process.send(this.remote, segment);
  }

  #fail(code: Parameters<ConnectionUser['onError']>[0]): void {
    this.#dispose();
    this.user?.onError(code);
  }

  #dispose(): void {
    this.#isClosed = true;
    this.#mustAcknowledge = false;
    this.#outbox = [];
    this.setKeepAlive(undefined);
    this.#stopTimer?.();
    this.#stopTimer = undefined;
  }
}
