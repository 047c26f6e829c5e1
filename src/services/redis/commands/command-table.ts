import type { Reply } from '../protocol/reply.ts';
import { Collection, Status } from '../protocol/reply.ts';
import type { Command, CommandTable } from './command.ts';
import { atLeast, exactly, NO_FLAGS } from './define-command.ts';

/**
 * Which arguments are keys, as COMMAND reports it: the first position, the last (negative counts from the
 * end), and the step. Lists only the commands that differ from the defaults in `getKeyPositions`.
 */
const KEY_POSITIONS: Readonly<Record<string, readonly [number, number, number]>> = Object.fromEntries(
  Object.entries({
    '0 0 0':
      'dbsize flushall flushdb keys randomkey scan swapdb zdiff zinter zintercard zunion sintercard lmpop zmpop blmpop bzmpop',
    '1 2 1': 'brpoplpush blmove copy lmove rename renamenx rpoplpush smove zrangestore',
    '1 -1 1':
      'del exists mget pfcount sdiff sdiffstore sinter sinterstore sunion sunionstore touch unlink watch',
    '1 -1 2': 'mset msetnx',
    '1 -2 1': 'blpop brpop bzpopmax bzpopmin',
    '2 -1 1': 'bitop',
    '2 2 1': 'object|encoding object|refcount',
  }).flatMap(([positions, names]) => {
    const [first = 0, last = 0, step = 0] = positions.split(' ').map(Number);
    return names.split(' ').map((name) => [name, [first, last, step]]);
  }),
);

/** Redis's COMMAND and its subcommands, which let clients introspect the command table. */
export const COMMAND_COMMANDS: CommandTable = {
  command: exactly(0, NO_FLAGS, ({ server }) => [...server.commands].map(describeCommand)),
  'command|count': exactly(0, NO_FLAGS, ({ server }) => server.commands.size),
  'command|list': exactly(0, NO_FLAGS, ({ server }) => [...server.commands.keys()]),
  'command|info': atLeast(0, NO_FLAGS, ({ server }, names) =>
    names.map((name) => {
      const command = server.commands.get(name.toLowerCase());
      return command === undefined ? null : describeCommand([name.toLowerCase(), command]);
    }),
  ),
  'command|docs': atLeast(0, NO_FLAGS, () => new Collection('map', [])),
};

/** Returns a command's entry in the COMMAND reply: name, arity, flags and key positions. */
function describeCommand([name, { arity, flags }]: readonly [string, Command]): Reply {
  // For a subcommand such as `client|setname`, Redis also counts the parent command's name.
  const reportedArity = name.includes('|') ? arity + Math.sign(arity) : arity;
  const statuses = flags.map((flag) => new Status(flag));
  return [name, reportedArity, new Collection('set', statuses), ...getKeyPositions(name, flags)];
}

function getKeyPositions(name: string, flags: Command['flags']): readonly [number, number, number] {
  const positions = KEY_POSITIONS[name];
  if (positions !== undefined) return positions;
  // By default, a command that accesses keys has exactly one, as its first argument.
  return flags.includes('readonly') || flags.includes('write') ? [1, 1, 1] : [0, 0, 0];
}
