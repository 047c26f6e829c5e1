import { isDeepStrictEqual } from 'node:util';
import type { Argv, Options } from 'yargs';
import { listCommands } from '../../../src/cli/commands/all-commands.ts';
import { getCommandName } from '../../../src/cli/flags.ts';
import type { Command as Declaration, GlobalFlags } from '../../../src/cli/product.ts';
import { PRODUCTS } from '../../../src/entries/command.ts';
import { code, plain, table } from './table.ts';

/** How the pages call the program; `$0` and `./Application` in its own texts. */
const PROGRAM = 'npx orrery';
const EXAMPLES = 'Examples:';

interface Flag {
  readonly name: string;
  readonly options: Options;
}

interface Command {
  readonly name: string;
  /** With its operands. */
  readonly usage: string;
  readonly about: string;
  readonly flags: readonly Flag[];
  readonly examples: readonly (readonly [line: string, about: string])[];
  /** What its help says at the end. */
  readonly epilogue: string;
}

const GROUPS = (await listCommands(PRODUCTS)).groups.map(({ title, parent, commands }) => ({
  title,
  commands: commands.map((command) => read(command, parent)),
}));

const COMMANDS = GROUPS.flatMap(({ commands }) => commands);

/** Each command with what it is for, in the groups of `help --all`. */
export function commandTable(): string {
  return GROUPS.map(({ title, commands }) =>
    table(
      [title, 'what it does'],
      commands.map(({ name, usage, about }) => [`[\`${usage}\`](${anchorOf(name)})`, plain(about)]),
    ),
  ).join('\n');
}

/** A section for each command: operands and flags, and how it is called. */
export function flagTables(): string {
  return COMMANDS.map(sectionOf).join('\n');
}

function rowOf({ name, options }: Flag): readonly string[] {
  return [code(name), meaningOf(options), fallbackOf(options)];
}

function anchorOf(name: string): string {
  return `#${name.replace(' ', '-')}`;
}

/** The first command that has this flag with the same meaning and default. Only its section describes the flag. */
function findHome(flag: Flag): string | undefined {
  if (!flag.name.startsWith('--')) return undefined;
  return COMMANDS.find(({ flags }) => flags.some((other) => isDeepStrictEqual(rowOf(other), rowOf(flag))))
    ?.name;
}

function sectionOf({ name, flags, examples, epilogue }: Command): string {
  const homes = flags.map((flag) => findHome(flag) ?? name);
  const listFlagsAt = (home: string) => flags.filter((_, index) => homes[index] === home);
  const sharedRows = COMMANDS.flatMap(({ name: home }) => {
    const names = home === name ? [] : listFlagsAt(home).map((flag) => code(flag.name));
    return names.length === 0 ? [] : [[names.join(', '), `see [${home}](${anchorOf(home)})`, '']];
  });
  const rows = [...listFlagsAt(name).map(rowOf), ...sharedRows];
  const shown = flags.length === 0 ? examples.map(([line, says]) => [code(line), plain(says)]) : [];
  return [
    `### ${name}\n`,
    ...(rows.length === 0 ? [] : [table(['operand or flag', 'meaning', 'default'], rows)]),
    ...(shown.length === 0 ? [] : [table(['example', 'what it does'], shown)]),
    // A longer epilogue sums up what other pages say.
    ...(epilogue === '' || epilogue.includes('\n') ? [] : [`${plain(epilogue)}\n`]),
  ].join('\n');
}

function meaningOf({ describe = '', choices }: Options): string {
  const allowed =
    choices === undefined ? '' : `: ${choices.map((choice) => code(String(choice))).join(', ')}`;
  return `${plain(ours(describe))}${allowed}`;
}

function fallbackOf({ default: fallback, defaultDescription, demandOption }: Options): string {
  if (demandOption === true) return 'required';
  if (defaultDescription !== undefined) return plain(defaultDescription);
  return fallback === undefined || fallback === false || String(fallback) === ''
    ? ''
    : code(String(fallback));
}

function ours(text: string, program = PROGRAM): string {
  return text.replaceAll('./Application', PROGRAM).replaceAll('$0', program);
}

function read(declaration: Declaration, parent: string | undefined): Command {
  const { command, describe, builder, subcommands } = declaration;
  const prefix = parent === undefined ? '' : `${parent} `;
  const program = `${PROGRAM} ${prefix}`.trim();
  const flags = new Map<string, Flag>();
  const examples: [string, string][] = [];
  const epilogues: string[] = [];
  // Stands for the parser, and notes what is declared.
  const line = {
    positional: (name: string, options: Options) => {
      flags.set(name, { name: options.array === true ? `${name}..` : name, options });
      return line;
    },
    option: (name: string, options: Options) => {
      flags.set(name, { name: `--${name}`, options });
      return line;
    },
    options: (all: Readonly<Record<string, Options>>) => {
      for (const [name, options] of Object.entries(all)) flags.set(name, { name: `--${name}`, options });
      return line;
    },
    example: (words: string, about: string) => {
      examples.push([ours(words, program), ours(about)]);
      return line;
    },
    epilogue: (text: string) => {
      epilogues.push(ours(text, program));
      return line;
    },
    conflicts: () => line,
    strict: () => line,
  };
  builder?.(line as object as Argv<GlobalFlags>);
  return {
    name: prefix + getCommandName(declaration),
    usage: prefix + (subcommands === undefined ? command : `${command} <command>`),
    about: ours(String(describe)),
    flags: [...flags.values()],
    examples: [...examples, ...epilogues.flatMap(examplesIn)],
    epilogue: epilogues
      .filter((text) => !text.startsWith(EXAMPLES))
      .join('\n')
      .trim(),
  };
}

/** Examples that a help text has at its end: a line to copy, and below it what it does. */
function examplesIn(epilogue: string): readonly (readonly [line: string, about: string])[] {
  if (!epilogue.startsWith(EXAMPLES)) return [];
  const unwrapped = epilogue.replaceAll(/\\\n +/g, '');
  return [...unwrapped.matchAll(/^ {2}(\S.*)\n +(\S.*)$/gm)].map(([, line = '', about = '']) => [
    line,
    about,
  ]);
}
