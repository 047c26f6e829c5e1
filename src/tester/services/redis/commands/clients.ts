import type { Client } from '../clients/client.ts';
import { CommandError, syntaxError } from '../data/command-error.ts';
import { OK, VerbatimText } from '../protocol/reply.ts';
import type { CommandTable } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS } from './define-command.ts';

/** The subcommands of Redis's CLIENT command. */
export const CLIENT_COMMANDS: CommandTable = {
  'client|id': exactArgs(0, NO_FLAGS, ({ client }) => client.id),
  'client|getname': exactArgs(0, NO_FLAGS, ({ client }) => (client.name === '' ? null : client.name)),
  'client|setname': exactArgs(1, NO_FLAGS, ({ client }, [name]) => {
    client.name = checkPrintable(name);
    return OK;
  }),
  'client|setinfo': exactArgs(2, NO_FLAGS, ({ client }, [attribute, value]) => {
    const field = attribute.toLowerCase();
    if (field === 'lib-name') client.libraryName = checkPrintable(value, field);
    else if (field === 'lib-ver') client.libraryVersion = checkPrintable(value, field);
    else throw new CommandError(`ERR Unrecognized option '${attribute}'`);
    return OK;
  }),
  'client|info': exactArgs(0, NO_FLAGS, ({ client }) => formatClients([client])),
  'client|list': exactArgs(0, NO_FLAGS, ({ server }) => formatClients([...server.clients.values()])),
  // Accepted without effect: the simulated server never evicts clients.
  'client|no-evict': exactArgs(1, NO_FLAGS, (_context, [mode]) => {
    if (!/^(on|off)$/i.test(mode)) throw syntaxError();
    return OK;
  }),
  // Only the filters ID and ADDR are simulated. As with Redis's default, SKIPME, the caller is spared.
  'client|kill': minArgs(2, NO_FLAGS, ({ server, client }, [filter, value, ...more]) => {
    if (more.length > 0 || !/^(id|addr)$/i.test(filter)) throw syntaxError();
    const matchesFilter = ({ id, connection }: Client): boolean =>
      filter.toLowerCase() === 'id' ? `${id}` === value : connection.address === value;
    const targets = [...server.clients.values()].filter((other) => other !== client && matchesFilter(other));
    for (const other of targets) other.connection.close();
    return targets.length;
  }),
};

function formatClients(clients: readonly Client[]): VerbatimText {
  return new VerbatimText(clients.map((client) => `${formatClient(client)}\n`).join(''));
}

function formatClient(client: Client): string {
  const fields = {
    id: client.id,
    addr: client.connection.address,
    name: client.name,
    db: client.db.index,
    sub: client.channels.size,
    psub: client.patterns.size,
    multi: client.transaction?.commands.length ?? -1,
    user: 'default',
    resp: client.respVersion,
    'lib-name': client.libraryName,
    'lib-ver': client.libraryVersion,
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

/** Returns `text` if it has only visible ASCII characters, as CLIENT LIST needs, and throws otherwise. */
export function checkPrintable(text: string, subject = 'Client names'): string {
  if (!/^[!-~]*$/.test(text))
    throw new CommandError(`ERR ${subject} cannot contain spaces, newlines or special characters.`);
  return text;
}
