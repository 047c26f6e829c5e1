import { ConnectionFollower } from '../../traffic/connection-follower.ts';
import type { Side } from '../../traffic/exchange.ts';

/** A connection between two hosts, with what faults have done to it. Its times are ticks. */
export class WatchedConnection extends ConnectionFollower<number> {
  readonly client: number;
  readonly server: number;
  /** A side whose process is about to be killed, so that nothing more of it is sent. */
  mutedSide: Side | undefined;
  /** Says why the server can no longer answer, if the client was not told. */
  fate: string | undefined;

  constructor(key: string, client: number, server: number) {
    super(key, 'unanswered');
    this.client = client;
    this.server = server;
  }
}
