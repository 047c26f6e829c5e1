import type { Argv } from 'yargs';
import type { GlobalFlags } from './flags.ts';
import { defineCommand, formatExamples } from './flags.ts';
import { declareNodeFlags, declareServeFlags } from './serve-flags.ts';

const declareFlags = (parser: Argv<GlobalFlags>) =>
  declareServeFlags(declareNodeFlags(parser))
    .epilogue(
      formatExamples(
        ['serve --data n1 --replicas 3', 'begin a cluster on port 5001'],
        ['serve --data n2 --listen 127.0.0.1:5002 --join 127.0.0.1:5001', 'join it'],
      ),
    )
    .epilogue('\nEach flag can be set in the environment too: --max-value-bytes as\nORRERY_MAX_VALUE_BYTES.');

/** The `serve` command: runs one node of a real cluster. Its flags are defined in `live/node-settings.ts`. */
export const serveCommand = defineCommand({
  command: 'serve',
  describe: 'run one node of a real cluster',
  builder: declareFlags,
  run: async (flags) => {
    const { useLiveBundle } = await import('../live/live-bundle.ts');
    return useLiveBundle((live) => live.serve(flags));
  },
});
