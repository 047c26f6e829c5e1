import { Collection, type Reply, Status } from '../protocol/reply.ts';
import type { Command, CommandTable } from './command.ts';
import { exactArgs, minArgs, NO_FLAGS } from './define-command.ts';

/** Which arguments of a command are keys. A negative position counts from the end. */
type KeyPositions = readonly [first: number, last: number, step: number];

/** The commands whose key positions differ from the defaults in `getKeyPositions`. */
const KEY_POSITIONS: readonly (readonly [KeyPositions, commandNames: string])[] = [
  [[0, 0, 0], 'dbsize flushall flushdb keys randomkey scan swapdb'],
  [[0, 0, 0], 'zdiff zinter zintercard zunion sintercard lmpop zmpop blmpop bzmpop'],
  [[1, 2, 1], 'brpoplpush blmove copy lmove rename renamenx rpoplpush smove zrangestore'],
  [[1, -1, 1], 'del exists mget pfcount touch unlink watch'],
  [[1, -1, 1], 'sdiff sdiffstore sinter sinterstore sunion sunionstore'],
  [[1, -1, 2], 'mset msetnx'],
  [[1, -2, 1], 'blpop brpop bzpopmax bzpopmin'],
  [[2, -1, 1], 'bitop'],
  [[2, 2, 1], 'object|encoding object|refcount'],
];

/** Redis's COMMAND and its subcommands, which let clients introspect the command table. */
export const INTROSPECTION_COMMANDS: CommandTable = {
  command: exactArgs(0, NO_FLAGS, ({ server }) => [...server.commands].map(describeCommand)),
  'command|count': exactArgs(0, NO_FLAGS, ({ server }) => server.commands.size),
  'command|list': exactArgs(0, NO_FLAGS, ({ server }) => [...server.commands.keys()]),
  'command|info': minArgs(0, NO_FLAGS, ({ server }, names) =>
    names.map((name) => {
      const command = server.commands.get(name.toLowerCase());
      return command === undefined ? null : describeCommand([name.toLowerCase(), command]);
    }),
  ),
  // There is no documentation, but `redis-cli` asks for it when it connects.
  'command|docs': minArgs(0, NO_FLAGS, () => new Collection('map', [])),
};

/** Returns a command's entry in the COMMAND reply: name, arity, flags and key positions. */
function describeCommand([name, { arity, flags }]: readonly [string, Command]): Reply {
  // Redis also counts the parent's name in a subcommand such as `client|setname`. A negative arity is a
  // minimum.
  const reportedArity = name.includes('|') ? arity + Math.sign(arity) : arity;
  const statuses = flags.map((flag) => new Status(flag));
  return [name, reportedArity, new Collection('set', statuses), ...getKeyPositions(name, flags)];
}

function getKeyPositions(name: string, flags: Command['flags']): KeyPositions {
  const [positions] = KEY_POSITIONS.find(([, names]) => names.split(' ').includes(name)) ?? [];
  if (positions !== undefined) return positions;
  // By default, a command that accesses keys has exactly one, as its first argument.
  return flags.includes('readonly') || flags.includes('write') ? [1, 1, 1] : [0, 0, 0];
}
