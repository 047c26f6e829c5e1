/**
 * One end of a simulated TCP connection, without its socket: the handshake, retransmission, flow control,
 * keep-alive and resets of RFC 9293, with the limits of Linux. It has no congestion control and no delayed
 * acknowledgements. It belongs to the kernel, so it goes on while its process is paused, and after it has ended.
 */
import type { Machine } from './machine.ts';
import { ReceiveBuffer } from './receive-buffer.ts';
import { MAX_PACKET_BYTES, RECEIVE_BUFFER_BYTES, type Segment } from './segment.ts';
import { SendBuffer, type SentPart } from './send-buffer.ts';

/** `EPIPE` is a reset after the peer has ended its output: reads see a normal end, and only writes fail. */
export type ConnectionError = 'ECONNREFUSED' | 'ECONNRESET' | 'ETIMEDOUT' | 'EPIPE';

/** Source: tcp(7), TCP_KEEPIDLE, TCP_KEEPINTVL and TCP_KEEPCNT. */
export interface KeepAlive {
  readonly idleMs: number;
  readonly intervalMs: number;
  readonly probes: number;
}

/** Identifies one end of a connection. */
export interface ConnectionIdentity extends Pick<Segment, 'id' | 'port' | 'loopback'> {
  readonly isClient: boolean;
  readonly remoteHost: number;
}

/** How long Linux retries a connection attempt before it times out: the sum of the delays below. */
export const CONNECT_TIMEOUT_MS = 127_000;
/** Source: tcp(7), tcp_syn_retries and tcp_retries2. The delay doubles with each attempt. */
const OPENING_RETRIES = { firstDelayMs: 1_000, attempts: 7 };
const DATA_RETRIES = { firstDelayMs: 200, attempts: 16 };
const MAX_RETRY_DELAY_MS = 120_000;
/** Source: RFC 5681, 3.2. */
const FAST_RETRANSMIT_ACKS = 3;

export class Connection {
  readonly identity: ConnectionIdentity;
  readonly output: SendBuffer;
  readonly input = new ReceiveBuffer();
  /** Whether the handshake has completed. */
  isOpen = false;
  /** Set once the connection has failed or was reset. */
  error: ConnectionError | undefined;
  /** Called after a change that a socket may have waited for. `isMoreComing` if data is right behind. */
  onChange: (isMoreComing: boolean) => void = () => {};
  /** The time of the latest segment from the peer. */
  receivedAt: number;
  /** How long data or probes may go unanswered, in place of a number of attempts. Source: tcp(7), TCP_USER_TIMEOUT. */
  userTimeoutMs: number | undefined;
  /** Whether something on the path swallows the segments of both directions. */
  isSilent = false;
  readonly #machine: Machine;
  #mustAcknowledge = false;
  /** The end of the window that the peer was last told of. */
  #advertisedEnd = 0;
  /** Timeouts since the last progress, which lengthen the delay, and those since the last sign of life. */
  #backoffCount = 0;
  #unansweredCount = 0;
  #duplicateAckCount = 0;
  /** When the wait for the current acknowledgement began. */
  #waitingSince = 0;
  /** After a loss: what had been sent by then. Until that is acknowledged, each gap is repaired at once. */
  #recoveryEnd = 0;
  #stopRetryTimer: (() => void) | undefined;
  #keepAlive: KeepAlive | undefined;
  #stopKeepAliveTimer: (() => void) | undefined;

  /** Sends `open`. The server's end is created with the client's `open`, and answers it. */
  constructor(machine: Machine, identity: ConnectionIdentity, clientOpen?: Segment) {
    this.#machine = machine;
    this.identity = identity;
    this.receivedAt = machine.now;
    this.output = new SendBuffer(machine.network.reads === 'whole');
    if (clientOpen !== undefined) this.input.add(clientOpen, 0);
    this.#sendPart(this.output.takeOpen());
    this.#startRetryTimer();
  }

  /** Whether neither side has anything left to send. */
  get isFinished(): boolean {
    return this.error !== undefined || (this.input.hasEnded && this.output.hasEnded && this.output.isEmpty);
  }

