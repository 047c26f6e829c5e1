import type { Socket } from 'node:net';
import type { Client, ClientConnection } from './clients/client.ts';
import { OutputLimit } from './clients/output-limit.ts';
import { ErrorReply } from './protocol/reply.ts';
import { ProtocolError, RequestParser } from './protocol/request-parser.ts';
import type { Redis } from './redis.ts';

/** Buffered replies are flushed before they exceed this many bytes. */
const MAX_OUTPUT_LENGTH = 1024 * 1024;

/** Connects a client's socket to the Redis server: parses and executes requests, and writes the replies. */
export class Connection implements ClientConnection {
  readonly address: string;
  readonly #redis: Redis;
  readonly #socket: Socket;
  readonly #client: Client;
  readonly #parser = new RequestParser();
  readonly #outputLimit = new OutputLimit();
  /** Buffered replies. The replies to pipelined requests are sent in one write. */
  #output = '';
  #isProcessing = false;
  #isClosing = false;

  constructor(redis: Redis, socket: Socket) {
    this.#redis = redis;
    this.#socket = socket;
    this.address = `${socket.remoteAddress ?? ''}:${socket.remotePort ?? 0}`;
    this.#client = redis.connect(this);
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      this.#parser.add(chunk);
      this.processRequests();
    });
    // Every error is followed by 'close', which does the cleanup.
    socket.on('error', () => {});
    socket.on('close', () => {
      this.#isClosing = true;
      redis.disconnect(this.#client);
    });
  }

  /** Executes buffered requests until none is complete, the client blocks, or the connection closes. */
  processRequests(): void {
    // A command can lead back here, when it unblocks clients. The outer call handles the requests.
    if (this.#isProcessing) return;
    this.#isProcessing = true;
    try {
      while (!this.#client.isWaiting && !this.#isClosing) {
        const request = this.#parser.next();
        if (request === undefined) break;
        this.#redis.execute(this.#client, request);
      }
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#client.send(new ErrorReply(`ERR Protocol error: ${error.message}`));
      this.close();
    } finally {
      this.#isProcessing = false;
    }
    this.#flush();
  }

  write(text: string): void {
    if (this.#isClosing) return;
    if (this.#output.length + text.length > MAX_OUTPUT_LENGTH) this.#flush();
    this.#output += text;
    if (!this.#isProcessing) this.#flush();
  }

  close(): void {
    this.#flush();
    this.#isClosing = true;
    this.#socket.end();
  }

  #flush(): void {
    if (this.#output === '') return;
    this.#socket.write(Buffer.from(this.#output, 'latin1'));
    this.#output = '';
    const isSubscriber = this.#client.subscriptionCount > 0;
    if (isSubscriber && this.#outputLimit.isExceeded(this.#socket.writableLength, Date.now()))
      this.#socket.destroy();
  }
}
