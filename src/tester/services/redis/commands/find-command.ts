import { wrongArity } from '../data/command-error.ts';
import { ErrorReply } from '../protocol/reply.ts';
import type { Command, CommandRequest } from './command.ts';
import { isUnsupported } from './unsupported-commands.ts';

/** Commands whose first argument is a subcommand. */
const PARENT_COMMANDS = new Set(['client', 'command', 'config', 'object', 'pubsub']);

/** How many characters of the client's input an error message may quote. */
const MAX_QUOTED_LENGTH = 128;

/** Looks up the Redis command or subcommand that a request names, and checks its number of arguments. */
export function findCommand(
  commands: ReadonlyMap<string, Command>,
  words: readonly string[],
): CommandRequest | ErrorReply {
  const [givenName = '', ...args] = words;
  const name = givenName.toLowerCase();
  const subcommandName = args[0]?.toLowerCase() ?? '';
  const subcommand = PARENT_COMMANDS.has(name) ? commands.get(`${name}|${subcommandName}`) : undefined;
  if (subcommand !== undefined) return createRequest(`${name}|${subcommandName}`, subcommand, args.slice(1));
  const command = commands.get(name);
  // A parent command runs by itself only without arguments, as COMMAND does.
  if (command !== undefined && (args.length === 0 || !PARENT_COMMANDS.has(name)))
    return createRequest(name, command, args);
  if (isUnsupported(name, subcommandName))
    return new ErrorReply(
      `ERR ${givenName} is not simulated; a real server knows it: name \`command: redis-server --port 6379\` instead of \`use: redis\``,
    );
  if (!PARENT_COMMANDS.has(name)) return unknownCommand(givenName, args);
  if (args[0] === undefined) return new ErrorReply(wrongArity(name).message);
  const quotedName = args[0].slice(0, MAX_QUOTED_LENGTH);
  return new ErrorReply(`ERR unknown subcommand '${quotedName}'. Try ${name.toUpperCase()} HELP.`);
}

/** Returns the request if it has the right number of arguments. */
function createRequest(name: string, command: Command, args: readonly string[]): CommandRequest | ErrorReply {
  // `arity` counts the name too, and is negative for a minimum.
  const wordCount = args.length + 1;
  const isValid = command.arity >= 0 ? wordCount === command.arity : wordCount >= -command.arity;
  return isValid ? { name, command, args } : new ErrorReply(wrongArity(name).message);
}

function unknownCommand(givenName: string, args: readonly string[]): ErrorReply {
  let quotedArgs = '';
  for (const arg of args) {
    if (quotedArgs.length >= MAX_QUOTED_LENGTH) break;
    quotedArgs += `'${arg.slice(0, MAX_QUOTED_LENGTH - quotedArgs.length)}' `;
  }
  return new ErrorReply(
    `ERR unknown command '${givenName.slice(0, MAX_QUOTED_LENGTH)}', with args beginning with: ${quotedArgs}`,
  );
}
