/** The parts of the help pages that yargs does not write. yargs replaces `$0` with the program's name. */
import { basename } from 'node:path';
import { type CommandGroup, getCommandName } from './flags.ts';
import type { Command } from './product.ts';

/** The width of all help pages. */
export const HELP_COLUMNS = 80;

export const EXIT_STATUS_HELP = `Exit status: 0 passed, 1 failed, 2 undecided, 3 bad input, 64 bad usage,
70 a bug in Orrery.
`;

/** Matches a name of the program with which no line of the first page wraps. Only ASCII has a known width. */
const SHORT_PROGRAM_NAME = /^[ -~]{1,48}$/;

/** Returns the name of the program for the first page, with its folders left out if they are too long. */
export function abbreviateProgramName(program: string): string {
  // A path may be quoted for the shell.
  return SHORT_PROGRAM_NAME.test(program) ? program : `.../${basename(program).replace(/'$/, '')}`;
}

/** The first line of the first page. */
export const PROGRAM_SUMMARY =
  'Orrery is a replicated key-value store and a simulator for distributed systems.';

/** The commands with which the README begins. */
const FIRST_COMMANDS = [
  ['testcases/read.conf', 'simulate ten nodes, and crash some'],
  ['play testcases/read.conf', 'watch that run in a browser'],
  ['grade', 'grade all seven classic testcases'],
  ['cluster', 'run the store as a real cluster'],
] as const;

/**
 * Puts the first commands below the summary, in place of the example of `run` at the end of the page. Their
 * purposes are left out if the program's name leaves no room.
 */
export function insertFirstCommands(page: string, program: string): string {
  const width = Math.max(...FIRST_COMMANDS.map(([args]) => args.length));
  const explained = FIRST_COMMANDS.map(([args, purpose]) => `  ${program} ${args.padEnd(width)}  ${purpose}`);
  const lines = explained.every((line) => line.length <= HELP_COLUMNS)
    ? explained
    : FIRST_COMMANDS.map(([args]) => `  ${program} ${args}`);
  // The page must fit one screen, so the positional and the flags form one paragraph.
  return page
    .replace(/\n+Examples:\n.*/s, '')
    .replace('\n\nOptions:', '\nOptions:')
    .replace('\n', () => `\n${lines.join('\n')}\n`);
}

/** Formats the top of a command's page. */
export function formatCommandUsage({ command, describe, subcommands }: Command): string {
  if (subcommands !== undefined) return `$0 ${command} <command> [--help]`;
  return describe === false ? `$0 ${command}` : `$0 ${command}\n\n${describe}`;
}

/** Inserts lists of commands after a page's first paragraph. In a usage text, yargs would strip their indent. */
export function insertGroups(page: string, groups: readonly CommandGroup[]): string {
  return groups.length === 0 ? page : page.replace('\n\n', () => `\n\n${formatGroups(groups)}\n\n`);
}

/** Lists commands under the titles of their groups, one a line. */
export function formatGroups(groups: readonly CommandGroup[]): string {
  return groups.map(formatGroup).join('\n\n');
}

function formatGroup({ title, parent, commands }: CommandGroup): string {
  const width = Math.max(...commands.map((command) => getCommandName(command).length));
  const lines = commands.map((command) => `  ${getCommandName(command).padEnd(width)}  ${command.describe}`);
  return [parent === undefined ? `${title}:` : `${title} (${parent} <command>):`, ...lines].join('\n');
}
