import type { Settings } from 'node:http2';
import { MAX_PAYLOAD_BYTES, type StreamFrame } from './frame.ts';

export const DEFAULT_WINDOW_BYTES = 65_535;

interface Outgoing {
  readonly waiting: { frame: StreamFrame; readonly done: (() => void) | undefined }[];
  /** What the peer has added to the initial window, less what was sent. */
  credit: number;
  /** Whether the peer knows of the stream. */
  isOpen: boolean;
}

/** Holds back the frames that the peer's windows, or its limit on streams, do not allow yet (RFC 9113, section 5). */
export class SendQueue {
  readonly #peer: Readonly<Settings>;
  readonly #write: (frame: StreamFrame, done?: () => void) => void;
  readonly #streams = new Map<number, Outgoing>();
  /** Those of `#streams` that have waiting frames. */
  readonly #blocked = new Set<Outgoing>();
  #windowBytes = DEFAULT_WINDOW_BYTES;
  #openCount = 0;

  /** @param peer its settings. Call `flush` when they have changed. */
  constructor(peer: Readonly<Settings>, write: (frame: StreamFrame, done?: () => void) => void) {
    this.#peer = peer;
    this.#write = write;
  }

  addStream(id: number, isOpen: boolean): void {
    this.#streams.set(id, { waiting: [], credit: 0, isOpen });
    this.#openCount += Number(isOpen);
  }

  removeStream(id: number): void {
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    this.#streams.delete(id);
    this.#blocked.delete(stream);
    this.#openCount -= Number(stream.isOpen);
    this.flush();
  }

  send(frame: StreamFrame, done?: () => void): void {
    const stream = this.#streams.get(frame.stream);
    if (stream === undefined) return done?.();
    if (frame.kind === 'reset') return stream.isOpen ? this.#write(frame) : undefined;
    stream.waiting.push({ frame, done });
    this.#blocked.add(stream);
    this.#flushStream(stream);
  }

  /** @param id 0 for the window of the connection */
  widen(id: number, bytes: number): void {
    const stream = this.#streams.get(id);
    if (id === 0) this.#windowBytes += bytes;
    else if (stream !== undefined) stream.credit += bytes;
    this.flush();
  }

  flush(): void {
    for (const stream of this.#blocked) this.#flushStream(stream);
  }

  #flushStream(stream: Outgoing): void {
    const { maxConcurrentStreams = Infinity, initialWindowSize = DEFAULT_WINDOW_BYTES } = this.#peer;
    if (!stream.isOpen && this.#openCount >= maxConcurrentStreams) return;
    this.#openCount += Number(!stream.isOpen);
    stream.isOpen = true;
    for (let [next] = stream.waiting; next !== undefined; [next] = stream.waiting) {
      const { frame, done } = next;
      if (frame.kind === 'data' && frame.data.length > 0) {
        const room = Math.min(MAX_PAYLOAD_BYTES, this.#windowBytes, initialWindowSize + stream.credit);
        if (room <= 0) return;
        const data = frame.data.subarray(0, room);
        this.#windowBytes -= data.length;
        stream.credit -= data.length;
        if (data.length < frame.data.length) {
          next.frame = { ...frame, data: frame.data.subarray(room) };
          this.#write({ ...frame, data, isLast: false });
          continue;
        }
      }
      stream.waiting.shift();
      this.#write(frame, done);
    }
    this.#blocked.delete(stream);
  }
}
