import { defineCommand, formatExamples, switchFlag } from '../../../cli/flags.ts';

/** The `init` command: writes the first scenario of a project. */
export const initCommand = defineCommand({
  command: 'init',
  follows: 'sweep',
  describe: 'write a scenario for the project in this folder, and start it',
  builder: (parser) =>
    parser
      .option('continue', switchFlag('keep orrery.yaml, and run the remaining steps'))
      .epilogue(
        formatExamples(
          ['init', 'write orrery.yaml, unless it exists'],
          ['init --continue', 'continue after you have edited the marked line'],
        ),
      ),
  run: async (flags) => {
    const { init } = await import('../init/init.ts');
    return init({ continues: flags.continue === true });
  },
});
