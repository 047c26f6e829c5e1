import { defineCommand, formatExamples, textFlag } from '../../../cli/flags.ts';
import { declareNodeFlags } from './serve-flags.ts';

/** The `cluster` command: runs one process per node on this machine, and a controller to supervise them. */
export const clusterCommand = defineCommand({
  command: 'cluster',
  describe: 'run a whole cluster on this machine, and keep it running',
  builder: (parser) =>
    declareNodeFlags(parser)
      .option('data', textFlag('folder for the data of all nodes', 'out/cluster'))
      .option('flight', textFlag('record all inputs, one file per node: all.rec becomes all-n1.rec'))
      .option('nodes', textFlag('number of nodes', '5'))
      .option('host', textFlag('address to listen on', '127.0.0.1'))
      .option('port', textFlag('port of the controller; nodes use the next ones', '5000'))
      .epilogue(formatExamples(['cluster --nodes 5', 'run five nodes on ports 5001 to 5005']))
      .epilogue('\nA node that exits is restarted. Ctrl-C stops all nodes and keeps their data.'),
  run: async (flags) => {
    const { withLiveBundle } = await import('../live/live-bundle.ts');
    return withLiveBundle((live) => live.runCluster(flags));
  },
});
