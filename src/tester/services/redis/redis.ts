import { Client, type ClientConnection } from './clients/client.ts';
import { KeyIndex } from './clients/key-index.ts';
import { PubSub } from './clients/pub-sub.ts';
import { WaitingClients } from './clients/waiting-clients.ts';
import { Blocked } from './commands/blocked.ts';
import type { Command, CommandRequest, ServerState } from './commands/command.ts';
import { COMMANDS } from './commands/commands.ts';
import { findCommand } from './commands/find-command.ts';
import { CommandError } from './data/command-error.ts';
import type { Database } from './data/database.ts';
import { Keyspace } from './data/keyspace.ts';
import { ErrorReply, type Reply, Status } from './protocol/reply.ts';

const QUEUED = new Status('QUEUED');

/** Called after each command is executed. */
export type CommandListener = (client: Client, request: CommandRequest, reply: Reply) => void;

/**
 * The core of the simulated Redis server, independent of sockets. Validates each request, then executes it,
 * queues it in a transaction, or blocks the client.
 */
export class Redis implements ServerState {
  readonly password: string | undefined;
  readonly startedAt = Date.now();
  readonly commands: ReadonlyMap<string, Command> = COMMANDS;
  readonly clients = new Map<number, Client>();
  readonly pubSub = new PubSub();
  readonly watchers = new KeyIndex<Client>();
  readonly keyspace = new Keyspace((db, key) => this.#handleChange(db, key));
  readonly #waitingClients = new WaitingClients((client, request) => this.#run(client, request));
  readonly #onCommand: CommandListener | undefined;
  #lastClientId = 0;

  constructor(password: string | undefined, onCommand?: CommandListener) {
    this.password = password;
    this.#onCommand = onCommand;
  }

  connect(connection: ClientConnection): Client {
    this.#lastClientId += 1;
    const isAuthenticated = this.password === undefined;
    const client = new Client(this.#lastClientId, connection, this.keyspace.select(0), isAuthenticated);
    this.clients.set(client.id, client);
    return client;
  }

  disconnect(client: Client): void {
    this.clients.delete(client.id);
    this.#waitingClients.remove(client);
    this.pubSub.unsubscribeAll(client);
    for (const { db, key } of client.watched) this.watchers.delete(db, key, client);
  }

  /** Executes a request and sends its reply. For a command that blocks, the reply is sent later. */
  execute(client: Client, args: readonly string[]): void {
    this.keyspace.clock.now = Date.now();
    const request = this.#checkRequest(client, args);
    if (request instanceof ErrorReply) {
      if (client.transaction !== undefined) client.transaction.isAborted = true;
      client.send(request);
      return;
    }
    if (client.transaction !== undefined && !request.command.flags.includes('no_queue')) {
      client.transaction.commands.push(() => {
        const reply = this.#run(client, request);
        return reply instanceof Blocked ? reply.transactionReply : reply;
      });
      client.send(QUEUED);
      return;
    }
    const reply = this.#run(client, request);
    if (reply instanceof Blocked) this.#waitingClients.add(client, request, reply);
    else client.send(reply);
    this.#waitingClients.serve();
  }

  #run(client: Client, request: CommandRequest): Reply | Blocked {
    const reply = this.#runCatchingErrors(client, request);
    if (!(reply instanceof Blocked)) this.#onCommand?.(client, request, reply);
    return reply;
  }

  #runCatchingErrors(client: Client, { name, command, args }: CommandRequest): Reply | Blocked {
    const { now } = this.keyspace.clock;
    try {
      return command.run({ db: client.db, client, server: this, name, now }, args);
    } catch (error) {
      if (error instanceof CommandError) return new ErrorReply(error.message);
      throw error;
    }
  }

  /** Looks up the command, and checks that the client may run it in its current state. */
  #checkRequest(client: Client, args: readonly string[]): CommandRequest | ErrorReply {
    const request = findCommand(this.commands, args);
    if (request instanceof ErrorReply) return request;
    const { name, command } = request;
    if (!client.isAuthenticated && !command.flags.includes('no_auth'))
      return new ErrorReply('NOAUTH Authentication required.');
    if (client.subscriptionCount > 0 && client.respVersion === 2 && !command.flags.includes('pubsub'))
      return new ErrorReply(
        `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      );
    return request;
  }

  #handleChange(db: Database, key: string): void {
    for (const client of this.watchers.get(db, key)) client.hasWatchedKeyChanged = true;
    this.#waitingClients.keyChanged(db, key);
  }
}
