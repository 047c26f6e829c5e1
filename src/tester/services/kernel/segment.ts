/** The packets that simulated kernels exchange. Payloads are strings with one Latin-1 character per byte. */

/** A TCP segment. As in RFC 9293, sequence numbers count bytes, and `open` and `end` take one each. */
export interface Segment {
  /** The connection ID, `clientPort.nonce`. The nonce tells it apart from those made before a restart. */
  readonly id: string;
  /** Whether the client has sent this segment. */
  readonly fromClient: boolean;
  /** The server's port. */
  readonly port: number;
  readonly kind: 'open' | 'data' | 'end' | 'ack' | 'reset';
  /** Undefined if the segment only acknowledges others. An `ack` with a sequence number is a probe. */
  readonly seq?: number | undefined;
  /** The next sequence number that the sender expects. */
  readonly ack: number;
  /** How many bytes from `ack` on the sender has room for. Undefined while its receive buffer is empty. */
  readonly window?: number | undefined;
  readonly data?: string | undefined;
  /** Set if more data was sent right behind this segment. */
  readonly more?: true | undefined;
  /** On a client's `open`: set if it connects to a loopback address. */
  readonly loopback?: true | undefined;
}

/** A UDP datagram, or the ICMP message that nobody listens on the port to which one was sent. */
export interface Datagram {
  readonly kind: 'datagram' | 'unreachable';
  readonly fromPort: number;
  readonly port: number;
  readonly data?: string | undefined;
  readonly loopback?: true | undefined;
}

export type Packet = Segment | Datagram;

/** The payload of a full segment on Ethernet, with TCP timestamps. */
export const SEGMENT_BYTES = 1448;
/** Linux hands the network card up to 64 KiB of segments at once. They are one simulated packet. */
export const MAX_PACKET_BYTES = 45 * SEGMENT_BYTES;
/** Together, the two buffers take about as much as a connection on Linux does while nobody reads. */
export const SEND_BUFFER_BYTES = 2 << 20;
export const RECEIVE_BUFFER_BYTES = 512 << 10;
