/**
 * A packet of a connection between two hosts. Sequence numbers count segments, not bytes: each write is one
 * segment, and opening and ending a connection take a number as well.
 */
export interface Segment {
  /**
   * Identifies the connection: the port of the client, and a random number that distinguishes it from
   * connections before a restart.
   */
  readonly id: string;
  /** Whether the client has sent this segment. */
  readonly fromClient: boolean;
  readonly port: number;
  /** The sequence number; undefined if the segment only acknowledges others. */
  readonly seq?: number | undefined;
  /** The next sequence number that the sender expects. */
  readonly ack: number;
  readonly kind: 'open' | 'data' | 'end' | 'ack' | 'reset';
  /** Bytes as Latin-1. */
  readonly data?: string | undefined;
  /** The buffer of the sender is full. The peer must wait for a segment without this field. */
  readonly isFull?: true | undefined;
}
