import type { Segment } from './segment.ts';
import type { SocketOwner } from './socket-owner.ts';

/** Receives the events of a connection. Usually a socket. */
export interface ConnectionHandler {
  onOpen?(): void;
  /** @returns false to pause the connection until `resume` is called */
  onData(bytes: string): boolean;
  onEnd(): void;
  onError(code: 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT'): void;
}

/** The handler of a connection that has no socket yet. */
export const IGNORE_EVENTS: ConnectionHandler = { onData: () => true, onEnd: () => {}, onError: () => {} };

/** How long Linux retries a connection attempt before it times out: the sum of the delays below. */
export const CONNECT_TIMEOUT_MS = 127_000;
/**
 * Retransmission limits as in Linux: 6 retries for the handshake and 15 for data, with exponential backoff.
 * Source: tcp(7), tcp_syn_retries and tcp_retries2.
 */
const OPENING_RETRIES = { firstDelayMs: 1_000, attempts: 7 };
const DATA_RETRIES = { firstDelayMs: 200, attempts: 16 };
const MAX_RETRY_DELAY_MS = 120_000;
/** How many keep-alive probes may go unanswered, and their spacing. Source: Node's `socket.setKeepAlive`. */
const KEEP_ALIVE = { probes: 10, intervalMs: 1_000 };
/** The send window, in segments. */
const MAX_UNACKNOWLEDGED = 32;
/** The size of the receive buffer, in segments. */
const MAX_UNREAD_SEGMENTS = 32;

/** Identifies one end of a connection. */
export interface ConnectionIdentity extends Pick<Segment, 'id' | 'port'> {
  readonly isClient: boolean;
}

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
  handler: ConnectionHandler | undefined;
  /** The number of the remote host. */
  readonly remoteHost: number;
  readonly remotePort: number;
  readonly localPort: number;
  readonly #process: SocketOwner;
  readonly #identity: ConnectionIdentity;
  /** The in-flight segments, followed by those that are not sent yet. */
  #outbox: OutgoingSegment[] = [];
  /** How many segments at the start of the outbox are in flight. */
  #inFlightCount = 0;
  #nextSeq = 0;
  #nextExpectedSeq = 0;
  /** Segments that arrived before their predecessors, by sequence number. */
  readonly #outOfOrder = new Map<number, Segment>();
  /** Segments that are in order, but that the paused handler has not taken yet. */
  #unreadSegments: Segment[] = [];
  #isReading = true;
  #isPeerFull = false;
  #isOpen = false;
  /** Whether the `end` segment has been queued. */
  #isEndQueued = false;
  /** Whether the connection has failed or was reset. After a mere `close`, it still sends its queued data. */
  #isDisposed = false;
  #mustAcknowledge = false;
  #retryCount = 0;
  #stopRetryTimer: (() => void) | undefined;
  #keepAliveMs: number | undefined;
  #stopKeepAliveTimer: (() => void) | undefined;
  /** Whether a segment has arrived since the keep-alive timer was started. */
  #hasReceivedSinceTimer = false;

  constructor(
    process: SocketOwner,
    options: { identity: ConnectionIdentity; remoteHost: number; remotePort: number; localPort: number },
  ) {
    this.#process = process;
    this.#identity = options.identity;
    this.remoteHost = options.remoteHost;
    this.remotePort = options.remotePort;
    this.localPort = options.localPort;
    // The server side is created in response to the client's `open` segment, which has number 0.
    this.#nextExpectedSeq = options.identity.isClient ? 0 : 1;
    this.#queue('open');
  }

  /** Queues data. `onSent` is called when it is first transmitted, not when it is acknowledged. */
  write(bytes: string, onSent: () => void): void {
    this.#queue('data', onSent, bytes);
  }

  /** Shuts down the writing side, after all queued data. */
  end(onSent?: () => void): void {
    this.#queue('end', onSent);
  }

