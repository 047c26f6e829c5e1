/** The `store` command, which holds the commands of the key-value store. Most also work without `store`. */

import { findSimilarName } from '../../../base/lib/similar-name.ts';
import { applicationCommand } from '../../../base/os/home.ts';
import { badUsage, type UserError } from '../../../base/os/user-error.ts';
import { type CommandGroup, defineCommand, formatExamples, getCommandName } from '../../../cli/flags.ts';
import { lockCommand, locksCommand, txnCommand } from './atomic.ts';
import { restoreCommand, snapshotCommand } from './backup.ts';
import { benchCommand } from './bench.ts';
import {
  createStatusCommand,
  deleteCommand,
  getCommand,
  listCommand,
  putCommand,
  shellCommand,
  watchCommand,
} from './client.ts';
import { clusterCommand } from './cluster.ts';
import { healthCommand } from './health.ts';
import { addNodeCommand, removeNodeCommand } from './membership.ts';
import { serveCommand } from './serve.ts';
import { tortureCommand } from './torture.ts';

/** These work only after `store`, so that `bench` or `locks` alone still names a folder of testcases. */
export const NESTED_COMMANDS = [txnCommand, lockCommand, locksCommand, benchCommand];

export const STORE_GROUP: CommandGroup = {
  title: 'Key-value store',
  parent: 'store',
  commands: [
    clusterCommand,
    serveCommand,
    getCommand,
    putCommand,
    deleteCommand,
    listCommand,
    watchCommand,
    shellCommand,
    ...NESTED_COMMANDS,
    createStatusCommand('status', 'show the state of a node'),
    createStatusCommand('nodes', 'list the nodes of a running cluster'),
    createStatusCommand('ring', 'show which node owns how much of the ring'),
    healthCommand,
    addNodeCommand,
    removeNodeCommand,
    snapshotCommand,
    restoreCommand,
    tortureCommand,
  ],
};

export const STORE_COMMAND_NAMES = STORE_GROUP.commands.map(getCommandName);

export const storeCommand = defineCommand({
  command: 'store',
  describe: 'run and use the key-value store; store --help lists its commands',
  subcommands: STORE_GROUP.commands,
  builder: (parser) =>
    parser
      // Otherwise yargs would complain about the flags of a misspelled command, and not about its name.
      .strict(false)
      .epilogue(
        formatExamples(
          ['store cluster', 'start a cluster of five nodes on this machine'],
          ['store put greeting hello', 'write a key'],
        ),
      ),
  // Reached only if no subcommand matches.
  run: ({ _: [, name] }) => Promise.reject(createStoreUsageError(name?.toString())),
});

/** Creates the error for a word after `store` that is missing, or is none of its commands. */
export function createStoreUsageError(name: string | undefined): UserError {
  const helpHint = `for help: ${applicationCommand()} store --help`;
  if (name === undefined) return badUsage(`store needs a command, such as cluster, get or put; ${helpHint}`);
  const suggestion = findSimilarName(name, STORE_COMMAND_NAMES);
  const hint = suggestion === undefined ? '' : ` (did you mean ${suggestion}?)`;
  return badUsage(`store has no command called ${name}${hint}; ${helpHint}`);
}
