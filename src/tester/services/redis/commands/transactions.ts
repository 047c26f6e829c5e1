import type { Client } from '../clients/client.ts';
import { CommandError } from '../data/command-error.ts';
import { NULL_ARRAY, OK, type Reply } from '../protocol/reply.ts';
import type { CommandContext, CommandTable, ServerState } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS } from './define-command.ts';

/** Redis transactions: MULTI queues commands, EXEC runs them atomically, and WATCH locks optimistically. */
export const TRANSACTION_COMMANDS: CommandTable = {
  multi: exactArgs(0, ['no_queue'], ({ client }) => {
    if (client.transaction !== undefined) throw new CommandError('ERR MULTI calls can not be nested');
    client.transaction = { commands: [], isAborted: false };
    return OK;
  }),
  exec: exactArgs(0, ['no_queue'], execute),
  discard: exactArgs(0, ['no_queue'], ({ client, server }) => {
    if (client.transaction === undefined) throw new CommandError('ERR DISCARD without MULTI');
    endTransaction(client, server);
    return OK;
  }),
  watch: minArgs(1, ['no_queue'], ({ db, client, server }, keys) => {
    if (client.transaction !== undefined) throw new CommandError('ERR WATCH inside MULTI is not allowed');
    for (const key of keys) {
      // Reading the key deletes it if it has already expired, so that this does not count as a change later.
      db.get(key);
      server.watchers.add(db, key, client);
      client.watched = [...client.watched, { db, key }];
    }
    return OK;
  }),
  unwatch: exactArgs(0, NO_FLAGS, ({ client, server }) => {
    unwatch(client, server);
    return OK;
  }),
};

function execute({ client, server }: CommandContext): Reply {
  const { transaction } = client;
  if (transaction === undefined) throw new CommandError('ERR EXEC without MULTI');
  // Reading the watched keys deletes those that have expired since WATCH, which counts as a change.
  for (const { db, key } of client.watched) db.get(key);
  const { hasWatchedKeyChanged } = client;
  endTransaction(client, server);
  if (transaction.isAborted)
    throw new CommandError('EXECABORT Transaction discarded because of previous errors.');
  if (hasWatchedKeyChanged) return NULL_ARRAY;
  return transaction.commands.map((run) => run());
}

/** Discards the client's transaction, if any, and clears its watched keys. */
export function endTransaction(client: Client, server: ServerState): void {
  client.transaction = undefined;
  unwatch(client, server);
}

function unwatch(client: Client, server: ServerState): void {
  for (const { db, key } of client.watched) server.watchers.delete(db, key, client);
  client.watched = [];
  client.hasWatchedKeyChanged = false;
}
