import { existsSync } from 'node:fs';
import type { CommandModule } from 'yargs';
import yargs from 'yargs';
import { findSimilarName } from '../lib/similar-name.ts';
import type { OptionsSource } from './arguments.ts';
import {
  checkRepeatedFlags,
  checkSwitches,
  listFlags,
  markOperands,
  nameStandardInput,
  removeMarks,
  restoreOperands,
} from './arguments.ts';
import { restoreCommand, snapshotCommand } from './commands/backup.ts';
import { checkCommand } from './commands/check.ts';
import {
  createPageCommand,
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
import type { Command, GlobalFlags } from './commands/flags.ts';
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
import { verifyCommand, witnessCommand } from './commands/verify.ts';
import { workerCommand } from './commands/worker.ts';
import type { ExitStatus } from './exit-status.ts';
import { EXIT } from './exit-status.ts';
import { applicationCommand, version } from './home.ts';
import { out } from './output.ts';
import { locateTestcase } from './testcase/examples.ts';
import { formatUsageError } from './usage-error.ts';
import { badUsage } from './user-error.ts';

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
  witnessCommand,
  tortureCommand,
  maelstromCommand,
  clusterCommand,
  serveCommand,
  getCommand,
  putCommand,
  deleteCommand,
  watchCommand,
  createPageCommand('status', 'show the state of a node'),
  createPageCommand('nodes', 'list the nodes of a running cluster'),
  createPageCommand('ring', 'show which node owns how much of the ring'),
  healthCommand,
  addNodeCommand,
  removeNodeCommand,
  snapshotCommand,
  restoreCommand,
  shellCommand,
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
 * @param onCommand called with each command's yargs module as it is registered
 * @throws UserError if the command line is invalid, and whatever the command throws
 */
export async function runCommandLine(
  args: readonly string[],
  onCommand: (module: CommandModule<GlobalFlags, never>) => void = () => {},
): Promise<ExitStatus> {
  let status: ExitStatus = EXIT.holds;
  const commandNames: string[] = [];
  const parser = yargs([])
    .scriptName(applicationCommand())
    .parserConfiguration(PARSER_CONFIGURATION)
    .detectLocale(false)
    .option('color', { type: 'boolean', defaultDescription: 'on a terminal', describe: 'colour the output' });
  for (const { run, ...declaration } of [...COMMANDS, createHelpCommand(commandNames), schemaCommand]) {
    const module: CommandModule<GlobalFlags, never> = {
      ...declaration,
      handler: async (flags) => {
        status = await run(flags);
      },
    };
    if (declaration.describe !== false) commandNames.push(getCommandName(declaration));
    onCommand(module);
    parser.command(module);
  }
  parser
    // yargs passes its option table as the second argument, although its types declare aliases there.
    .check((flags, options: unknown) => {
      checkSwitches(markedArgs, listFlags(options).switches);
      return checkRepeatedFlags(flags);
    })
    .middleware(restoreOperands)
    .strict()
    .version(version)
    .alias('help', 'h')
    .epilogue(EXIT_STATUS_HELP)
    .wrap(HELP_COLUMNS)
    .exitProcess(false);
  parser.fail((message: string | null, error: Error | undefined) => {
    // yargs also calls this for errors thrown by commands. Its own usage errors are named YError.
    if (error !== undefined && error.name !== 'YError') throw error;
    const flags = listFlags((parser as object as OptionsSource).getOptions()).names;
    const [firstArg = ''] = markedArgs;
    // After an unknown command, yargs complains about its flags, which the default command does not have.
    const problem = isUnknownCommand(firstArg, commandNames)
      ? `there is no command or testcase called ${firstArg}`
      : formatUsageError(removeMarks(message ?? error?.message ?? ''), { args: markedArgs, flags });
    throw badUsage(`${problem}; for help: ${formatHelpCommand(markedArgs, commandNames)}`);
  });
  // This needs the complete `commandNames`. The callbacks above only read it during parsing.
  const markedArgs = markOperands(nameStandardInput(expandHelpCommand(args, commandNames)));
  checkCommandName(markedArgs, commandNames);
  // With a callback, yargs passes the help or version text instead of printing it.
  await parser.parseAsync(markedArgs, {}, (_error, _flags, printed) => {
    if (printed !== '') out.line(printed);
  });
  return status;
}

/** Returns a command's name without its parameters, such as `run` for `run [testcases..]`. */
function getCommandName({ command }: Pick<Command, 'command'>): string {
  const forms = typeof command === 'string' ? [command] : command;
  // `$0` is the alias by which yargs marks the default command.
  return forms.map((form) => form.split(' ')[0] ?? '').find((name) => name !== '$0') ?? '';
}

/** Returns the `--help` invocation for the command in `args`, or for the whole program if there is none. */
function formatHelpCommand(args: readonly string[], commandNames: readonly string[]): string {
  const command = args.find((arg) => commandNames.includes(arg));
  return [applicationCommand(), ...(command === undefined ? [] : [command]), '--help'].join(' ');
}

/** Rewrites `help sweep` to `sweep --help`, and a bare `help` to `--help`. */
function expandHelpCommand(args: readonly string[], commandNames: readonly string[]): readonly string[] {
  const [first, topic = '', ...rest] = args;
  if (first === 'help' && args.length === 1) return ['--help'];
  return first === 'help' && commandNames.includes(topic) ? [topic, '--help', ...rest] : args;
}

/**
 * Throws if the command is misspelled or is not the first argument. Otherwise the default command would take
 * it for a testcase path.
 */
function checkCommandName(args: readonly string[], commandNames: readonly string[]): void {
  const [firstArg = ''] = args;
  if (firstArg.startsWith('-') || commandNames.includes(firstArg)) return;
  // A word is not a command if it is the value of a flag, or the name of an existing file.
  const misplacedCommand = args.find(
    (arg, index) => commandNames.includes(arg) && !args[index - 1]?.startsWith('-') && !existsSync(arg),
  );
  if (misplacedCommand !== undefined)
    throw badUsage(`${misplacedCommand} is a command and must be the first argument`);
  if (!isUnknownCommand(firstArg, commandNames)) return;
  const suggestion = findSimilarName(firstArg, [...commandNames, '--version']);
  if (suggestion !== undefined)
    throw badUsage(`there is no command or testcase called ${firstArg} (did you mean ${suggestion}?)`);
}

/** Whether `arg` looks like a command, but names neither a command nor a testcase. */
function isUnknownCommand(arg: string, commandNames: readonly string[]): boolean {
  const isHiddenCommand = COMMANDS.some((command) => getCommandName(command) === arg);
  if (commandNames.includes(arg) || isHiddenCommand) return false;
  return /^[a-z][a-z-]*$/i.test(arg) && !existsSync(locateTestcase(arg));
}
