/** The commands that add a node to a running cluster, and remove one. */
import type { Argv } from 'yargs';
import { parseInteger } from '../parse-number.ts';
import { declareCluster } from './client.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand } from './flags.ts';

/** The largest signed integer of 32 bits. */
const MAX_NODE_ID = 0x7fff_ffff;

const declareAdd = (parser: Argv<GlobalFlags>) =>
  declareCluster(parser, '127.0.0.1:5000', 'address of the controller, host:port');

const declareRemove = (parser: Argv<GlobalFlags>) =>
  declareCluster(parser, '127.0.0.1:5000', 'address of the controller or of any node, host:port')
    .positional('node', {
      type: 'string',
      demandOption: true,
      describe: 'number of the node, as ring shows it',
    })
    .option('dead', { type: 'boolean', describe: 'remove a node that is gone for good, without a handover' })
    .option('force', {
      type: 'boolean',
      implies: 'dead',
      describe:
        'give up the vote of a lost node, and data that only lost nodes held; repeat for each lost node',
    });

/** `./Application add-node`. */
export const addNodeCommand = defineCommand({
  command: 'add-node',
  describe: 'start one more node, and wait until it owns its part of the ring',
  builder: declareAdd,
  run: async (flags) => {
    const { addNode } = await import('../client/membership.ts');
    return addNode(flags);
  },
});

/** `./Application remove-node <node>`. */
export const removeNodeCommand = defineCommand({
  command: 'remove-node <node>',
  describe: 'hand over the data of a node, then remove and stop it',
  builder: declareRemove,
  run: async ({ node, dead = false, force = false, ...flags }) => {
    const { removeNode } = await import('../client/membership.ts');
    const query = force ? '?dead=true&force=true' : dead ? '?dead=true' : '';
    return removeNode(flags, parseInteger(node, 'the node', 1, MAX_NODE_ID), query);
  },
});
