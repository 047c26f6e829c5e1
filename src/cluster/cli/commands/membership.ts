/** Declares the `add-node` and `remove-node` commands, which change the membership of a running cluster. */

import { defineCommand } from '../../../cli/flags.ts';
import { parseNodeId } from '../../../cli/parse-number.ts';
import { declareConnectionFlags } from './client.ts';

const DEFAULT_CONTROLLER_ADDRESS = '127.0.0.1:5000';

export const addNodeCommand = defineCommand({
  command: 'add-node',
  describe: 'start one more node, and wait until it owns its part of the ring',
  builder: (parser) =>
    declareConnectionFlags(parser, DEFAULT_CONTROLLER_ADDRESS, 'address of the controller, host:port'),
  run: async (flags) => {
    const { addNode } = await import('../client/membership.ts');
    return addNode(flags);
  },
});

export const removeNodeCommand = defineCommand({
  command: 'remove-node <node>',
  describe: 'hand over the data of a node, then remove and stop it',
  builder: (parser) =>
    declareConnectionFlags(
      parser,
      DEFAULT_CONTROLLER_ADDRESS,
      'address of the controller or of any node, host:port',
    )
      .positional('node', {
        type: 'string',
        demandOption: true,
        describe: 'number of the node, as ring shows it',
      })
      .option('permanent', {
        type: 'boolean',
        conflicts: 'dead',
        describe: 'keep the node out of the ring after restarts; it runs until you stop it',
      })
      .option('dead', {
        type: 'boolean',
        describe: 'remove a node that is gone for good, without a handover',
      })
      .option('force', {
        type: 'boolean',
        implies: 'dead',
        describe: 'drop the vote of a lost node, and data held only by lost nodes; repeat for each lost node',
      }),
  run: async ({ node, dead = false, force = false, permanent = false, ...flags }) => {
    const { removeNode } = await import('../client/membership.ts');
    const query = permanent ? '?permanent=true' : formatRemovalQuery({ dead, force });
    return removeNode(flags, parseNodeId(node, 'the node'), query);
  },
});

function formatRemovalQuery({ dead, force }: { readonly dead: boolean; readonly force: boolean }): string {
  if (force) return '?dead=true&force=true';
  return dead ? '?dead=true' : '';
}
