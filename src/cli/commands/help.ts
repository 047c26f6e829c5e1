import { suggestName } from '../../base/lib/similar-name.ts';
import { joinWithOr } from '../../base/lib/words.ts';
import { EXIT, type ExitStatus } from '../../base/os/exit-status.ts';
import { badUsage } from '../../base/os/user-error.ts';
import { wrapLines } from '../../runner/report/terminal/wrap.ts';
import { type CommandGroup, defineCommand, formatExamples, getCommandName, switchFlag } from '../flags.ts';
import { formatGroups, HELP_COLUMNS } from '../help-text.ts';
import { out } from '../output.ts';
import { openLoader, type Product } from '../product.ts';

const TOPICS = ['scenario', 'all'];

/**
 * Creates the `help` command, which documents the scenario file format or lists all commands.
 * `help <command>` never gets here: `command-line.ts` rewrites it to `<command> --help`.
 * @param getGroups returns all commands, this one among them
 */
export const createHelpCommand = (getGroups: () => readonly CommandGroup[]) =>
  defineCommand({
    command: 'help <topic>',
    describe: 'describe a command or scenario files; help --all lists all commands',
    builder: (parser) =>
      parser
        .positional('topic', { type: 'string', describe: `command, ${joinWithOr(TOPICS)}` })
        .option('json', switchFlag('print a JSON Schema of scenario files, for editors'))
        .epilogue(
          formatExamples(
            ['help scenario', 'list all fields of a scenario file'],
            ['help --all', 'list all commands, with those of the store'],
            ['schema > scenario.schema.json', 'let an editor check scenario files while you write'],
          ),
        ),
    run: async ({ topic = '', json }, products) => {
      if (topic === 'scenario') return printScenarioFormat(products, { json });
      if (topic !== 'all') {
        const commandNames = getGroups().flatMap(({ commands }) => commands.map(getCommandName));
        const hint = suggestName(topic, [...TOPICS, ...commandNames]);
        throw badUsage(
          `no help on '${topic}'${hint}; allowed: a command, or scenario; help --all lists the commands`,
        );
      }
      if (json) throw badUsage('--json goes with help scenario only');
      out.line(formatGroups(getGroups()));
      return EXIT.ok;
    },
  });

/** The `schema` command, a shorthand for `help scenario --json`. */
export const schemaCommand = defineCommand({
  command: 'schema',
  describe: 'print the JSON Schema of scenario files, for editors',
  builder: (parser) =>
    parser.epilogue(formatExamples(['schema > scenario.schema.json', 'save it where an editor finds it'])),
  run: (_, products) => printScenarioFormat(products, { json: true }),
});

async function printScenarioFormat(
  products: readonly Product[],
  { json }: { readonly json: boolean },
): Promise<ExitStatus> {
  const { formatScenarioHelp, scenarioJsonSchema } = await import('../../runner/open/parse/scenario-help.ts');
  const fields = (await openLoader(products)).extension?.extendSchema({}).fields;
  if (json) out.json(scenarioJsonSchema(fields));
  else out.write(wrapLines(formatScenarioHelp(fields), HELP_COLUMNS));
  return EXIT.ok;
}
