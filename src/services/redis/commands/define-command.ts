/** Helpers for defining Redis commands. The server checks the argument count, so handlers get a typed tuple. */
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
export function exactly<const N extends ArgumentCount>(
  count: N,
  flags: readonly CommandFlag[],
  run: (context: CommandContext, args: ArgumentTuples[N]) => Reply | Blocked,
): Command {
  return { arity: count + 1, flags, run: run as Command['run'] };
}

/** Defines a command that takes at least `count` arguments after its name. */
export function atLeast<const N extends ArgumentCount>(
  count: N,
  flags: readonly CommandFlag[],
  run: (context: CommandContext, args: readonly [...ArgumentTuples[N], ...string[]]) => Reply | Blocked,
): Command {
  return { arity: -count - 1, flags, run: run as Command['run'] };
}

export const NO_FLAGS: readonly CommandFlag[] = [];
export const READ: readonly CommandFlag[] = ['readonly'];
export const WRITE: readonly CommandFlag[] = ['write'];
