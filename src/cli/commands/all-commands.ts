/** The commands of the program, in the groups and the order in which help lists them. */

import { isCheckout } from '../../base/os/home.ts';
import { type CommandGroup, getCommandName } from '../flags.ts';
import type { Command, Product } from '../product.ts';
import { checkCommand } from './check.ts';
import { examplesCommand } from './examples.ts';
import { explainCommand } from './explain.ts';
import { exploreCommand } from './explore.ts';
import { gradeCommand } from './grade.ts';
import { createHelpCommand, schemaCommand } from './help.ts';
import { mutantsCommand } from './mutants.ts';
import { playCommand } from './play.ts';
import { replayCommand } from './replay.ts';
import { runCommand } from './run.ts';
import { shrinkCommand } from './shrink.ts';
import { sweepCommand } from './sweep.ts';
import { observeRunCommand, verifyCommand } from './verify.ts';
import { workerCommand } from './worker.ts';

export interface Commands {
  /** The groups of `--help`, which must fit 50 lines. */
  readonly firstPage: readonly CommandGroup[];
  readonly groups: readonly CommandGroup[];
  /** Those that the program starts for itself. No help lists them. */
  readonly internal: readonly Command[];
}

export async function listCommands(products: readonly Product[]): Promise<Commands> {
  const added = (await Promise.all(products.map(({ listCommands }) => listCommands?.() ?? []))).flat();
  const withFollowers = (command: Command): readonly Command[] => [
    command,
    ...added.filter(({ follows }) => follows === getCommandName(command)).flatMap(withFollowers),
  ];
  const group = (title: string, ...commands: readonly Command[]): CommandGroup => ({
    title,
    commands: commands.flatMap(withFollowers),
  });
  const help = createHelpCommand(() => groups.filter((one) => one !== checkout || isCheckout()));
  const firstPage = [
    group(
      'Run and test',
      runCommand,
      playCommand,
      gradeCommand,
      sweepCommand,
      exploreCommand,
      verifyCommand,
      checkCommand,
      workerCommand,
    ),
    group('Examine a run', explainCommand, shrinkCommand, replayCommand),
    group('More', examplesCommand, schemaCommand, help),
  ];
  const nested = added.flatMap(({ command, subcommands }) =>
    subcommands ? [{ title: 'Key-value store', parent: command, commands: subcommands }] : [],
  );
  const checkout = group('In a checkout only', mutantsCommand);
  const groups: readonly CommandGroup[] = [...firstPage, ...nested, checkout];
  return {
    firstPage,
    groups,
    internal: [observeRunCommand, ...added.filter(({ follows }) => follows === undefined)],
  };
}
