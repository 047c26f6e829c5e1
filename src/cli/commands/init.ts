import { defineCommand, formatExamples } from '../flags.ts';

/** The `init` command: writes the first scenario of a project. */
export const initCommand = defineCommand({
  command: 'init',
  describe: 'write a scenario for the project in this folder, and start it',
  builder: (parser) => parser.epilogue(formatExamples(['init', 'write orrery.yaml, unless it exists'])),
  run: async () => {
    const { init } = await import('../init/init.ts');
    return init();
  },
});
