import { existsSync } from 'node:fs';
import type { Argv, CommandModule } from 'yargs';
import yargs from 'yargs';
import { findSimilarName } from '../base/lib/similar-name.ts';
import { EXIT, type ExitStatus } from '../base/os/exit-status.ts';
import { applicationCommand, version } from '../base/os/home.ts';
import { badUsage } from '../base/os/user-error.ts';
import { locateTestcase } from '../runner/open/examples.ts';
import type { FlagTable } from './arguments.ts';
import {
  checkRepeatedFlags,
  checkSwitches,
  markOperands,
  removeOperandMarks,
  replaceDashWithStdin,
  restoreOperands,
} from './arguments.ts';
import { restoreCommand, snapshotCommand } from './commands/backup.ts';
import { checkCommand } from './commands/check.ts';
import {
  createStatusCommand,
  deleteCommand,
  getCommand,
  putCommand,
  shellCommand,
  watchCommand,
} from './commands/client.ts';
import { clusterCommand } from './commands/cluster.ts';
import { examplesCommand } from './commands/examples.ts';
import { explainCommand } from './commands/explain.ts';
import { exploreCommand } from './commands/explore.ts';
import { gradeCommand } from './commands/grade.ts';
import { healthCommand } from './commands/health.ts';
import { createHelpCommand, HELP_COLUMNS, schemaCommand } from './commands/help.ts';
import { maelstromCommand } from './commands/maelstrom.ts';
import { addNodeCommand, removeNodeCommand } from './commands/membership.ts';
import { mutantsCommand } from './commands/mutants.ts';
import { playCommand } from './commands/play.ts';
import { printIncidentCommand } from './commands/print-incident.ts';
import { replayCommand } from './commands/replay.ts';
import { runCommand } from './commands/run.ts';
import { serveCommand } from './commands/serve.ts';
import { shrinkCommand } from './commands/shrink.ts';
import { sweepCommand, sweepWorkerCommand } from './commands/sweep.ts';
import { tortureCommand } from './commands/torture.ts';
import { observeRunCommand, verifyCommand } from './commands/verify.ts';
import { workerCommand } from './commands/worker.ts';
import type { Command, GlobalFlags } from './flags.ts';
import { out } from './output.ts';
import { formatUsageError } from './usage-error.ts';

/** All commands except `help` and `schema`, in the order that `--help` lists them. */
const COMMANDS: readonly Command[] = [
  runCommand,
  examplesCommand,
  gradeCommand,
  verifyCommand,
  shrinkCommand,
  mutantsCommand,
  checkCommand,
  sweepCommand,
  exploreCommand,
  workerCommand,
  sweepWorkerCommand,
  printIncidentCommand,
  explainCommand,
  replayCommand,
  playCommand,
  observeRunCommand,
  tortureCommand,
  maelstromCommand,
  clusterCommand,
  serveCommand,
  getCommand,
  putCommand,
  deleteCommand,
  watchCommand,
  createStatusCommand('status', 'show the state of a node'),
  createStatusCommand('nodes', 'list the nodes of a running cluster'),
  createStatusCommand('ring', 'show which node owns how much of the ring'),
  healthCommand,
  addNodeCommand,
  removeNodeCommand,
  snapshotCommand,
  restoreCommand,
  shellCommand,
];

/** The names of the commands that `--help` lists. A command without a description is hidden. */
const VISIBLE_COMMAND_NAMES = [
  ...COMMANDS.filter(({ describe }) => describe !== false).map(getCommandName),
  'help',
  'schema',
];

/** Stop yargs from converting numbers. Each command parses its own, and checks their range. */
const PARSER_CONFIGURATION = {
  'boolean-negation': true,
  'parse-numbers': false,
  'parse-positional-numbers': false,
};
const EXIT_STATUS_HELP = `Exit status: 0 all claims hold, 1 one does not, 2 undecided, 3 bad input,
64 bad usage, 70 a bug in Orrery.
`;

/**
 * Parses a command line with yargs, runs the selected command, and returns its exit status.
 * @param onCommand called with each command's yargs module, so that the docs can be generated from them
 * @throws UserError if the command line is invalid, and whatever the command throws
 */
