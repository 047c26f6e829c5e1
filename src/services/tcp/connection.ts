import type { ServiceProcess } from '../process/service-process.ts';
import type { Segment } from './segment.ts';

/** The listener for a connection's events, usually a socket. */
export interface ConnectionUser {
  onOpen?(): void;
  /** @returns false to pause the connection until `read` is called */
  onData(bytes: Buffer): boolean;
  onEnd(): void;
  onError(code: 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT'): void;
}

/**
 * Retransmission limits as in Linux: 6 retries for the handshake and 15 for data, with exponential backoff.
 * Source: tcp(7), tcp_syn_retries and tcp_retries2.
 */
const OPENING_RETRIES = { firstDelayMs: 1_000, attempts: 7 };
const DATA_RETRIES = { firstDelayMs: 200, attempts: 16 };
const MAX_RETRY_DELAY_MS = 120_000;
/**
 * How many keep-alive probes may go unanswered, and their spacing. Source: Node's `socket.setKeepAlive` docs.
 */
const KEEP_ALIVE = { probes: 10, intervalMs: 1_000 };
/** The send window, in segments. */
const MAX_UNACKNOWLEDGED = 32;
/** The size of the receive buffer, in segments. */
const MAX_UNREAD = 32;

interface OutgoingSegment {
  readonly seq: number;
  readonly kind: 'open' | 'data' | 'end';
  readonly data: string | undefined;
  readonly onSent: (() => void) | undefined;
}

/**
 * One end of a simulated TCP connection. It delivers data in order over the lossy simulated network, with
 * retransmission and flow control. Like a kernel's connection, it can outlive its socket and its process.
 */
export class Connection {
  /** Undefined after the process has closed the socket. */
  user: ConnectionUser | undefined;
  /** The number of the remote host. */
  readonly remote: number;
  readonly remotePort: number;
  readonly localPort: number;
  readonly #process: ServiceProcess;
  readonly #head: Pick<Segment, 'id' | 'fromClient' | 'port'>;
  /** The in-flight segments, followed by those that are not sent yet. */
  #outbox: OutgoingSegment[] = [];
  /** How many segments at the start of the outbox are in flight. */
  #inFlightCount = 0;
  #nextSeq = 0;
  #nextExpectedSeq = 0;
  readonly #outOfOrder = new Map<number, Segment>();
  #unreadSegments: Segment[] = [];
  #isReading = true;
  #isPeerPaused = false;
  #isOpen = false;
  /** Whether the `end` segment has been queued. */
  #hasEnded = false;
  #isClosed = false;
  #mustAcknowledge = false;
  #retryCount = 0;
  #stopRetryTimer: (() => void) | undefined;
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
    // The server side is created in response to the client's `open` segment, which has number 0.
    this.#nextExpectedSeq = options.head.fromClient ? 0 : 1;
    this.#queue('open');
  }

  /** The fields that identify this connection in every segment that it sends. */
  get head(): Pick<Segment, 'id' | 'fromClient' | 'port'> {
    return this.#head;
  }

  /** Queues data. `onSent` is called when it is first transmitted, not when it is acknowledged. */
  write(bytes: Buffer, onSent: () => void): void {
    this.#queue('data', onSent, bytes.toString('latin1'));
  }

  end(onSent?: () => void): void {
    this.#queue('end', onSent);
  }