  receive(segment: Segment): void {
    if (this.isSilent) return;
    if (this.error !== undefined) {
      // The first reset may have been lost. Source: RFC 9293, 3.5.2.
      if (segment.kind !== 'reset') this.#send('reset');
      return;
    }
    // Source: `tcp_reset` in Linux, net/ipv4/tcp_input.c.
    if (segment.kind === 'reset')
      return this.#fail(!this.isOpen ? 'ECONNREFUSED' : this.input.hasEnded ? 'EPIPE' : 'ECONNRESET');
    this.receivedAt = this.#machine.now;
    this.#unansweredCount = 0;
    if (segment.seq !== undefined) this.#mustAcknowledge = true;
    if (segment.seq !== undefined && segment.kind !== 'ack') this.input.add(segment, segment.seq);
    this.#handleAcknowledgement(segment);
    // Both `open` segments have arrived.
    this.isOpen ||= this.input.nextSeq > 0 && segment.ack > 0;
    this.onChange(segment.more === true);
  }

  /** Sends what the window allows. Called at the end of a step, so that a reply can carry the acknowledgement. */
  sendOutput(): void {
    if (this.error !== undefined || !this.isOpen) return;
    for (let part = this.output.takeNext(); part !== undefined; part = this.output.takeNext())
      this.#sendPart(part, this.output.canSendData);
    if (this.#stopRetryTimer === undefined && !this.output.isEmpty) this.#startRetryTimer();
  }

  /** Sends a bare acknowledgement, if one is owed or if reads have reopened the window. */
  sendAcknowledgement(): void {
    if (this.error !== undefined) return;
    const { nextSeq, freeBytes, hasEnded } = this.input;
    const wasNarrow = this.#advertisedEnd - nextSeq < RECEIVE_BUFFER_BYTES / 2;
    const hasWidened =
      this.isOpen && !hasEnded && nextSeq + freeBytes - this.#advertisedEnd >= MAX_PACKET_BYTES;
    if (this.#mustAcknowledge || (wasNarrow && hasWidened)) this.#send('ack');
  }

  /** Aborts the connection at once, and tells the peer unless it has not answered yet. */
  reset(): void {
    if (this.error !== undefined) return;
    if (this.input.nextSeq > 0) this.#send('reset');
    this.#fail(this.isOpen ? 'ECONNRESET' : 'ECONNREFUSED');
  }

  /** Probes the peer when no segment has arrived for a while. Undefined turns keep-alive off. */
  setKeepAlive(keepAlive: KeepAlive | undefined): void {
    const old = this.#keepAlive;
    if (
      old?.idleMs === keepAlive?.idleMs &&
      old?.intervalMs === keepAlive?.intervalMs &&
      old?.probes === keepAlive?.probes
    )
      return;
    this.#keepAlive = keepAlive;
    this.#stopKeepAliveTimer?.();
    if (keepAlive !== undefined && this.error === undefined)
      this.#waitToProbe(keepAlive, keepAlive.idleMs, 0);
  }

  /** Source: `tcp_keepalive_timer` in Linux, net/ipv4/tcp_timer.c. */
  #waitToProbe(keepAlive: KeepAlive, delayMs: number, sentProbeCount: number): void {
    const startedAt = this.#machine.now;
    this.#stopKeepAliveTimer = this.#machine.startTimer(delayMs, () => {
      if (this.isFinished) return;
      // Unacknowledged data is covered by the retransmission timeout instead.
      if (!this.output.isEmpty) return this.#waitToProbe(keepAlive, keepAlive.idleMs, 0);
      const remainingMs = this.receivedAt + keepAlive.idleMs - this.#machine.now;
      if (remainingMs > 0) return this.#waitToProbe(keepAlive, remainingMs, 0);
      const unansweredCount = this.receivedAt >= startedAt ? 0 : sentProbeCount;
      const isDead =
        this.userTimeoutMs === undefined
          ? unansweredCount >= keepAlive.probes
          : unansweredCount > 0 && this.#machine.now - this.receivedAt >= this.userTimeoutMs;
      if (isDead) {
        this.#send('reset');
        return this.#fail('ETIMEDOUT');
      }
      this.#sendProbe();
      this.#waitToProbe(keepAlive, keepAlive.intervalMs, unansweredCount + 1);
    });
  }

  #handleAcknowledgement({ kind, seq, ack, window = RECEIVE_BUFFER_BYTES }: Segment): void {
    const hasProgressed = this.output.acknowledge(ack, window);
    const { oldestInFlight, canSendData } = this.output;
    if (hasProgressed || (oldestInFlight === undefined && canSendData)) {
      this.#backoffCount = 0;
      this.#duplicateAckCount = 0;
      this.#stopRetryTimer?.();
      this.#stopRetryTimer = undefined;
      // Source: RFC 6582, 3.2, on partial acknowledgements.
      if (oldestInFlight !== undefined && ack < this.#recoveryEnd) this.#sendPart(oldestInFlight);
      if (oldestInFlight !== undefined) this.#startRetryTimer();
    } else if (
      kind === 'ack' &&
      seq === undefined &&
      oldestInFlight?.seq === ack &&
      ack >= this.#recoveryEnd
    ) {
      this.#duplicateAckCount += 1;
      if (this.#duplicateAckCount === FAST_RETRANSMIT_ACKS) this.#retransmit(oldestInFlight);
    }
  }

  #startRetryTimer(): void {
    const { firstDelayMs } =
      this.isOpen || this.output.oldestInFlight?.kind !== 'open' ? DATA_RETRIES : OPENING_RETRIES;
    if (this.#backoffCount === 0) this.#waitingSince = this.#machine.now;
    const delayMs = Math.min(
      firstDelayMs << Math.min(this.#backoffCount, DATA_RETRIES.attempts),
      MAX_RETRY_DELAY_MS,
      this.#remainingUserTimeMs ?? MAX_RETRY_DELAY_MS,
    );
    this.#stopRetryTimer = this.#machine.startTimer(delayMs, () => this.#retry());
  }

  get #remainingUserTimeMs(): number | undefined {
    return this.userTimeoutMs && Math.max(0, this.#waitingSince + this.userTimeoutMs - this.#machine.now);
  }

  #retry(): void {
    this.#backoffCount += 1;
    this.#unansweredCount += 1;
    const { attempts } = this.isOpen ? DATA_RETRIES : OPENING_RETRIES;
    const remainingMs = this.#remainingUserTimeMs;
    if (remainingMs === undefined ? this.#unansweredCount >= attempts : remainingMs === 0)
      return this.#fail('ETIMEDOUT');
    const { oldestInFlight } = this.output;
    // With nothing in flight the peer's window is closed. The update that reopens it may get lost, so ask.
    if (oldestInFlight === undefined) this.#sendProbe();
    else this.#retransmit(oldestInFlight);
    this.#startRetryTimer();
  }

  #retransmit(part: SentPart): void {
    this.#recoveryEnd = this.output.nextSeq;
    this.#sendPart(part);
  }

  /** A probe repeats a sequence number, which the peer must acknowledge. Source: RFC 9293, 3.8.4. */
  #sendProbe(): void {
    this.#send('ack', this.output.nextSeq - 1);
  }

  #sendPart({ kind, seq, data }: SentPart, isMoreComing = false): void {
    this.#send(kind, seq, data, isMoreComing || undefined);
  }

  #send(kind: Segment['kind'], seq?: number, data?: string, more?: true): void {
    const { id, isClient: fromClient, port, remoteHost } = this.identity;
    const { nextSeq: ack, freeBytes } = this.input;
    this.#mustAcknowledge = false;
    this.#advertisedEnd = ack + freeBytes;
    if (this.isSilent) return;
    // Undefined fields stay out of the trace.
    const window = freeBytes === RECEIVE_BUFFER_BYTES ? undefined : freeBytes;
    const loopback = kind === 'open' ? this.identity.loopback : undefined;
    this.#machine.send(remoteHost, { id, fromClient, port, kind, seq, ack, window, data, more, loopback });
  }

  #fail(error: ConnectionError): void {
    this.error = error;
    this.setKeepAlive(undefined);
    this.#stopRetryTimer?.();
    this.onChange(false);
  }
}
