import { defineCommand, formatExamples, textFlag } from '../flags.ts';

/** The `examples` command: lists or copies the bundled testcases. */
export const examplesCommand = defineCommand({
  command: 'examples [names..]',
  describe: 'list or copy the testcases that come with the program',
  builder: (parser) =>
    parser
      .positional('names', {
        type: 'string',
        array: true,
        default: [],
        describe: 'examples, or folders of them',
      })
      .option('copy', textFlag('folder to copy them to'))
      .epilogue(
        formatExamples(
          ['examples museum', 'list the examples of a folder'],
          ['examples protocols --copy .', 'copy them for editing'],
          ['examples guide/services --copy .', "copy a tutorial's files"],
        ),
      ),
  run: async ({ names, copy: destinationFolder }) => {
    const { listOrCopyExamples } = await import('../examples/examples.ts');
    return listOrCopyExamples({ names, destinationFolder });
  },
});