  /** Resumes delivery after `onData` returned false. */
  read(): void {
    if (this.#isReading) return;
    this.#isReading = true;
    const unreadSegments = this.#unreadSegments;
    this.#unreadSegments = [];
    for (const segment of unreadSegments) this.#deliver(segment);
    if (unreadSegments.length >= MAX_UNREAD) this.#send('ack');
  }

  /** Called when the process closes its socket. As in real TCP, unread data turns the close into a reset. */
  close(): void {
    this.user = undefined;
    if (this.#isClosed) return;
    this.setKeepAlive(undefined);
    if (!this.#isOpen && this.#head.fromClient) this.#dispose();
    else if (this.#unreadSegments.length > 0) this.reset();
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
    if (segment.seq < this.#nextExpectedSeq || this.#unreadSegments.length >= MAX_UNREAD) return;
    this.#outOfOrder.set(segment.seq, segment);
    for (;;) {
      const next = this.#outOfOrder.get(this.#nextExpectedSeq);
      if (next === undefined) return;
      this.#outOfOrder.delete(this.#nextExpectedSeq);
      this.#nextExpectedSeq += 1;
      this.#handleSegment(next);
    }
  }

  /** Probes the peer after `idleMs` without any incoming segment. Undefined turns keep-alive off. */
  setKeepAlive(idleMs: number | undefined): void {
    if (idleMs === this.#keepAliveMs) return;
    this.#keepAliveMs = idleMs;
    this.#stopKeepAliveTimer?.();
    if (idleMs !== undefined && !this.#isClosed) this.#startKeepAliveTimer(idleMs, 0);
  }

  #startKeepAliveTimer(idleMs: number, sentProbes: number): void {
    this.#hasReceived = false;
    this.#stopKeepAliveTimer = this.#process.startTimer(
      sentProbes === 0 ? idleMs : KEEP_ALIVE.intervalMs,
      () => {
        // In-flight segments are covered by the retransmission timeout instead.
        if (this.#hasReceived || this.#outbox.length > 0) return this.#startKeepAliveTimer(idleMs, 0);
        if (sentProbes === KEEP_ALIVE.probes) return this.#fail('ETIMEDOUT');
        // A probe repeats a sequence number, which the peer must acknowledge. Source: RFC 9293, 3.8.4.
        this.#send('ack', this.#nextSeq - 1);
        this.#startKeepAliveTimer(idleMs, sentProbes + 1);
      },
    );
  }

  /** Sends a bare acknowledgement, unless one was already piggybacked on another segment in this step. */
  sendAcknowledgement(): void {
    if (this.#mustAcknowledge) this.#send('ack');
  }

  #handleSegment(segment: Segment): void {
    if (segment.kind === 'open') this.#open();
    else if (this.user !== undefined) this.#deliver(segment);
    // The socket is closed, so nothing can read the data.
    else if (segment.kind === 'data') this.reset();
  }

  #deliver(segment: Segment): void {
    if (!this.#isReading) this.#unreadSegments.push(segment);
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
   * Sends as many queued segments as the window allows. A client holds back data until the handshake
   * completes.
   */
  #sendQueued(): void {
    const windowSize = this.#isOpen || !this.#head.fromClient ? MAX_UNACKNOWLEDGED : 1;
    while (this.#inFlightCount < Math.min(windowSize, this.#outbox.length) && !this.#isPeerPaused) {
      const next = this.#outbox[this.#inFlightCount];
      this.#inFlightCount += 1;
      if (next === undefined) return;
      this.#send(next.kind, next.seq, next.data);
      this.#reportSent(next);
    }
    if (this.#stopRetryTimer === undefined && this.#outbox.length > 0) this.#startRetryTimer();
  }

  #reportSent({ onSent }: OutgoingSegment): void {
    if (!this.#process.hasExited) onSent?.();
  }

  #handleAcknowledgement({ ack, isFull }: Segment): void {
    const previousLength = this.#outbox.length;
    while (this.#outbox[0] !== undefined && this.#outbox[0].seq < ack) {
      this.#outbox.shift();
      this.#inFlightCount -= 1;
    }
    if (!this.#isOpen && !this.#head.fromClient && ack > 0) this.#open();
    const wasFull = this.#isPeerPaused;
    this.#isPeerPaused = isFull === true;
    if (this.#outbox.length === previousLength && wasFull === this.#isPeerPaused) return;
    this.#retryCount = 0;
    this.#stopRetryTimer?.();
    this.#stopRetryTimer = undefined;
    this.#sendQueued();
  }

  #startRetryTimer(): void {
    const { firstDelayMs } = this.#isOpen ? DATA_RETRIES : OPENING_RETRIES;
    this.#stopRetryTimer = this.#process.startSystemTimer(
      Math.min(firstDelayMs * 2 ** this.#retryCount, MAX_RETRY_DELAY_MS),
      () => this.#retry(),
    );
  }

  #retry(): void {
    this.#stopRetryTimer = undefined;
    const [first] = this.#outbox;
    if (this.#isClosed || first === undefined) return;
    // A peer with a full buffer is still alive, so these retries do not count toward the limit.
    if (!this.#isPeerPaused) this.#retryCount += 1;
    if (this.#retryCount >= (this.#isOpen ? DATA_RETRIES : OPENING_RETRIES).attempts)
      return this.#fail('ETIMEDOUT');
    if (this.#inFlightCount === 0) {
      this.#inFlightCount = 1;
      this.#reportSent(first);
    }
    this.#send(first.kind, first.seq, first.data);
    this.#startRetryTimer();
  }

  #send(kind: Segment['kind'], seq?: number, data?: string): void {
    this.#mustAcknowledge = false;
    const { id, fromClient, port } = this.#head;
    const isFull = this.#unreadSegments.length >= MAX_UNREAD ? true : undefined;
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
    this.#stopRetryTimer?.();
    this.#stopRetryTimer = undefined;
  }
}
