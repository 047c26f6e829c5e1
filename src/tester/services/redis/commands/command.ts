/** The types shared by all commands of the simulated Redis server. */
import type { Client } from '../clients/client.ts';
import type { KeyIndex } from '../clients/key-index.ts';
import type { PubSub } from '../clients/pub-sub.ts';
import type { Database } from '../data/database.ts';
import type { Keyspace } from '../data/keyspace.ts';
import type { Reply } from '../protocol/reply.ts';
import type { Blocked } from './blocked.ts';

/** The parts of the server that commands can use. */
export type ServerState = {
  readonly keyspace: Keyspace;
  readonly clients: ReadonlyMap<number, Client>;
  readonly pubSub: PubSub;
  readonly watchers: KeyIndex<Client>;
  readonly password: string | undefined;
  /** Milliseconds since 1970. */
  readonly startedAt: number;
  readonly commands: ReadonlyMap<string, Command>;
};

/** A request with a known command and a valid number of arguments. */
export type CommandRequest = {
  readonly name: string;
  readonly command: Command;
  readonly args: readonly string[];
};

/** The first argument of every command handler. */
export type CommandContext = {
  /** The database that the client has selected. */
  readonly db: Database;
  readonly client: Client;
  readonly server: ServerState;
  /** The command's name in lower case, for error messages. */
  readonly name: string;
  /** Milliseconds since 1970. */
  readonly now: number;
};

export type CommandFlag =
  | 'write'
  | 'readonly'
  /** Allowed for clients that have not authenticated. */
  | 'no_auth'
  /** Allowed while a RESP2 client is subscribed. */
  | 'pubsub'
  /** Runs immediately in a transaction, instead of being queued. */
  | 'no_queue';

export type Command = {
  /** The argument count in Redis's convention: it includes the command name, and `-n` means at least `n`. */
  readonly arity: number;
  readonly flags: readonly CommandFlag[];
  readonly run: (context: CommandContext, args: readonly string[]) => Reply | Blocked;
};

/** Commands by lowercase name. Subcommands have names such as `client|setname`. */
export type CommandTable = Readonly<Record<string, Command>>;
