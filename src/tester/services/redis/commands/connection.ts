import { CommandError, syntaxError, wrongArity } from '../data/command-error.ts';
import { parseInteger } from '../data/numbers.ts';
import { Collection, OK, type Reply, Status } from '../protocol/reply.ts';
import { OptionReader, readInteger } from './arguments.ts';
import { checkPrintable } from './clients.ts';
import type { CommandContext, CommandTable } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS } from './define-command.ts';
import { VERSION } from './info.ts';
import { endTransaction } from './transactions.ts';

/** The Redis commands for handshake, authentication and connection state. */
export const CONNECTION_COMMANDS: CommandTable = {
  ping: minArgs(0, ['pubsub'], ({ client, name }, [text, ...more]) => {
    if (more.length > 0) throw wrongArity(name);
    // In RESP2, a subscribed client expects every reply to look like a message.
    if (client.subscriptionCount > 0 && client.respVersion === 2) return ['pong', text ?? ''];
    return text ?? new Status('PONG');
  }),
  echo: exactArgs(1, NO_FLAGS, (_context, [text]) => text),
  select: exactArgs(1, NO_FLAGS, ({ client, server }, [index]) => {
    client.db = server.keyspace.select(readInteger(index));
    return OK;
  }),
  auth: minArgs(1, ['no_auth'], (context, args) => {
    if (args.length > 2) throw syntaxError();
    if (args.length === 1 && context.server.password === undefined)
      throw new CommandError(
        'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
      );
    const [user, password] = args.length === 1 ? ['default', args[0]] : [args[0], args[1] ?? ''];
    authenticate(context, user, password);
    return OK;
  }),
  hello: minArgs(0, ['no_auth'], hello),
  quit: minArgs(0, ['no_auth', 'no_queue', 'pubsub'], ({ client }) => {
    client.send(OK);
    client.connection.close();
    // The reply was sent before closing, so return no further one.
    return new Collection('separate', []);
  }),
  reset: exactArgs(0, ['no_auth', 'no_queue', 'pubsub'], ({ client, server }) => {
    endTransaction(client, server);
    server.pubSub.unsubscribeAll(client);
    client.db = server.keyspace.select(0);
    client.respVersion = 2;
    client.name = '';
    client.isAuthenticated = server.password === undefined;
    return new Status('RESET');
  }),
};

/** Only the user `default` exists. If the server has no password, any password is accepted. */
function authenticate({ client, server }: CommandContext, user: string, password: string): void {
  if (user !== 'default' || password !== (server.password ?? password))
    throw new CommandError('WRONGPASS invalid username-password pair or user is disabled.');
  client.isAuthenticated = true;
}

/** HELLO [version [AUTH user password] [SETNAME name]] */
function hello(context: CommandContext, [version, ...args]: readonly string[]): Reply {
  const { client } = context;
  const protocolVersion = version === undefined ? client.respVersion : parseInteger(version);
  if (protocolVersion === undefined)
    throw new CommandError('ERR Protocol version is not an integer or out of range');
  if (protocolVersion !== 2 && protocolVersion !== 3)
    throw new CommandError('NOPROTO unsupported protocol version');
  const options = new OptionReader(args);
  let name: string | undefined;
  while (options.remaining > 0) {
    const option = options.nextValue();
    const keyword = option.toUpperCase();
    if (keyword === 'AUTH' && options.remaining >= 2)
      authenticate(context, options.nextValue(), options.nextValue());
    else if (keyword === 'SETNAME' && options.remaining >= 1) name = checkPrintable(options.nextValue());
    else throw new CommandError(`ERR Syntax error in HELLO option '${option}'`);
  }
  if (!client.isAuthenticated)
    throw new CommandError(
      'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option can be used to authenticate the client and select the RESP protocol version at the same time',
    );
  client.respVersion = protocolVersion;
  if (name !== undefined) client.name = name;
  const serverInfo = {
    server: 'redis',
    version: VERSION,
    proto: protocolVersion,
    id: client.id,
    mode: 'standalone',
    role: 'master',
    modules: [],
  };
  return new Collection('map', Object.entries(serverInfo).flat());
}
