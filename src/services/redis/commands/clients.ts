import type { Client } from '../clients/client.ts';
import { CommandError, syntaxError } from '../data/command-error.ts';
import { OK, VerbatimText } from '../protocol/reply.ts';
import type { CommandTable } from './command.ts';
import { atLeast, exactly, NO_FLAGS } from './define-command.ts';

/** The subcommands of Redis's CLIENT command. */
export const CLIENT_COMMANDS: CommandTable = {
  'client|id': exactly(0, NO_FLAGS, ({ client }) => client.id),
  'client|getname': exactly(0, NO_FLAGS, ({ client }) => (client.name === '' ? null : client.name)),
  'client|setname': exactly(1, NO_FLAGS, ({ client }, [name]) => {
    client.name = checkClientName(name);
    return OK;
  }),
  'client|setinfo': exactly(2, NO_FLAGS, ({ client }, [attribute, value]) => {
    const name = attribute.toLowerCase();
    if (name === 'lib-name') client.libraryName = checkClientName(value, name);
    else if (name === 'lib-ver') client.libraryVersion = checkClientName(value, name);
    else throw new CommandError(`ERR Unrecognized option '${attribute}'`);
    return OK;
  }),
  'client|info': exactly(0, NO_FLAGS, ({ client }) => new VerbatimText(`${formatClient(client)}\n`)),
  'client|list': exactly(
    0,
    NO_FLAGS,
    ({ server }) =>
      new VerbatimText([...server.clients.values()].map((client) => `${formatClient(client)}\n`).join('')),
  ),
  // Accepted without effect: the simulated server never evicts clients.
  'client|no-evict': exactly(1, NO_FLAGS, (_context, [mode]) => {
    if (!/^(on|off)$/i.test(mode)) throw syntaxError();
    return OK;
  }),
  'client|kill': atLeast(2, NO_FLAGS, ({ server, client }, [filter, value, ...more]) => {
    if (more.length > 0 || !/^(id|addr)$/i.test(filter)) throw syntaxError();
    const matchesFilter = ({ id, connection }: Client): boolean =>
      filter.toLowerCase() === 'id' ? `${id}` === value : connection.address === value;
    const targets = [...server.clients.values()].filter((other) => other !== client && matchesFilter(other));
    for (const other of targets) other.connection.close();
    return targets.length;
  }),
};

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
    resp: client.version,
    'lib-name': client.libraryName,
    'lib-ver': client.libraryVersion,
  };
  return Object.entries(fields)
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
}

/**
 * Returns `name` if it has only visible ASCII characters, and throws otherwise. CLIENT LIST is
 * space-separated.
 */
export function checkClientName(name: string, subject = 'Client names'): string {
  if (!/^[!-~]*$/.test(name))
    throw new CommandError(`ERR ${subject} cannot contain spaces, newlines or special characters.`);
  return name;
}
