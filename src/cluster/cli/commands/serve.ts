import { defineCommand, formatExamples } from '../../../cli/flags.ts';
import { declareNodeFlags, declareServeFlags } from './serve-flags.ts';

/** The `serve` command: runs one node of a real cluster. Its flags are defined in `cluster/server/node-settings.ts`. */
export const serveCommand = defineCommand({
  command: 'serve',
  describe: 'run one node of a real cluster',
  builder: (parser) =>
    declareServeFlags(declareNodeFlags(parser))
      .epilogue(
        formatExamples(
          ['serve --data n1 --replicas 3', 'start a cluster on port 5001'],
          ['serve --data n2 --listen 127.0.0.1:5002 \\\n    --join 127.0.0.1:5001', 'join it'],
        ),
      )
      .epilogue(
        '\nEach flag can be set in the environment too: --max-value-bytes as\nORRERY_MAX_VALUE_BYTES.',
      ),
  run: async (flags) => {
    const { withLiveBundle } = await import('../live/live-bundle.ts');
    return withLiveBundle((live) => live.serve(flags));
  },
});
