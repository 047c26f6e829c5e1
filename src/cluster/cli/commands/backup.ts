/**
 * Declares the `snapshot` and `restore` commands. Both work on a running cluster or, with `--data`, on the
 * data folder of stopped nodes.
 */
import type { Argv } from 'yargs';
import { STANDARD_INPUT } from '../../../cli/arguments.ts';
import { defineCommand, textFlag } from '../../../cli/flags.ts';
import type { GlobalFlags } from '../../../cli/product.ts';
import { DEFAULT_STORAGE, STORAGES } from '../../server/storage/engine.ts';
import { declareNodeAddressFlags } from './client.ts';

const declareSnapshotFlags = (parser: Argv<GlobalFlags>) =>
  declareNodeAddressFlags(parser)
    .positional('file', { type: 'string', demandOption: true, describe: 'snapshot file, or - for a pipe' })
    .option('data', textFlag('data folder of stopped nodes, instead of a running cluster'));

/** Before parsing, `-` was replaced with `STANDARD_INPUT`, since yargs would have dropped it. */
const restoreDash = (operand: string): string => (operand === STANDARD_INPUT ? '-' : operand);

export const snapshotCommand = defineCommand({
  command: 'snapshot <file>',
  describe: 'save all keys of a running cluster, or of stopped nodes',
  builder: declareSnapshotFlags,
  run: async ({ file: operand, data, at, token, tlsCa }) => {
    const file = restoreDash(operand);
    if (data !== undefined) {
      const { withLiveBundle } = await import('../live/live-bundle.ts');
      return withLiveBundle((live) => live.snapshotDataFolder(data, file));
    }
    const { createClient } = await import('../client/request.ts');
    const { snapshotCluster } = await import('../backup/running-cluster.ts');
    return snapshotCluster(createClient({ at, token, tlsCa }), file);
  },
});

export const restoreCommand = defineCommand({
  command: 'restore <file>',
  describe: 'write a snapshot into a running cluster or a new data folder',
  builder: (parser) =>
    declareSnapshotFlags(parser)
      .option('only-absent', { type: 'boolean', describe: 'leave existing keys unchanged' })
      .option('storage', {
        choices: STORAGES,
        requiresArg: true,
        defaultDescription: DEFAULT_STORAGE,
        describe: 'storage engine of a new --data folder',
      })
      .option('cluster', textFlag('cluster name of a new --data folder')),
  run: async ({ file: operand, data, at, token, tlsCa, onlyAbsent = false, storage, cluster }) => {
    const file = restoreDash(operand);
    if (data !== undefined) {
      const { withLiveBundle } = await import('../live/live-bundle.ts');
      return withLiveBundle((live) => live.restoreToDataFolder(data, file, { storage, cluster }));
    }
    const { createClient } = await import('../client/request.ts');
    const { restoreToCluster } = await import('../backup/running-cluster.ts');
    return restoreToCluster(createClient({ at, token, tlsCa }), file, { onlyAbsent });
  },
});
