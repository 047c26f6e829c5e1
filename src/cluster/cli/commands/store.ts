/** The `store` command, which holds the commands of the key-value store. Most also work without `store`. */

import { defineCommand, formatExamples, getCommandName } from '../../../cli/flags.ts';
import type { Command } from '../../../cli/product.ts';
import { createStoreUsageError } from '../../../cli/usage-error.ts';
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

const COMMANDS: readonly Command[] = [
  clusterCommand,
  serveCommand,
  getCommand,
  putCommand,
  deleteCommand,
  listCommand,
  watchCommand,
  shellCommand,
  // So `bench` or `locks` alone still names a folder of testcases.
  ...[txnCommand, lockCommand, locksCommand, benchCommand].map(
    (one) => ({ ...one, needsParent: true }) as const,
  ),
  createStatusCommand('status', 'show the state of a node'),
  createStatusCommand('nodes', 'list the nodes of a running cluster'),
  createStatusCommand('ring', 'show which node owns how much of the ring'),
  healthCommand,
  addNodeCommand,
  removeNodeCommand,
  snapshotCommand,
  restoreCommand,
  tortureCommand,
];

export const storeCommand = defineCommand({
  command: 'store',
  describe: 'run and use the key-value store; store --help lists its commands',
  follows: 'schema',
  subcommands: COMMANDS,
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
  run: ({ _: [, name] }) =>
    Promise.reject(createStoreUsageError(name?.toString(), COMMANDS.map(getCommandName))),
});
