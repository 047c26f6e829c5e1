/** Helpers for declaring commands and their flags. */
import type { Command, GlobalFlags } from './product.ts';

/** Commands that help lists under one title. */
export interface CommandGroup {
  readonly title: string;
  /** The name of the command whose subcommands these are. */
  readonly parent?: string;
  readonly commands: readonly Command[];
}

/** Returns a command's name without its parameters, such as `run` for `run [testcases..]`. */
export function getCommandName({ command }: Command): string {
  return command.replace(/ .*/, '');
}

/** Infers the type of the flags from `builder`, then erases it so that all commands fit into one array. */
export function defineCommand<Flags = GlobalFlags>(command: Command<Flags>): Command {
  return command as unknown as Command;
}

/** Declares a string flag, which the command parses itself. `defaultDescription` is only for `--help`. */
export const textFlag = (describe: string, defaultDescription?: string) =>
  ({
    type: 'string',
    requiresArg: true,
    describe,
    ...(defaultDescription === undefined ? {} : { defaultDescription }),
  }) as const;

/** Declares a string flag with a default value. */
export const textFlagWithDefault = <const Default extends string>(describe: string, defaultValue: Default) =>
  ({ type: 'string', requiresArg: true, describe, default: defaultValue }) as const;

/** Declares a positional argument that takes any number of words. */
export const listArgument = (describe: string) => ({ type: 'string', array: true, describe }) as const;

/** Declares a boolean flag that defaults to false. */
export const switchFlag = (describe: string) =>
  ({ type: 'boolean', default: false as boolean, describe }) as const;

/** Declares `--no-snapshot`, which `command-line.ts` applies for every command that has it. */
export const snapshotFlag = {
  type: 'boolean',
  default: true as boolean,
  describe: 'set up real services once',
} as const;

/** `command-line.ts` applies this flag too. */
export const coverageFlag = switchFlag('report service code that never ran');

export const allowLostKeysFlag = switchFlag('allow a .conf file with --loss or --set to lose keys');
export const lossFlag = textFlag('message loss rate of a .conf file, such as 0.1');
export const protocolFlag = textFlag('your own node, or a solution of the course');

/** The flags of a command that makes one run, which `parseVariation` parses. */
export const variationFlags = {
  protocol: protocolFlag,
  loss: lossFlag,
  set: textFlag('change a setting of the store: NAME=VALUE'),
};

/** The default for `--out`, the output folder of runs. */
export const DEFAULT_OUT = 'out';

/** The default for `sweep --patience`. Much longer than any healthy run takes. */
export const DEFAULT_RUN_TIMEOUT = '20m';

/**
 * Formats examples for the end of a help page: a command line that can be copied, and its purpose below it.
 * @param rows command lines without the name of the program, which yargs substitutes for `$0`
 */
export function formatExamples(...rows: readonly (readonly [args: string, purpose: string])[]): string {
  const lines = rows.flatMap(([args, purpose]) => [`  $0 ${args}`, `      ${purpose}`]);
  return ['Examples:', ...lines].join('\n');
}

export const acceptedFlag = textFlag('file with the keys of known findings', 'orrery-accepted.txt');