export async function runCommandLine(
  args: readonly string[],
  onCommand: (module: CommandModule<GlobalFlags, never>) => void = () => {},
): Promise<ExitStatus> {
  // yargs would misread `-`, and operands after `--`, so they are disguised until it has parsed them.
  const markedArgs = markOperands(replaceDashWithStdin(expandHelpCommand(args)));
  rejectMisplacedOrMisspelledCommand(markedArgs);
  const parser = createParser(markedArgs);
  let status: ExitStatus = EXIT.ok;
  for (const { run, ...declaration } of [
    ...COMMANDS,
    createHelpCommand(VISIBLE_COMMAND_NAMES),
    schemaCommand,
  ]) {
    const module: CommandModule<GlobalFlags, never> = {
      ...declaration,
      handler: async (flags) => {
        status = await run(flags);
      },
    };
    onCommand(module);
    parser.command(module);
  }
  // With a callback, yargs passes the help or version text instead of printing it.
  await parser.parseAsync(markedArgs, {}, (_error, _flags, printed) => {
    if (printed !== '') out.line(printed);
  });
  return status;
}

/** Creates a parser without commands, which throws its complaints about `args` as a `UserError`. */
function createParser(args: readonly string[]): Argv<GlobalFlags> {
  const parser: Argv<GlobalFlags> = yargs([])
    .scriptName(applicationCommand())
    .parserConfiguration(PARSER_CONFIGURATION)
    .detectLocale(false)
    .option('color', { type: 'boolean', defaultDescription: 'on a terminal', describe: 'colour the output' })
    // The second argument is the flag table, although the types of yargs declare aliases there.
    .check((flags, table: unknown) => {
      checkSwitches(args, (table as FlagTable).boolean);
      return checkRepeatedFlags(flags);
    })
    .middleware(restoreOperands)
    .strict()
    .version(version)
    .alias('help', 'h')
    .epilogue(EXIT_STATUS_HELP)
    .wrap(HELP_COLUMNS)
    .exitProcess(false);
  return parser.fail((message: string | null, error: Error | undefined) => {
    // yargs also calls this for errors thrown by commands. Its own usage errors are named YError.
    if (error !== undefined && error.name !== 'YError') throw error;
    const flags = Object.keys((parser as object as { getOptions(): FlagTable }).getOptions().key);
    const [firstArg = ''] = args;
    // After an unknown command, yargs complains about its flags, which the default command does not have.
    const problem = isUnknownCommand(firstArg)
      ? `there is no command or testcase called ${firstArg}`
      : formatUsageError(removeOperandMarks(message ?? error?.message ?? ''), { args, flags });
    throw badUsage(`${problem}; for help: ${formatHelpCommand(args)}`);
  });
}

/** Returns a command's name without its parameters, such as `run` for `run [testcases..]`. */
function getCommandName({ command }: Pick<Command, 'command'>): string {
  const forms = typeof command === 'string' ? [command] : command;
  // `$0` is the alias by which yargs marks the default command.
  return forms.map((form) => form.split(' ')[0] ?? '').find((name) => name !== '$0') ?? '';
}

/** Returns the `--help` invocation for the command in `args`, or for the whole program if there is none. */
function formatHelpCommand(args: readonly string[]): string {
  const command = args.find((arg) => VISIBLE_COMMAND_NAMES.includes(arg));
  return [applicationCommand(), ...(command === undefined ? [] : [command]), '--help'].join(' ');
}

/** Rewrites `help sweep` to `sweep --help`, and a bare `help` to `--help`. */
function expandHelpCommand(args: readonly string[]): readonly string[] {
  const [first, topic = '', ...rest] = args;
  if (first === 'help' && args.length === 1) return ['--help'];
  return first === 'help' && VISIBLE_COMMAND_NAMES.includes(topic) ? [topic, '--help', ...rest] : args;
}

/** Runs before yargs, whose default command would take such a command for a testcase. */
function rejectMisplacedOrMisspelledCommand(args: readonly string[]): void {
  const [firstArg = ''] = args;
  if (firstArg.startsWith('-') || VISIBLE_COMMAND_NAMES.includes(firstArg)) return;
  // A word is not a command if it is the value of a flag, or the name of an existing file.
  const misplacedCommand = args.find(
    (arg, index) =>
      VISIBLE_COMMAND_NAMES.includes(arg) && !args[index - 1]?.startsWith('-') && !existsSync(arg),
  );
  if (misplacedCommand !== undefined)
    throw badUsage(`${misplacedCommand} is a command and must be the first argument`);
  if (!isUnknownCommand(firstArg)) return;
  const suggestion = findSimilarName(firstArg, [...VISIBLE_COMMAND_NAMES, '--version']);
  if (suggestion !== undefined)
    throw badUsage(`there is no command or testcase called ${firstArg} (did you mean ${suggestion}?)`);
}

/** Whether `arg` looks like a command, but names neither a command nor a testcase. */
function isUnknownCommand(arg: string): boolean {
  if (VISIBLE_COMMAND_NAMES.includes(arg) || COMMANDS.map(getCommandName).includes(arg)) return false;
  return /^[a-z][a-z-]*$/i.test(arg) && !existsSync(locateTestcase(arg));
}
