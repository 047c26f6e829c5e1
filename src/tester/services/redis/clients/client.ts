import type { Database } from '../data/database.ts';
import { encodeReply, type ProtocolVersion } from '../protocol/encode-reply.ts';
import { ErrorReply, type Reply } from '../protocol/reply.ts';

/** The part of `Connection` that the server uses. */
export type ClientConnection = {
  readonly address: string;
  write(text: string): void;
  /** Flushes pending replies and closes the connection. */
  close(): void;
  /** Executes the requests that arrived while the client was blocked. */
  processRequests(): void;
};

export type Transaction = {
  /** The commands queued since MULTI. */
  readonly commands: (() => Reply)[];
  /** Set if a command was rejected while queuing. EXEC then fails without running any. */
  isAborted: boolean;
};

/** The Redis server's state for one connected client. */
export class Client {
  readonly id: number;
  readonly connection: ClientConnection;
  db: Database;
  isAuthenticated: boolean;
  /** The version of RESP, the wire protocol, chosen with HELLO. */
  respVersion: ProtocolVersion = 2;
  name = '';
  libraryName = '';
  libraryVersion = '';
  transaction: Transaction | undefined;
  watched: readonly { readonly db: Database; readonly key: string }[] = [];
  /** Set if a watched key has changed, which makes the next EXEC return null. */
  hasWatchedKeyChanged = false;
  /** Whether the client is blocked in a command such as BLPOP. */
  isWaiting = false;
  readonly channels = new Set<string>();
  readonly patterns = new Set<string>();

  constructor(id: number, connection: ClientConnection, db: Database, isAuthenticated: boolean) {
    this.id = id;
    this.connection = connection;
    this.db = db;
    this.isAuthenticated = isAuthenticated;
  }

  get subscriptionCount(): number {
    return this.channels.size + this.patterns.size;
  }

  send(reply: Reply): void {
    this.connection.write(this.#encode(reply));
  }

  #encode(reply: Reply): string {
    try {
      return encodeReply(reply, this.respVersion);
    } catch (error) {
      // The reply exceeds V8's maximum string length.
      if (!(error instanceof RangeError)) throw error;
      const errorReply = new ErrorReply('ERR the reply is longer than 512 MB: ask for less at once');
      return encodeReply(errorReply, this.respVersion);
    }
  }
}
