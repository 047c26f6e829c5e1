/**
 * Defines Redis commands by their number of arguments. The server checks it, so handlers get a typed tuple.
 *
 * `arity` follows Redis's convention: it counts the command's name too, and is negative for a minimum.
 */
import type { Reply } from '../protocol/reply.ts';
import type { Blocked } from './blocked.ts';
import type { Command, CommandContext, CommandFlag } from './command.ts';

/** Maps an argument count to a tuple of that many strings. */
type ArgumentTuples = {
  readonly 0: readonly [];
  readonly 1: readonly [string];
  readonly 2: readonly [string, string];
  readonly 3: readonly [string, string, string];
  readonly 4: readonly [string, string, string, string];
  readonly 5: readonly [string, string, string, string, string];
};
type ArgumentCount = keyof ArgumentTuples;

/** Defines a command that takes exactly `count` arguments after its name. */
export function exactArgs<const N extends ArgumentCount>(
  count: N,
  flags: readonly CommandFlag[],
  run: (context: CommandContext, args: ArgumentTuples[N]) => Reply | Blocked,
): Command {
  return { arity: count + 1, flags, run: run as Command['run'] };
}

/** Defines a command that takes at least `count` arguments after its name. */
export function minArgs<const N extends ArgumentCount>(
  count: N,
  flags: readonly CommandFlag[],
  run: (context: CommandContext, args: readonly [...ArgumentTuples[N], ...string[]]) => Reply | Blocked,
): Command {
  return { arity: -count - 1, flags, run: run as Command['run'] };
}

// The most common flags: of commands that access no keys, only read keys, or change them.
export const NO_FLAGS: readonly CommandFlag[] = [];
export const READ: readonly CommandFlag[] = ['readonly'];
export const WRITE: readonly CommandFlag[] = ['write'];
