import { defineCommand, formatExamples, textFlag } from '../../../cli/flags.ts';

/** The `health` command. It reads the settings of `serve`, so in a container it needs no flags. */
export const healthCommand = defineCommand({
  command: 'health',
  describe: 'check the node on this machine, for containers and scripts',
  builder: (parser) =>
    parser
      .option(
        'listen',
        textFlag('listen address of the node; also read from ORRERY_LISTEN', '127.0.0.1:5001'),
      )
      .option('config', textFlag('YAML or JSON file with node settings; also read from ORRERY_CONFIG'))
      .option('ready', { type: 'boolean', describe: 'check that the node can also serve requests' })
      .epilogue(
        formatExamples(['health --listen 0.0.0.0:5001', 'exit with 0 if the node is healthy, else 1']),
      ),
  run: async ({ listen, config, ready = false }) => {
    const { readNodeSettings } = await import('../live/configure.ts');
    const { checkHealth } = await import('../client/check-health.ts');
    const settings = readNodeSettings({ listen, config }, process.env);
    return checkHealth(settings.listen, ready ? '/ready' : '/health');
  },
});
