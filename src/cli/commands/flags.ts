/** What all commands are declared with. */
import type { ArgumentsCamelCase, Argv } from 'yargs';
import type { ExitStatus } from '../exit-status.ts';

/** Flags that every command takes. */
export interface GlobalFlags {
  color: boolean | undefined;
}

/** A command: what yargs needs to parse it, and what it does. */
export interface Command<Flags = never> {
  /** Its name with its operands, such as `explain [run]`; several forms for aliases. */
  readonly command: string | readonly string[];
  /** One line for `--help`; false hides the command. */
  readonly describe: string | false;
  readonly builder?: (parser: Argv<GlobalFlags>) => Argv<Flags>;
  /** Imports its modules itself, so that no other command pays for loading them. */
  readonly run: (flags: ArgumentsCamelCase<Flags>) => Promise<ExitStatus>;
}

/** Infers the type of the flags from `builder`, and hides it, so that all commands fit into one list. */
export function defineCommand<Flags = GlobalFlags>(command: Command<Flags>): Command {
  return command as unknown as Command;
}

/** A flag with a value, which the command parses. @param defaultDescription what help shows as its default */
export const textFlag = (describe: string, defaultDescription?: string) =>
  ({
    type: 'string',
    requiresArg: true,
    describe,
    ...(defaultDescription === undefined ? {} : { defaultDescription }),
  }) as const;

/** A flag with a value, which is `defaultValue` if the flag is left out. */
export const textFlagWithDefault = <const Default extends string>(describe: string, defaultValue: Default) =>
  ({ type: 'string', requiresArg: true, describe, default: defaultValue }) as const;

/** A flag without a value, which is false if it is left out. */
export const switchFlag = (describe: string) =>
  ({ type: 'boolean', default: false as boolean, describe }) as const;

/** The default of `--out`: the folder for the files of runs. */
export const DEFAULT_OUT = 'out';

/**
 * Formats examples for the end of a help page: a command line that can be copied, and its purpose below it.
 * @param rows command lines without the name of the program, which yargs puts in place of `$0`
 */
export function formatExamples(...rows: readonly (readonly [args: string, purpose: string])[]): string {
  const lines = rows.flatMap(([args, purpose]) => [`  $0 ${args}`, `      ${purpose}`]);
  return ['Examples:', ...lines].join('\n');
}
