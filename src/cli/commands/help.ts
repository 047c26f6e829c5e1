import { findSimilarName } from '../../base/lib/similar-name.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { wrapLines } from '../../runner/report/terminal/wrap.ts';
import { defineCommand, formatExamples, switchFlag } from '../flags.ts';
import { out } from '../output.ts';

/** The width of all help pages. */
export const HELP_COLUMNS = 80;
const TOPICS = ['scenario'];

/**
 * Creates the `help <topic>` command, which documents the scenario file format. `help <command>` never gets
 * here: `command-line.ts` rewrites it to `<command> --help`.
 */
export const createHelpCommand = (commandNames: readonly string[]) =>
  defineCommand({
    command: 'help <topic>',
    describe: 'show help for a command, or the format of scenario files',
    builder: (parser) =>
      parser
        .positional('topic', { type: 'string', describe: `command, or ${TOPICS.join(', ')}` })
        .option('json', switchFlag('print a JSON Schema, for editors'))
        .epilogue(
          formatExamples(
            ['help scenario', 'list all fields of a scenario file'],
            ['schema > scenario.schema.json', 'let an editor check scenario files while you write'],
          ),
        ),
    run: async ({ topic = '', json }) => {
      if (!TOPICS.includes(topic)) {
        const suggestion = findSimilarName(topic, [...TOPICS, ...commandNames]);
        const hint = suggestion === undefined ? '' : ` (did you mean ${suggestion}?)`;
        throw badUsage(
          `no help on '${topic}'${hint}; allowed: a command, or ${TOPICS.join(', ')}; --help lists the commands`,
        );
      }
      return printScenarioFormat({ json });
    },
  });

/** The `schema` command, a shorthand for `help scenario --json`. */
export const schemaCommand = defineCommand({
  command: 'schema',
  describe: 'print the JSON Schema of scenario files, for editors',
  builder: (parser) =>
    parser.epilogue(formatExamples(['schema > scenario.schema.json', 'save it where an editor finds it'])),
  run: () => printScenarioFormat({ json: true }),
});

async function printScenarioFormat({ json }: { readonly json: boolean }): Promise<ExitStatus> {
  const { formatScenarioHelp, scenarioJsonSchema } = await import('../../runner/open/parse/scenario-help.ts');
  if (json) out.json(scenarioJsonSchema());
  else out.write(wrapLines(formatScenarioHelp(), HELP_COLUMNS));
  return EXIT.ok;
}
