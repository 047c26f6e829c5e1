/** How the clients of each database ask for TLS, and what it takes to hide that from the server. */

export interface Negotiation {
  /** Returns the request for encryption with which these bytes start, or undefined if they start with none. */
  takeRequest(bytes: Buffer): { readonly length: number; readonly reply: string } | 'incomplete' | undefined;
  /** Whether `toServer` or `toClient` may still change or hold back anything. */
  readonly isRewriting: boolean;
  toServer(bytes: Buffer): Buffer;
  toClient(bytes: Buffer): Buffer;
}

/** For MongoDB, whose clients start with the handshake. */
export const NO_NEGOTIATION: Negotiation = {
  takeRequest: () => undefined,
  isRewriting: false,
  toServer: (bytes) => bytes,
  toClient: (bytes) => bytes,
};

/** The replies to SSLRequest and GSSENCRequest. Source: PostgreSQL's manual, "Message Formats". */
const POSTGRES_REPLIES = new Map([
  ['0000000804d2162f', 'S'],
  ['0000000804d21630', 'N'],
]);

export const POSTGRES_NEGOTIATION: Negotiation = {
  ...NO_NEGOTIATION,
  takeRequest: (bytes) => {
    if (bytes.length < 8) return 'incomplete';
    const reply = POSTGRES_REPLIES.get(bytes.toString('hex', 0, 8));
    return reply === undefined ? undefined : { length: 8, reply };
  },
};

// A packet of MySQL has a length of three bytes, a sequence number, and its payload.
const SEQUENCE_OFFSET = 3;
const HEADER_BYTES = 4;
const SSL_REQUEST_BYTES = 32;
/** The capability CLIENT_SSL, in the second byte of the flags. */
const SSL_FLAG = 0x08;
const GREETING = 10;
const OK_OR_ERROR = [0x00, 0xff];

/**
 * The server's greeting is made to offer TLS. The client's SSLRequest takes a sequence number but never reaches the
 * server, so the two count differently until the login ends. Source: MySQL's manual of internals, "Connection Phase".
 */
export class MysqlNegotiation implements Negotiation {
  #stage: 'greeting' | 'choosing' | 'response' | 'login' | 'done' = 'greeting';
  readonly #clientPackets = new PacketRewriter(() => this.isRewriting);
  readonly #serverPackets = new PacketRewriter(() => this.isRewriting);

  get isRewriting(): boolean {
    return this.#stage !== 'done';
  }

  takeRequest(bytes: Buffer): ReturnType<Negotiation['takeRequest']> {
    if (this.#stage !== 'choosing') return undefined;
    const length = HEADER_BYTES + SSL_REQUEST_BYTES;
    if (bytes.length < length) return 'incomplete';
    const asksForTls = bytes.readUIntLE(0, 3) === SSL_REQUEST_BYTES && (bytes.readUInt8(5) & SSL_FLAG) !== 0;
    this.#stage = asksForTls ? 'response' : 'done';
    return asksForTls ? { length, reply: '' } : undefined;
  }

  toServer(bytes: Buffer): Buffer {
    return this.#clientPackets.rewrite(bytes, (packet) => {
      if (this.#stage === 'response' && packet.length > 5) packet[5] = packet.readUInt8(5) & ~SSL_FLAG;
      this.#stage = 'login';
      packet[SEQUENCE_OFFSET] = packet.readUInt8(SEQUENCE_OFFSET) - 1;
    });
  }

  toClient(bytes: Buffer): Buffer {
    return this.#serverPackets.rewrite(bytes, (packet) => {
      const type = packet[HEADER_BYTES] ?? 0;
      if (this.#stage === 'greeting' && type === GREETING) {
        // After the version come the connection's ID, 8 bytes of the challenge, a filler, and the flags.
        const offset = packet.indexOf(0, HEADER_BYTES + 1) + 15;
        packet[offset] = packet.readUInt8(offset) | SSL_FLAG;
        this.#stage = 'choosing';
        return;
      }
      if (this.#stage === 'login') packet[SEQUENCE_OFFSET] = packet.readUInt8(SEQUENCE_OFFSET) + 1;
      if (OK_OR_ERROR.includes(type)) this.#stage = 'done';
    });
  }
}

/** Changes the packets of one direction, each when it is whole. */
class PacketRewriter {
  readonly #isActive: () => boolean;
  #unread: Buffer = Buffer.alloc(0);

  constructor(isActive: () => boolean) {
    this.#isActive = isActive;
  }

  rewrite(bytes: Buffer, change: (packet: Buffer) => void): Buffer {
    const all = Buffer.concat([this.#unread, bytes]);
    let offset = 0;
    while (this.#isActive() && offset + HEADER_BYTES <= all.length) {
      const end = offset + HEADER_BYTES + all.readUIntLE(offset, 3);
      if (end > all.length) break;
      change(all.subarray(offset, end));
      offset = end;
    }
    if (!this.#isActive()) offset = all.length;
    this.#unread = all.subarray(offset);
    return all.subarray(0, offset);
  }
}
