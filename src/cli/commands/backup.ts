/**
 * Declares the `snapshot` and `restore` commands. Both work on a running cluster or, with `--data`, on the
 * data folder of stopped nodes.
 */
import type { Argv } from 'yargs';
import { DEFAULT_STORAGE, STORAGES } from '../../live/storage/engine.ts';
import { declareAddress } from './client.ts';
import type { GlobalFlags } from './flags.ts';
import { defineCommand, textFlag } from './flags.ts';

const declareSnapshotFlags = (parser: Argv<GlobalFlags>) =>
  declareAddress(parser)
    .positional('file', { type: 'string', demandOption: true, describe: 'snapshot file' })
    .option('data', textFlag('data folder of stopped nodes, instead of a running cluster'));

const declareRestoreFlags = (parser: Argv<GlobalFlags>) =>
  declareSnapshotFlags(parser)
    .option('only-absent', { type: 'boolean', describe: 'leave existing keys unchanged' })
    .option('storage', {
      choices: STORAGES,
      requiresArg: true,
      defaultDescription: DEFAULT_STORAGE,
      describe: 'storage engine of a new --data folder',
    })
    .option('cluster', textFlag('cluster name of a new --data folder'));

export const snapshotCommand = defineCommand({
  command: 'snapshot <file>',
  describe: 'save all keys of a running cluster, or of stopped nodes',
  builder: declareSnapshotFlags,
  run: async ({ file, data, at, token, tlsCa }) => {
    if (data !== undefined) {
      const { useLiveBundle } = await import('../live/live-bundle.ts');
      return useLiveBundle((live) => live.snapshotStopped(data, file));
    }
    const { createClient } = await import('../client/request.ts');
    const { snapshotRunning } = await import('../backup/running-cluster.ts');
    return snapshotRunning(createClient({ at, token, tlsCa }), file);
  },
});

export const restoreCommand = defineCommand({
  command: 'restore <file>',
  describe: 'write a snapshot into a running cluster, or into a new data folder',
  builder: declareRestoreFlags,
  run: async ({ file, data, at, token, tlsCa, onlyAbsent = false, storage, cluster }) => {
    if (data !== undefined) {
      const { useLiveBundle } = await import('../live/live-bundle.ts');
      const settings = {
        ...(storage === undefined ? {} : { storage }),
        ...(cluster === undefined ? {} : { cluster }),
      };
      return useLiveBundle((live) => live.restoreStopped(data, file, settings));
    }
    const { createClient } = await import('../client/request.ts');
    const { restoreRunning } = await import('../backup/running-cluster.ts');
    return restoreRunning(createClient({ at, token, tlsCa }), file, { onlyAbsent });
  },
});
