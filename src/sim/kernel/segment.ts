/**
 * A packet of the simulated TCP. Unlike in real TCP, sequence numbers count segments rather than bytes: each
 * write takes one number, as do opening and ending the connection.
 */
export interface Segment {
  /** The connection ID, `clientPort.nonce`. The nonce tells it apart from those made before a restart. */
  readonly id: string;
  /** Whether the client has sent this segment. */
  readonly fromClient: boolean;
  /** The server's port. */
  readonly port: number;
  /** The sequence number; undefined if the segment only acknowledges others. */
  readonly seq?: number | undefined;
  /** The next sequence number that the sender expects. */
  readonly ack: number;
  readonly kind: 'open' | 'data' | 'end' | 'ack' | 'reset';
  /** The payload, one Latin-1 character per byte. */
  readonly data?: string | undefined;
  /** Set while the sender's receive buffer is full. The peer pauses until it gets a segment without it. */
  readonly isFull?: true | undefined;
}