  /** Resumes delivery after `onData` returned false. */
  resume(): void {
    if (this.#isReading) return;
    this.#isReading = true;
    const unreadSegments = this.#unreadSegments;
    this.#unreadSegments = [];
    for (const segment of unreadSegments) this.#deliver(segment);
    // The peer paused because the buffer was full, so tell it that there is room again.
    if (unreadSegments.length >= MAX_UNREAD_SEGMENTS) this.#send('ack');
  }

  /** Called when the process closes its socket. As in real TCP, unread data turns the close into a reset. */
  close(): void {
    this.handler = undefined;
    if (this.#isDisposed) return;
    this.setKeepAlive(undefined);
    // A client that is still connecting just gives up.
    if (!this.#isOpen && this.#identity.isClient) this.#dispose();
    else if (this.#unreadSegments.length > 0) this.reset();
    else this.end();
  }

  /** Aborts the connection at once. The peer gets ECONNRESET. */
  reset(): void {
    if (this.#isDisposed) return;
    this.#send('reset');
    this.#dispose();
  }

  /** Handles a segment from the peer. Called by `TcpStack`. */
  receive(segment: Segment): void {
    if (this.#isDisposed) {
      // The first reset may have been lost. Source: RFC 9293, 3.5.2.
      if (segment.kind !== 'reset') this.#send('reset');
      return;
    }
    if (segment.kind === 'reset') return this.#fail(this.#isOpen ? 'ECONNRESET' : 'ECONNREFUSED');
    this.#hasReceivedSinceTimer = true;
    this.#handleAcknowledgement(segment);
    if (segment.seq === undefined) return;
    this.#mustAcknowledge = true;
    // Drop duplicates, and what does not fit into the buffer. The peer retransmits the latter.
    if (segment.seq < this.#nextExpectedSeq || this.#unreadSegments.length >= MAX_UNREAD_SEGMENTS) return;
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
    if (idleMs !== undefined && !this.#isDisposed) this.#startKeepAliveTimer(idleMs, 0);
  }

  #startKeepAliveTimer(idleMs: number, sentProbeCount: number): void {
    this.#hasReceivedSinceTimer = false;
    this.#stopKeepAliveTimer = this.#process.startTimer(
      sentProbeCount === 0 ? idleMs : KEEP_ALIVE.intervalMs,
      () => {
        // In-flight segments are covered by the retransmission timeout instead.
        if (this.#hasReceivedSinceTimer || this.#outbox.length > 0)
          return this.#startKeepAliveTimer(idleMs, 0);
        if (sentProbeCount === KEEP_ALIVE.probes) return this.#fail('ETIMEDOUT');
        // A probe repeats a sequence number, which the peer must acknowledge. Source: RFC 9293, 3.8.4.
        this.#send('ack', this.#nextSeq - 1);
        this.#startKeepAliveTimer(idleMs, sentProbeCount + 1);
      },
    );
  }

  /** Called at the end of a step. Sends a bare acknowledgement, unless another segment has carried one. */
  flushAcknowledgement(): void {
    if (this.#mustAcknowledge) this.#send('ack');
  }

  #handleSegment(segment: Segment): void {
    if (segment.kind === 'open') this.#open();
    else if (this.handler !== undefined) this.#deliver(segment);
    // The socket is closed, so nothing can read the data.
    else if (segment.kind === 'data') this.reset();
  }

  #deliver(segment: Segment): void {
    if (!this.#isReading) this.#unreadSegments.push(segment);
    else if (segment.kind === 'end') this.handler?.onEnd();
    else this.#isReading = this.handler?.onData(segment.data ?? '') ?? true;
  }

  #open(): void {
    this.#isOpen = true;
    this.handler?.onOpen?.();
  }

  #queue(kind: OutgoingSegment['kind'], onSent?: () => void, data?: string): void {
    if (this.#isDisposed || this.#isEndQueued) return;
    this.#isEndQueued = kind === 'end';
    this.#outbox.push({ seq: this.#nextSeq, kind, data, onSent });
    this.#nextSeq += 1;
    this.#sendQueued();
  }

  /** Sends as many queued segments as the window allows. A client holds back data during the handshake. */
  #sendQueued(): void {
    const windowSize = this.#isOpen || !this.#identity.isClient ? MAX_UNACKNOWLEDGED : 1;
    while (this.#inFlightCount < Math.min(windowSize, this.#outbox.length) && !this.#isPeerFull) {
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
    // The server side opens once the client has acknowledged its `open` segment.
    if (!this.#isOpen && !this.#identity.isClient && ack > 0) this.#open();
    const wasFull = this.#isPeerFull;
    this.#isPeerFull = isFull === true;
    // Restart the backoff only if something has changed, so that duplicates do not delay a retransmission.
    if (this.#outbox.length === previousLength && wasFull === this.#isPeerFull) return;
    this.#retryCount = 0;
    this.#stopRetryTimer?.();
    this.#stopRetryTimer = undefined;
    this.#sendQueued();
  }

  #startRetryTimer(): void {
    const { firstDelayMs } = this.#isOpen ? DATA_RETRIES : OPENING_RETRIES;
    // A timer of the kernel, which keeps retransmitting after the process has exited.
    this.#stopRetryTimer = this.#process.startSystemTimer(
      Math.min(firstDelayMs * 2 ** this.#retryCount, MAX_RETRY_DELAY_MS),
      () => this.#retry(),
    );
  }

  #retry(): void {
    this.#stopRetryTimer = undefined;
    const [first] = this.#outbox;
    if (this.#isDisposed || first === undefined) return;
    // A peer with a full buffer is still alive, so these retries do not count toward the limit.
    if (!this.#isPeerFull) this.#retryCount += 1;
    if (this.#retryCount >= (this.#isOpen ? DATA_RETRIES : OPENING_RETRIES).attempts)
      return this.#fail('ETIMEDOUT');
    // Nothing is in flight if the peer is full. Send one segment anyway, to learn when it has room again.
    if (this.#inFlightCount === 0) {
      this.#inFlightCount = 1;
      this.#reportSent(first);
    }
    this.#send(first.kind, first.seq, first.data);
    this.#startRetryTimer();
  }

  #send(kind: Segment['kind'], seq?: number, data?: string): void {
    this.#mustAcknowledge = false;
    const { id, isClient: fromClient, port } = this.#identity;
    // Undefined instead of false keeps the flag out of the serialized segment.
    const isFull = this.#unreadSegments.length >= MAX_UNREAD_SEGMENTS ? true : undefined;
    const segment: Segment = { id, fromClient, port, kind, seq, ack: this.#nextExpectedSeq, data, isFull };
    this.#process.send(this.remoteHost, segment);
  }

  #fail(code: Parameters<ConnectionHandler['onError']>[0]): void {
    this.#dispose();
    this.handler?.onError(code);
  }

  #dispose(): void {
    this.#isDisposed = true;
    this.#mustAcknowledge = false;
    this.#outbox = [];
    this.setKeepAlive(undefined);
    this.#stopRetryTimer?.();
    this.#stopRetryTimer = undefined;
  }
}
