import { ErrorReply } from '../protocol/reply.ts';
import type { Command, CommandRequest } from './command.ts';
import { isUnsupported } from './unsupported-commands.ts';

/** Commands whose first argument is a subcommand. */
const PARENT_COMMANDS = new Set(['client', 'command', 'config', 'object', 'pubsub']);

/** How many characters of the client's input an error message may quote. */
const MAX_QUOTED_LENGTH = 128;

/**
 * Looks up the Redis command or subcommand that a request names. Returns an error reply if it is unknown, not
 * simulated, or has the wrong number of arguments.
 */
export function findCommand(
  commands: ReadonlyMap<string, Command>,
  words: readonly string[],
): CommandRequest | ErrorReply {
  const [givenName = '', ...args] = words;
  const name = givenName.toLowerCase();
  const subcommandName = args[0]?.toLowerCase() ?? '';
  const subcommand = PARENT_COMMANDS.has(name) ? commands.get(`${name}|${subcommandName}`) : undefined;
  if (subcommand !== undefined)
    return checkArity(`${name}|${subcommandName}`, subcommand, args.slice(1), args.length);
  const command = commands.get(name);
  // A parent command runs by itself only without arguments, as COMMAND does.
  if (command !== undefined && (args.length === 0 || !PARENT_COMMANDS.has(name)))
    return checkArity(name, command, args, words.length);
  if (isUnsupported(name, subcommandName))
    return new ErrorReply(
      `ERR ${givenName} is not simulated; a real server knows it: name \`command: redis-server --port 6379\` instead of \`use: redis\``,
    );
  if (!PARENT_COMMANDS.has(name)) return unknownCommand(givenName, args);
  return args.length === 0
    ? wrongArity(name)
    : new ErrorReply(
        `ERR unknown subcommand '${args[0]?.slice(0, MAX_QUOTED_LENGTH)}'. Try ${name.toUpperCase()} HELP.`,
      );
}

/** `wordCount` includes the name of the command or subcommand, as `arity` does. */
function checkArity(
  name: string,
  command: Command,
  args: readonly string[],
  wordCount: number,
): CommandRequest | ErrorReply {
  const { arity } = command;
  if (arity >= 0 ? wordCount !== arity : wordCount < -arity) return wrongArity(name);
  return { name, command, args };
}

function wrongArity(name: string): ErrorReply {
  return new ErrorReply(`ERR wrong number of arguments for '${name}' command`);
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
